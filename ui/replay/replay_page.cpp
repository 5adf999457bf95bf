#include "ui/replay/replay_page.h"

#include "models/base/file_writer.h"
#include "models/base/flag_hints.h"
#include "models/base/format.h"
#include "models/base/task.h"
#include "models/operations/harm.h"
#include "models/replay/edits.h"
#include "models/replay/replay_command.h"
#include "ui/changes/plan_view.h"
#include "ui/sending/form_parts.h"
#include "ui/sending/plan_card.h"
#include "ui/sending/replay_text.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/command_box.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QFileDialog>
#include <QProgressBar>
#include <QScrollArea>
#include <QSpinBox>
#include <QTimer>

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::operations::Plan;
using models::replay::SendMessages;

namespace {
constexpr int kPlanDelayMs = 400;
constexpr qint64 kLivePlanOffsetsMax = 50'000; ///< Shared by the topics, so that typing never scans production.
constexpr int kTrialMessages = 10;
constexpr int kButtonTopicMax = 20; ///< A longer name would not fit into the card.
constexpr int kProgressSteps = 1000;
constexpr int kSectionTitleWidth = 92;
constexpr int kPlanWidth = 460, kNarrowPlanWidth = 300;
constexpr int kTitlesBesideFrom = 960; ///< On a narrower page, each section's title stands above its fields.
constexpr QLatin1StringView kSectionRow("sectionRow");

/// The titles have one width, so that the fields line up. It follows the text size, and grows for a longer title.
class SectionTitle : public widgets::PlainLabel {
public:
    SectionTitle(const QString& title, QWidget* parent)
        : PlainLabel(title, parent, theme::Face::Strong) {
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    }
    [[nodiscard]] QSize sizeHint() const override {
        const QSize usual(qRound(kSectionTitleWidth * theme::of(this).textScale), theme::kFieldHeight);
        return usual.expandedTo(PlainLabel::sizeHint() + QSize(theme::kGap, 0));
    }
};

/// A trial leaves its ranges in `tried`. A run that finished leaves its topics without any.
bool formWasSent(const QMap<QString, QList<models::replay::Range>>& tried) {
    return !tried.isEmpty() && std::ranges::all_of(tried, [](const auto& ranges) { return ranges.isEmpty(); });
}

models::Result<void> saveOffsets(const QString& path, const QList<models::replay::Range>& ranges) {
    return models::writeFile(path, models::replay::offsetsText(ranges, u'\n').toLatin1().append('\n'));
}
} // namespace

ReplayPage::ReplayPage(shell::PageContext& context, sending::ReplayTools tools, QString cluster, QString kind,
                       QWidget* parent)
    : Page(context, parent)
    , m_tools(std::move(tools))
    , m_cluster(std::move(cluster))
    , m_kind(std::move(kind))
    , m_delay(new QTimer(this)) {
    auto* form = new widgets::Card(this);
    auto* scroll = new QScrollArea(form);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto* sections = new QWidget;
    m_sections = new QVBoxLayout(sections);
    m_sections->setContentsMargins({});
    m_sections->setSpacing(0);
    m_sections->addStretch(1);
    scroll->setWidget(sections);
    sections->setAutoFillBackground(false);
    scroll->viewport()->setAutoFillBackground(false);
    form->fill(scroll);
    m_card = new sending::PlanCard(nullptr); // finishForm() places it.
    auto* row = widgets::cardRow();
    row->addWidget(form, 1);
    widgets::pageLayout(this)->addLayout(row, 1);

    m_delay->setSingleShot(true);
    m_delay->setInterval(kPlanDelayMs);
    connect(m_delay, &QTimer::timeout, this, &ReplayPage::plan);
    makeActions();
    makeFooter();
    m_try->setVisible(false); // Its button follows only changes.
    showState();
    context.onTick(this, [this] { tick(); });
}

ReplayPage::~ReplayPage() {
    if (m_planning)
        m_planning->control.stop();
    if (isRunning()) // Only this page could have ended a pause.
        m_task->context->control.setPaused(false);
}

shell::Action* ReplayPage::addAction(const QString& name, const QString& text, const QString& explanation,
                                     const std::function<void()>& run, const QKeySequence& key, shell::Safety safety) {
    return context().actions().add({.id = m_kind + u'.' + name,
                                    .text = text,
                                    .key = key,
                                    .context = m_kind,
                                    .safety = safety,
                                    .explanation = explanation,
                                    .run = run},
                                   this);
}

void ReplayPage::makeActions() {
    constexpr auto changes = shell::Safety::Changes;
    m_apply = addAction(
        u"apply"_s, tr("Send"), tr("Apply the plan that is shown"),
        [this] {
            if (m_plan)
                confirm(*m_plan);
        },
        QKeySequence(tr("Ctrl+Return")), changes);
    m_try = addAction(
        u"try"_s, tr("Try %1 first").arg(kTrialMessages),
        tr("Send only the first messages of each topic. The rest can follow without them."), [this] { tryFirst(); }, {},
        changes);
    m_count = addAction(u"count"_s, tr("Count"), tr("Read the whole range to count the messages that match"), [this] {
        m_countsAll = true;
        replan();
    });
    addAction(
        u"refresh"_s, tr("Refresh"), tr("Make the plan again, with the messages that have arrived since"),
        [this] { replan(); }, QKeySequence(tr("F5")));
    m_pause = addAction(u"pause"_s, tr("Pause"), tr("Pause after the current batch. Press again to continue."), [this] {
        if (isRunning())
            m_task->context->control.setPaused(m_pause->isChecked());
    });
    m_pause->setCheckable(true);
    m_stop = addAction(u"stop"_s, tr("Stop"),
                       tr("Stop after the current batch. You can continue from there with the same form."), [this] {
                           if (isRunning())
                               m_task->context->control.stop();
                           else if (std::exchange(m_countsAll, false))
                               replan();
                       });
    m_plain = addAction(u"plain"_s, tr("Send without transactions"),
                        tr("Plan without transactions. No message is lost, but after a crash some may arrive twice."),
                        [this] {
                            m_withoutTransactions = true;
                            if (isRunning())
                                m_task->context->control.stop();
                            replan();
                        });
    m_command = addAction(u"command"_s, tr("Show as a command"), tr("The samsa command that does the same"),
                          [this] { showCommand(); });
    m_arrival = addAction(u"arrival"_s, tr("Show the message"), tr("Open the topic where the messages arrived"),
                          [this] { openArrival(); });
    m_again =
        addAction(u"again"_s, tr("Back to the plan"), tr("Make the same plan again. Nothing is sent yet."), [this] {
            leaveResult();
            replan();
        });
}

void ReplayPage::makeFooter() {
    m_result = sending::wrappedLabel({}, m_card);
    m_result->setAccessibleName(tr("Last run"));
    m_bar = new QProgressBar(m_card);
    m_bar->setRange(0, kProgressSteps);
    m_bar->setTextVisible(false);
    m_bar->setAccessibleName(tr("Progress"));
    m_card->footer()->addWidget(m_result);
    m_card->footer()->addWidget(m_bar);
    auto* buttons = new widgets::FlowLayout(theme::kGap);
    buttons->addWidget(new widgets::Button(m_plain, tr("Without transactions"), theme::ButtonKind::Normal, m_card));
    for (auto* action : {m_count, m_try, m_pause, m_stop})
        buttons->addWidget(new widgets::Button(action, theme::ButtonKind::Normal, m_card));
    buttons->addWidget(new widgets::Button(m_apply, theme::ButtonKind::Primary, m_card));
    m_arrivalButton = new widgets::Button(m_arrival, theme::ButtonKind::Primary, m_card);
    buttons->addWidget(m_arrivalButton);
    buttons->addWidget(new widgets::Button(m_again, theme::ButtonKind::Quiet, m_card));
    m_card->footer()->addLayout(buttons);
}

QVBoxLayout* ReplayPage::addSection(const QString& title) {
    auto* whole = new QWidget(m_sections->parentWidget());
    auto* column = new QVBoxLayout(whole);
    column->setContentsMargins({});
    column->setSpacing(0);
    if (m_sections->count() > 1)
        column->addWidget(widgets::hairline(whole));
    auto* row = new QHBoxLayout;
    row->setObjectName(kSectionRow);
    row->setContentsMargins(theme::kPad, theme::kPad, theme::kPad, theme::kPad);
    row->setSpacing(0);
    row->addWidget(new SectionTitle(title, whole), 0, Qt::AlignTop);
    auto* content = new QVBoxLayout;
    content->setSpacing(theme::kGap);
    row->addLayout(content, 1);
    column->addLayout(row);
    m_sections->insertWidget(m_sections->count() - 1, whole);
    return content;
}

void ReplayPage::showSection(const QVBoxLayout* section, bool shown) {
    section->parentWidget()->setVisible(shown);
}

void ReplayPage::finishForm(QSpinBox* rate) {
    // A widget that joins the page comes last for Tab, so the plan and its buttons follow the form.
    static_cast<QBoxLayout*>(layout()->itemAt(0)->layout())->addWidget(m_card);
    m_rate = rate;
    connect(rate, &QSpinBox::valueChanged, this, [this](int perSecond) {
        if (isRunning())
            m_task->context->control.setRate(perSecond);
        replan();
        emit locationChanged();
    });
}

void ReplayPage::formEdited() {
    ++m_edits;
    m_tried.clear();
    leaveResult();
    m_countsAll = m_withoutTransactions = m_plainOffered = false;
    if (!isRunning())
        m_result->setText({});
    replan();
    emit locationChanged();
}

void ReplayPage::replan() {
    ++m_revision;
    m_plan.reset();
    m_parts.clear();
    m_refusal.clear();
    m_needsPlan = true;
    if (m_planning)
        m_planning->control.stop();
    m_clusterState = followClusters();
    if (m_finished) {
        showResult();
    } else if (!isRunning()) {
        m_card->markOutdated(tr("updating…"));
        if (const auto wanted = wholeChange(); !wanted) {
            m_needsPlan = false;
            m_refusal = wanted.error();
            m_card->showReason(m_refusal, theme::Ink::Secondary);
            showPlanned({});
        } else if (isVisible()) {
            m_delay->start();
        }
    }
    showState();
}

std::expected<SendMessages, QString> ReplayPage::wholeChange() const {
    if (!m_tools.database)
        return std::unexpected(tr("Samsa cannot open its database, so it could not resume what it sends."));
    auto wanted = change();
    if (!wanted)
        return wanted;
    const sending::Endpoint to = target();
    if (!to.isConnected())
        return std::unexpected(tr("%1 is not connected.").arg(to.session != nullptr ? to.session->name() : m_cluster));
    const auto complete = [&](models::replay::Order& order) {
        order.target = to.session->config().client;
        order.messagesPerSecond = m_rate->value();
        order.withoutTransactions = m_withoutTransactions;
        order.alreadySent = m_tried.value(order.sourceTopic);
        order.planningOffsetsMax = m_countsAll ? 0 : kLivePlanOffsetsMax / (wanted->further.size() + 1);
    };
    complete(wanted->order);
    std::ranges::for_each(wanted->further, complete);
    wanted->progress = std::make_shared<models::replay::ReplayContext>(m_tools.database);
    return wanted;
}

void ReplayPage::plan() {
    if (m_planning || isRunning() || m_finished || !m_needsPlan || !isVisible())
        return;
    const auto wanted = wholeChange();
    if (!wanted)
        return replan();
    m_needsPlan = false;
    m_planning = wanted->progress;
    showState();
    target().changes->plan(*wanted, this,
                           [this, asked = *wanted, revision = m_revision](const models::Result<Plan>& made) {
                               m_planning.reset();
                               if (revision == m_revision)
                                   takePlan(made, asked);
                               else if (!m_delay->isActive())
                                   plan();
                           });
}

void ReplayPage::takePlan(const models::Result<Plan>& plan, const SendMessages& asked) {
    m_parts = asked.progress->parts;
    if (plan)
        m_plan = *plan;
    else
        m_refusal = plan.error().code == models::ErrorCode::Refused ? models::withoutFlagHints(plan.error().why)
                                                                    : shell::whatFailed(plan.error());
    if (m_parts.isEmpty()) {
        m_card->showReason(shell::failureSentence(plan.error()), theme::Ink::Bad);
    } else {
        const auto& first = m_parts.first();
        m_plainOffered = m_plainOffered || (first.transactional && first.target.transactionsMustWait());
        for (const auto& part : std::as_const(m_parts))
            if (part.newTopic)
                m_tried.remove(part.order.sourceTopic);
        m_card->showPlan(plan ? sending::cardText(*plan, m_parts) : sending::refusedText(m_parts, m_refusal));
    }
    showPlanned(m_parts);
    showState();
}

void ReplayPage::tryFirst() {
    auto wanted = wholeChange();
    if (!wanted || !m_plan || m_planning)
        return;
    wanted->order.options.limit = kTrialMessages;
    for (auto& order : wanted->further)
        order.options.limit = kTrialMessages;
    m_planning = wanted->progress;
    showState();
    target().changes->plan(*wanted, this, [this, revision = m_revision](const models::Result<Plan>& trial) {
        m_planning.reset();
        showState();
        if (revision != m_revision)
            plan();
        else if (trial)
            confirm(*trial);
        else
            context().notify({shell::failureSentence(trial.error()), theme::Tone::Bad});
    });
}

void ReplayPage::confirm(const Plan& plan) {
    auto* service = target().changes;
    if (service == nullptr || isRunning())
        return;
    if (plan.typeToConfirm.isEmpty() && plan.harms.isEmpty() && !service->locked() && !formWasSent(m_tried))
        return begin(plan);
    auto* dialog = changes::openPlan(plan, service, context(), this);
    connect(dialog, &widgets::PlanDialog::approved, this, [this, dialog, plan, edits = m_edits] {
        if (edits != m_edits)
            return dialog->setOutdated(tr("The form has changed since this plan was made."));
        dialog->dismiss();
        begin(withHarmsAllowed(plan));
    });
}

void ReplayPage::begin(const Plan& plan) {
    auto* service = target().changes;
    if (service == nullptr || isRunning())
        return;
    m_taskEdits = m_edits;
    m_task = sending::startReplayTask(service, plan, context(), [page = QPointer(this)] {
        if (page)
            page->end();
    });
    m_plan.reset(); // `plan` may have been this one.
    m_card->setNote(tr("sending…"));
    // The rate stays in reach, so its containers must stay enabled.
    for (auto* widget : m_sections->parentWidget()->findChildren<QWidget*>())
        if (widget->focusPolicy() != Qt::NoFocus && widget->isEnabled() && widget != m_rate &&
            !m_rate->isAncestorOf(widget))
            m_disabled.append(widget);
    for (const auto& widget : std::as_const(m_disabled))
        widget->setEnabled(false);
    showState();
}

void ReplayPage::end() {
    const auto task = std::exchange(m_task, nullptr);
    for (const auto& widget : std::exchange(m_disabled, {}))
        if (widget)
            widget->setEnabled(true);
    m_pause->setChecked(false);
    m_countsAll = false;
    const bool failed = !*task->outcome && task->outcome->error().code != models::ErrorCode::Cancelled;
    m_plainOffered = !*task->outcome && task->context->control.progress().noTransactions;
    m_result->setInk(failed                                            ? theme::Ink::Bad
                     : task->mayHaveRepeated() || task->isIncomplete() ? theme::Ink::Warn
                     : task->isFinished()                              ? theme::Ink::Good
                                                                       : theme::Ink::Secondary);
    m_result->setText(m_taskEdits == m_edits ? task->text() : QString());
    if (task->isFinished() && m_taskEdits == m_edits) {
        const bool wasTrial = task->plan.change.as<SendMessages>()->order.options.limit > 0;
        for (const auto& [topic, ranges] : task->context->report->ranges.asKeyValueRange())
            m_tried[topic] =
                wasTrial ? models::replay::joined(m_tried[topic] + ranges) : QList<models::replay::Range>();
        m_finished = wasTrial ? nullptr : task;
    }
    replan();
    const QWidget* focused = window()->focusWidget();
    if (m_finished && isVisible() && (focused == nullptr || isAncestorOf(focused)))
        m_arrivalButton->setFocus();
}

void ReplayPage::showResult() {
    const auto* session = target().session;
    const auto& report = *m_finished->context->report;
    auto text =
        sending::resultText(m_finished->plan, report, session != nullptr ? session->groups().data.get() : nullptr);
    (m_finished->mayHaveRepeated() || m_finished->isIncomplete() || !report.notes.isEmpty() ? text.warnings
                                                                                            : text.consequences)
        .prepend(sending::deliveryText(report));
    QStringList shown = QStringList(text.headline) + text.warnings + text.consequences;
    for (const auto& party : std::as_const(text.affected))
        shown << party.name << party.effect;
    if (std::exchange(m_resultShown, shown) != shown)
        m_card->showResult(text);
    m_arrival->setText(report.arrivals.isEmpty() ? tr("Open the topic")
                       : report.tally.sent == 1  ? tr("Show the message")
                                                 : tr("Show the first message"));
}

void ReplayPage::leaveResult() {
    m_resultShown.clear();
    if (std::exchange(m_finished, nullptr))
        m_card->showReason({}, theme::Ink::Secondary);
}

void ReplayPage::openArrival() {
    if (!m_finished)
        return;
    const auto& done = *m_finished->context;
    shell::Location place{m_cluster, u"messages"_s, done.parts.first().targetTopics().value(0), {}};
    if (const auto& arrivals = done.report->arrivals; !arrivals.isEmpty()) {
        place.name = arrivals.firstKey().topic;
        place.view = {{u"partition"_s, QString::number(arrivals.firstKey().partition)},
                      {u"offset"_s, QString::number(arrivals.first().first)},
                      {u"partitions"_s, u"all"_s}};
    }
    context().goInNewTab(place);
}

void ReplayPage::tick() {
    if (followClusters() != m_clusterState)
        replan();
    if (m_finished)
        showResult();
    else if (isRunning())
        showState();
    else if (m_planning)
        if (const QString doing = m_planning->control.progress().waitingFor; !doing.isEmpty())
            m_card->setNote(doing);
}

QString ReplayPage::applyText() const {
    const auto* session = target().session;
    const bool isImport = m_kind == u"import";
    if (!m_plan || session == nullptr)
        return isImport ? tr("Import") : tr("Send");
    const auto& first = m_parts.first();
    if (first.earlier)
        return tr("Continue");
    const auto count = countOf(m_parts);
    const QString number = models::format::count(count.messages);
    const QString amount = count.isExact ? number : tr("up to %1").arg(number);
    if (isImport)
        return tr("Import %1").arg(amount);
    if (!first.withinCluster)
        return tr("Copy %1 to %2").arg(amount, session->name());
    const QStringList topics = first.targetTopics();
    return topics.size() == 1 && topics.first().size() <= kButtonTopicMax
               ? tr("Send %1 to %2").arg(amount, topics.first())
               : tr("Send %1").arg(amount);
}

void ReplayPage::showState() {
    const bool running = isRunning();
    const QString refusal = running                 ? tr("It is running")
                            : m_finished            ? tr("These messages have been sent")
                            : !m_refusal.isEmpty()  ? m_refusal
                            : !m_plan || m_planning ? tr("The plan is being updated")
                                                    : QString();
    const bool changed = m_apply->refusal() != refusal;
    QString text = applyText();
    if (m_plan && formWasSent(m_tried) && !m_parts.first().earlier)
        text = tr("%1 once more…").arg(text);
    m_apply->setText(text.replace(u'&', u"&&"_s));
    m_apply->setRefusal(refusal);
    m_apply->setVisible(!m_finished);
    for (auto* action : {m_arrival, m_again})
        action->setVisible(m_finished != nullptr);
    m_command->setRefusal(refusal);
    const bool isResumed = !m_parts.isEmpty() && m_parts.first().earlier;
    m_try->setRefusal(refusal.isEmpty() && isResumed ? tr("Sending has already started") : refusal);
    // It stays as it is while the plan is updated, so that the buttons do not jump.
    const bool isMany = m_parts.isEmpty() ? m_try->isVisible() : countOf(m_parts).messages > kTrialMessages;
    m_try->setVisible(!running && !m_finished && isMany && m_kind != u"import");
    m_count->setVisible(!running && m_plan &&
                        std::ranges::any_of(m_parts, [](const auto& part) { return part.order.needsSelection; }));
    m_pause->setVisible(running);
    m_stop->setVisible(running || (m_countsAll && m_planning));
    m_bar->setVisible(running);
    if (running) {
        m_plainOffered = m_task->context->control.progress().noTransactions;
        m_bar->setValue(qRound(std::max(0.0, m_task->share()) * kProgressSteps));
        m_result->setInk(theme::Ink::Secondary);
        m_result->setText(m_task->text());
    }
    m_plain->setVisible(m_plainOffered && !m_withoutTransactions);
    m_result->setVisible(!m_finished && !m_result->text().isEmpty());
    if (changed)
        emit headerChanged();
}

void ReplayPage::showCommand() {
    const auto* service = target().changes;
    if (!m_plan || service == nullptr)
        return;
    const auto& planned = *m_plan->change.as<SendMessages>();
    const auto to = service->target().info();
    const QString command = models::replay::replayCommand(planned.order, planned.sourceCluster(to), to,
                                                          models::replay::Literals::Shown, kindsOf(m_plan->harms));
    const bool needsFile = planned.order.chosen && planned.order.ranges.size() > models::replay::kInlineRangesMax;
    auto* dialog = new widgets::Dialog(
        tr("As a command"), needsFile ? tr("The command reads the selected offsets from a file.") : m_plan->title,
        this);
    dialog->body()->addWidget(new widgets::CommandBox(command, dialog));
    if (needsFile)
        dialog->addChoice(tr("Save the offsets…"), theme::ButtonKind::Normal, [dialog, ranges = planned.order.ranges] {
            const QString path =
                QFileDialog::getSaveFileName(dialog, tr("Save the offsets"), models::replay::kOffsetsFileName);
            if (path.isEmpty())
                return;
            models::task::run(
                dialog, [path, ranges] { return saveOffsets(path, ranges); },
                [dialog, path](const models::Result<void>& written) {
                    dialog->setFooterText(written ? tr("Saved %1").arg(path)
                                                  : tr("Could not save %1: %2").arg(path, written.error().why));
                });
        });
    dialog->addChoice(tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

shell::PageHeader ReplayPage::header() const {
    return {.title = tr("Send"), .actions = {m_command}};
}

QStringList ReplayPage::status() const {
    return isRunning() ? QStringList{tr("Sending continues if you close this tab.")} : QStringList();
}

void ReplayPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    replan(); // The clusters may have changed while the page was hidden.
}

void ReplayPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_delay->stop();
    m_countsAll = false;
    if (m_planning) {
        ++m_revision;
        m_planning->control.stop();
    }
}

void ReplayPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    m_card->setFixedWidth(std::clamp(width() * 38 / 100, kNarrowPlanWidth, theme::scaled(this, kPlanWidth)));
    const bool beside = width() >= theme::scaled(this, kTitlesBesideFrom);
    for (auto* row : findChildren<QBoxLayout*>(kSectionRow))
        row->setDirection(beside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace ui::replay
