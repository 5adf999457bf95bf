#include "ui/deadletters/resending.h"

#include "models/base/flag_hints.h"
#include "models/base/task.h"
#include "models/operations/harm.h"
#include "models/replay/send_messages.h"
#include "ui/sending/own_order.h"
#include "ui/shell/error_text.h"

#include <QTimer>

namespace ui::deadletters {

using models::deadletters::RunOutcomes;
using models::operations::Plan;

namespace {
constexpr int kReplanDelayMs = 300; ///< Several ticks in a row lead to one plan.

QString refusalText(const models::Error& error) {
    return error.code == models::ErrorCode::Refused ? models::withoutFlagHints(error.why)
                                                    : shell::failureSentence(error);
}
} // namespace

Resending::Resending(shell::PageContext& context, const sending::Endpoint& cluster,
                     std::shared_ptr<models::store::Database> database, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_cluster(cluster)
    , m_database(std::move(database))
    , m_delay(new QTimer(this)) {
    m_delay->setSingleShot(true);
    connect(m_delay, &QTimer::timeout, this,
            [this] { requestPlan(0, [this] { enter(m_plan ? Stage::Planned : Stage::Refused); }); });
}

Resending::~Resending() {
    dropPlanning();
}

void Resending::enter(Stage stage) {
    m_stage = stage;
    emit changed();
}

void Resending::dropPlanning() {
    m_delay->stop();
    if (const auto planning = std::exchange(m_planning, nullptr))
        planning->control.stop();
}

void Resending::open(const QString& topic, const Ranges& letters) {
    if (m_task && !m_task->outcome && topic == m_topic)
        return enter(Stage::Running);
    m_topic = topic;
    m_letters = letters;
    replan();
    if (m_delay->isActive())
        m_delay->start(0);
}

void Resending::setLetters(const Ranges& letters) {
    const bool showsPlan = m_stage == Stage::Planning || m_stage == Stage::Planned || m_stage == Stage::Refused;
    if (std::exchange(m_letters, letters) == letters)
        return;
    if (showsPlan)
        replan();
    else
        emit changed();
}

void Resending::choose(const ResendChoices& choices) {
    if (std::exchange(m_choices, choices) == choices)
        return;
    if (m_stage == Stage::Running)
        m_task->context->control.setRate(choices.messagesPerSecond);
    else
        replan();
}

void Resending::replan() {
    dropPlanning();
    m_task.reset();
    m_outcomes.reset();
    if (m_letters.isEmpty()) {
        m_plan = std::unexpected(tr("Tick the messages that you want to send."));
        m_parts.clear();
        return enter(Stage::Refused);
    }
    m_delay->start(kReplanDelayMs);
    enter(Stage::Planning);
}

void Resending::close() {
    dropPlanning();
    m_choices = {};
    m_plan = std::unexpected(QString());
    m_parts.clear();
    enter(Stage::Closed);
}

models::replay::Order Resending::orderWith(const QList<models::replay::Edit>& edits) const {
    auto order = sending::orderWithin(m_context, m_cluster, m_topic, m_letters);
    order.messagesPerSecond = m_choices.messagesPerSecond;
    order.withoutTransactions = m_choices.withoutTransactions;
    auto& options = order.options;
    options.includesSent = m_choices.includesSent;
    options.overwritesNewer = m_choices.includesNewer;
    options.keepTimestamps = m_choices.keepsTimestamps;
    models::replay::Edits changes;
    changes.list = edits;
    changes.toOriginal = true;
    if (!edits.isEmpty())
        std::tie(changes.key, changes.value, changes.registry) = std::tie(options.key, options.value, options.registry);
    order.edits = std::make_shared<const models::replay::Edits>(changes);
    return order;
}

void Resending::requestPlan(qint64 limit, const std::function<void()>& planned) {
    m_planning = std::make_shared<models::replay::ReplayContext>(m_database);
    models::replay::SendMessages change;
    change.order = orderWith(m_choices.repair.edits);
    change.order.options.limit = limit;
    change.progress = m_planning;
    change.source = m_cluster.changes->target().info();
    change.sourceBackends = m_cluster.changes->target().backends();
    m_cluster.changes->plan(change, this, [this, asked = m_planning, planned](const models::Result<Plan>& plan) {
        if (asked != m_planning)
            return;
        m_planning.reset();
        m_parts = asked->parts;
        if (plan)
            m_plan = *plan;
        else
            m_plan = std::unexpected(refusalText(plan.error()));
        planned();
    });
}

models::deadletters::LetterPlan Resending::letters() const {
    return m_parts.isEmpty() ? models::deadletters::LetterPlan() : m_parts.first().letters;
}

bool Resending::hasUnfinishedRun() const {
    if (m_stage == Stage::Running || m_stage == Stage::Ended)
        return !m_task->isFinished();
    return !m_parts.isEmpty() && m_parts.first().earlier;
}

/// A plan lists only the first of them, which has to do for a trial.
Ranges Resending::leftOutByPlan() const {
    const auto& part = m_parts.first();
    if (part.order.options.limit == 0)
        return models::replay::without(m_letters, part.order.ranges);
    Ranges leftOut;
    for (const auto& group : part.letters.leftOut)
        leftOut += rangesOf(group.letters);
    return leftOut;
}

void Resending::send() {
    if (m_stage != Stage::Planned)
        return;
    m_leftOut = leftOutByPlan();
    const QPointer<Resending> self(this);
    const auto takeItsEnd = [self] {
        if (self)
            self->takeEnd();
    };
    const auto isShown = [self](const sending::ReplayTask& run) {
        const auto* page = self ? qobject_cast<QWidget*>(self->parent()) : nullptr;
        return page != nullptr && page->isVisible() && self->stage() == Stage::Ended && self->task() == &run;
    };
    m_task = sending::startReplayTask(m_cluster.changes, withHarmsAllowed(*m_plan), m_context, takeItsEnd, isShown);
    enter(Stage::Running);
}

void Resending::tryFirst() {
    if (m_stage != Stage::Planned)
        return;
    const auto allowed = kindsOf(m_plan->harms);
    enter(Stage::Planning);
    requestPlan(kTrialMessages, [this, allowed] {
        enter(m_plan ? Stage::Planned : Stage::Refused);
        if (m_plan && checkAllowed(m_plan->harms, allowed)) // A harm that is new waits for the user's consent.
            send();
    });
}

void Resending::stop() {
    if (m_stage == Stage::Running)
        m_task->context->control.stop();
}

void Resending::takeEnd() {
    if (!m_task || !m_task->outcome) // It was the run of a topic that the page has left.
        return;
    const Ranges done = m_task->isFinished()
                            ? models::replay::joined(m_task->context->report->ranges.value(m_topic) + m_leftOut)
                            : Ranges();
    m_plan = std::unexpected(QString());
    m_parts.clear();
    if (m_stage == Stage::Running) {
        enter(Stage::Ended);
        readOutcomes();
    }
    emit ended(m_topic, done);
}

void Resending::readOutcomes() {
    if (m_stage != Stage::Ended || !*m_task->outcome || m_task->context->report->tally.sent == 0)
        return;
    m_needsOutcomes = std::exchange(m_isReadingOutcomes, true);
    if (m_needsOutcomes)
        return;
    models::task::run(
        this,
        [config = m_cluster.session->config().client, database = m_database, topic = m_topic,
         run = m_task->context->report->replayId] {
            models::JobControl control;
            return models::deadletters::readRunOutcomes(config, database.get(), topic, run, control);
        },
        [this, task = m_task](const models::Result<RunOutcomes>& outcomes) {
            m_isReadingOutcomes = false;
            const bool isSame = outcomes && m_outcomes && *m_outcomes && **m_outcomes == *outcomes;
            if (task == m_task && !isSame) {
                m_outcomes = outcomes;
                emit changed();
            }
            if (m_needsOutcomes)
                readOutcomes();
        },
        models::task::Lane::Blocking);
}

} // namespace ui::deadletters
