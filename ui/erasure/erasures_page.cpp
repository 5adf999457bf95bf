#include "ui/erasure/erasures_page.h"

#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "models/topics/alter_config.h"
#include "ui/changes/change_flow.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>

namespace ui::erasure {

using namespace Qt::StringLiterals;
using models::CellState;
using models::erasure::ErasureStatus;
using models::session::SessionState;
using State = ErasureStatus::State;
namespace format = models::format;

namespace {

constexpr QLatin1StringView kActionContext("erasures");

models::PlainCell momentCell(qint64 ms) {
    return ms > 0 ? models::PlainCell{format::dayAndClock(ms, false), static_cast<double>(ms)} : models::PlainCell();
}

models::PlainTable tableOf(const QList<ErasureStatus>& statuses) {
    models::PlainTable table{
        {{u"deleted"_s, ErasuresPage::tr("Deleted")},
         {u"key"_s, ErasuresPage::tr("Key")},
         {u"state"_s, ErasuresPage::tr("Old values")},
         {u"values"_s, ErasuresPage::tr("Readable"), true},
         {u"topic"_s, ErasuresPage::tr("Topic")},
         {u"message"_s, ErasuresPage::tr("Tombstone"), false, ErasuresPage::tr("Its partition and offset")}}};
    for (const auto& status : statuses) {
        const auto& erasure = status.erasure;
        const CellState look = status.state == State::Gone       ? CellState::Normal
                               : status.state == State::HasValue ? CellState::Error
                                                                 : CellState::Warning;
        table.rows.append(
            models::PlainRow{QString::number(erasure.id),
                             {momentCell(erasure.deletedMs),
                              status.key.isEmpty() ? models::stateCell(ErasuresPage::tr("not stored"), CellState::Quiet)
                                                   : models::PlainCell{status.key},
                              models::stateCell(titleOf(status.state), look),
                              models::countCell(status.values),
                              {erasure.topic},
                              {toText(erasure.places.value(0))}}});
    }
    return table;
}

} // namespace

ErasuresPage::ErasuresPage(shell::PageContext& context, models::session::ClusterSession* session,
                           models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_flow(new changes::ChangeFlow(changes, context, this)) {
    makeActions();
    makeCards();
    connect(session, &models::session::ClusterSession::stateChanged, this, &ErasuresPage::check);
    connect(changes, &models::changes::ChangeService::applied, this, &ErasuresPage::check);
}

ErasuresPage::~ErasuresPage() {
    stopChecking();
}

void ErasuresPage::makeActions() {
    auto& actions = context().actions();
    m_check = actions.add({.id = u"erasures.check"_s,
                           .text = tr("Check again"),
                           .key = QKeySequence(tr("F5")),
                           .context = kActionContext,
                           .explanation = tr("Read the topic again, and look for the values of the deleted keys"),
                           .run =
                               [this] {
                                   m_session->refresh();
                                   check();
                               }},
                          this);
    m_shorten = actions.add({.id = u"erasures.shorten"_s,
                             .text = tr("Shorten the wait…"),
                             .context = kActionContext,
                             .safety = shell::Safety::Changes,
                             .explanation = tr("Plan a shorter max.compaction.lag.ms for the topic"),
                             .run = [this] { shortenWait(); }},
                            this);
    m_delete = actions.add({.id = u"erasures.delete"_s,
                            .text = tr("Send another tombstone…"),
                            .context = kActionContext,
                            .explanation = tr("Prepare another tombstone for the selected key"),
                            .run = [this] { deleteAgain(); }},
                           this);
    m_trace = actions.add(
        {.id = u"erasures.trace"_s,
         .text = tr("Find it in other topics"),
         .context = kActionContext,
         .explanation = tr("Trace the selected key, because a tombstone affects only its own topic"),
         .run =
             [this] {
                 context().goInNewTab(
                     {m_place.cluster, u"trace"_s, {}, {{u"text"_s, selected()->key}, {u"do"_s, u"run"_s}}});
             }},
        this);
}

void ErasuresPage::makeCards() {
    auto* content = new QWidget(this);
    auto* verdict = new widgets::Card(content);
    m_headline = new widgets::PlainLabel({}, verdict, theme::Face::Title);
    m_reasons = new widgets::PlainLabel({}, verdict, theme::Face::Text, theme::Ink::Secondary);
    for (auto* label : {m_headline, m_reasons}) {
        label->setWordWrap(true);
        verdict->body()->addWidget(label);
    }
    m_shortenButton = new widgets::Button(m_shorten, theme::ButtonKind::Normal, verdict);
    m_deleteButton = new widgets::Button(m_delete, theme::ButtonKind::Normal, verdict);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_shortenButton);
    buttons->addWidget(m_deleteButton);
    buttons->addWidget(new widgets::Button(m_trace, theme::ButtonKind::Normal, verdict));
    buttons->addStretch();
    verdict->body()->addLayout(buttons);

    auto* list = new widgets::Card(content);
    m_table = new widgets::PlainTableView(tr("Deleted keys"), tableOf({}),
                                          {{u"deleted"_s, 120}, {u"key"_s, 160}, {u"state"_s, 130}}, u"topic"_s, list);
    m_table->sortByColumn(0, Qt::DescendingOrder);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &ErasuresPage::showSelected);
    list->fill(m_table);
    auto* column = widgets::pageLayout(content);
    column->addWidget(verdict);
    column->addWidget(list, 1);
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
}

void ErasuresPage::open(const shell::Location& place) {
    if (std::exchange(m_place, place).name != place.name) {
        m_statuses.clear();
        m_checkedMs = 0;
    }
    check();
}

void ErasuresPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    if (!event->spontaneous())
        check();
}

void ErasuresPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    if (!event->spontaneous())
        stopChecking();
}

void ErasuresPage::stopChecking() {
    if (const auto isCancelled = std::exchange(m_isCancelled, nullptr))
        *isCancelled = true;
}

void ErasuresPage::check() {
    stopChecking();
    if (isVisible() && m_session->state() == SessionState::Connected) {
        m_isCancelled = std::make_shared<std::atomic<bool>>(false);
        models::task::run(
            this,
            [cluster = m_flow->service()->queryContext(), topic = m_place.name, isCancelled = m_isCancelled]() mutable {
                return models::erasure::checkErasures(cluster, topic, [isCancelled] { return isCancelled->load(); });
            },
            [this, isCancelled = m_isCancelled](const models::Result<QList<Status>>& statuses) {
                if (!*isCancelled)
                    take(statuses);
            },
            models::task::Lane::Blocking);
    }
    showState();
}

void ErasuresPage::take(const models::Result<QList<Status>>& statuses) {
    m_isCancelled.reset();
    m_error = statuses ? std::nullopt : std::optional(statuses.error());
    if (statuses) {
        m_statuses = *statuses;
        m_checkedMs = QDateTime::currentMSecsSinceEpoch();
        m_table->setRows(tableOf(m_statuses));
    }
    if (selected() == nullptr && !m_statuses.isEmpty()) {
        const auto pending =
            std::ranges::find_if(m_statuses, [](const Status& each) { return each.state != State::Gone; });
        m_table->selectKey(QString::number((pending != m_statuses.end() ? *pending : m_statuses.first()).erasure.id));
    }
    showState();
}

void ErasuresPage::showState() {
    auto* state = m_stack->state();
    if (m_checkedMs > 0)
        state->showEmpty(tr("No deleted keys to check"),
                         tr("After you delete a key with Samsa, this page shows when its old values are gone."));
    else if (m_session->state() != SessionState::Connected)
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               m_check);
    else if (m_error && !m_isCancelled)
        state->showFailed(tr("Could not check the deleted keys"), shell::whatFailed(*m_error),
                          shell::nextStep(*m_error), m_check);
    else
        state->showLoading(tr("Looking for the values of deleted keys"));
    if (m_statuses.isEmpty())
        m_stack->showState();
    else
        m_stack->showContent();
    showSelected();
    emit headerChanged();
}

const ErasuresPage::Status* ErasuresPage::selected() const {
    const qint64 id = m_table->currentKey().toLongLong();
    const auto found = std::ranges::find_if(m_statuses, [id](const Status& each) { return each.erasure.id == id; });
    return found == m_statuses.end() ? nullptr : &*found;
}

void ErasuresPage::showSelected() {
    const Status* status = selected();
    QStringList sentences = status != nullptr ? status->outlook.sentences : QStringList();
    if (status != nullptr && status->state == State::Gone)
        sentences.prepend(tr("The old values are gone from %1.").arg(status->erasure.topic));
    m_headline->setText(sentences.value(0));
    m_reasons->setText(sentences.mid(1).join(u' '));
    m_reasons->setVisible(sentences.size() > 1);
    const bool canShorten = status != nullptr && status->outlook.shorterLagMs;
    const bool canDelete = status != nullptr && status->deleteAgain;
    m_shorten->setRefusal(canShorten ? QString() : tr("No setting would shorten the wait of the selected key"));
    m_delete->setRefusal(canDelete ? QString() : tr("The selected key needs no other tombstone now"));
    m_trace->setRefusal(status != nullptr && status->isKeyWhole ? QString()
                                                                : tr("The key is masked or no longer known"));
    m_shortenButton->setVisible(canShorten);
    m_deleteButton->setVisible(canDelete);
}

void ErasuresPage::shortenWait() {
    using models::client::ConfigChange;
    if (const Status* status = selected(); status != nullptr && status->outlook.shorterLagMs)
        m_flow->start(models::topics::AlterConfig{{models::client::ResourceKind::Topic, status->erasure.topic},
                                                  {ConfigChange{ConfigChange::Op::Set, u"max.compaction.lag.ms"_s,
                                                                QString::number(*status->outlook.shorterLagMs)}}});
}

void ErasuresPage::deleteAgain() {
    if (const Status* status = selected(); status != nullptr && status->deleteAgain)
        context().goInNewTab({m_place.cluster,
                              u"send"_s,
                              status->erasure.topic,
                              {{u"partition"_s, QString::number(status->deleteAgain->partition)},
                               {u"offset"_s, QString::number(status->deleteAgain->offset)},
                               {u"tombstone"_s, u"1"_s}}});
}

shell::PageHeader ErasuresPage::header() const {
    return {.title = tr("Send"), .actions = {m_check}};
}

models::Certainty ErasuresPage::certainty() const {
    if (m_checkedMs == 0)
        return {};
    return m_session->state() == SessionState::Connected
               ? shell::certaintyAfter(m_error, m_checkedMs)
               : models::Certainty::stale(m_checkedMs, m_session->stateError().why);
}

QStringList ErasuresPage::status() const {
    if (m_isCancelled)
        return {tr("reading…")};
    return m_checkedMs > 0 ? QStringList{tr("Checked at %1").arg(format::clock(m_checkedMs, false))} : QStringList();
}

QWidget* ErasuresPage::firstFocus() {
    return m_table;
}

} // namespace ui::erasure
