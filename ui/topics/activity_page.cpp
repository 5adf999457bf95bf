#include "ui/topics/activity_page.h"

#include "models/activity/past_request.h"
#include "models/base/moment.h"
#include "ui/changes/summary_card.h"
#include "ui/charts/past_status.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_axis.h"
#include "ui/shell/error_text.h"
#include "ui/theme/text_line.h"
#include "ui/topics/activity_card.h"
#include "ui/topics/activity_chart.h"
#include "ui/topics/readers_card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QMenu>
#include <QScrollArea>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::activity::ActivityStep;
using models::activity::PastRequest;

namespace {

constexpr QStringView kFirstPeriod = u"1d";
/// The minimum page widths for showing the period as a row of choices, the period in the header at all, and the panel
/// next to the chart.
constexpr int kWidthForPeriodRow = 1120; ///< Besides the title.
constexpr int kWidthForPeriodInHeader = 1040;
constexpr int kWidthForSidePanel = 900;
constexpr int kTitleWidthMax = 280; ///< The header cuts a longer one.

} // namespace

ActivityPage::ActivityPage(shell::PageContext& context, models::session::ClusterSession* session,
                           models::changes::ChangeService* changes, QWidget* parent)
    : TopicPage(u"activity"_s, context, session, changes, parent)
    , m_axis(new charts::TimeAxis(this))
    , m_period(new charts::PeriodChoice(m_axis, this))
    , m_past(new PastRequest(session, this)) {
    m_period->setPeriod(kFirstPeriod.toString());
    makeActions();
    makeCards();
    connect(m_period, &charts::PeriodChoice::chosen, this, [this] {
        setView(u"period"_s, m_period->period());
        follow();
    });
    // The request may answer while showTopic() is still asking.
    connect(m_past, &PastRequest::changed, this, &ActivityPage::follow, Qt::QueuedConnection);
    connect(session, &models::session::ClusterSession::groupsChanged, this, &ActivityPage::follow);
    context.onTick(this, [this] { askForPast(); });
}

void ActivityPage::makeActions() {
    const auto add = [this](const QString& id, const QString& text, const QString& explanation,
                            const std::function<void()>& run) {
        return context().actions().add(
            {.id = u"activity."_s + id, .text = text, .context = u"activity"_s, .explanation = explanation, .run = run},
            this);
    };
    m_openMessages = add(u"messages"_s, tr("Open these messages"),
                         tr("List the messages of the selected bars, or of the whole period"),
                         [this] { context().go({place().cluster, u"messages"_s, place().name, chosenView()}); });
    m_sendAgain = add(u"replay"_s, tr("Send again…"),
                      tr("Prepare to send the messages of the selected bars, or of the whole period, to any topic"),
                      [this] { sendAgain(); });
    m_clear = add(u"clear"_s, tr("Clear the selection"), tr("Show the figures for the whole period again"), [this] {
        m_card->chart()->setFocus();
        m_card->select({});
    });
    m_showKeys =
        add(u"keys"_s, tr("Show the keys of the busiest partition"),
            tr("Open a query that counts the partition's messages of this period by key"), [this] { showKeys(); });
    m_showTable = add(u"table"_s, tr("Show as table"), tr("List the number of messages for each bar"),
                      [this] { m_card->chart()->showAsTable(); });
    m_openGroup = add(u"open"_s, tr("Open group"), tr("Show the group's diagnosis, partitions and members"),
                      [this] { openGroup(widgets::chosenKey(m_readers->table())); });
}

void ActivityPage::makeCards() {
    auto* scroll = widgets::pageScroll(this);
    auto* content = scroll->widget();
    m_missing = new widgets::StateView(content);
    m_missing->asCard();
    m_summary = new changes::SummaryCard(tr("Summary"), content);
    m_card = new ActivityCard({m_openMessages, m_sendAgain, m_clear}, m_showKeys, content);
    m_readers = new ReadersCard(cluster(), content);
    m_periodInHeader = new QWidget(this);
    m_periodInHeader->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_periodInHeader->hide(); // The header shows it.
    (new QHBoxLayout(m_periodInHeader))->addWidget(m_period);
    m_periodInPage = new QWidget(content);
    m_periodInPage->hide();
    (new QHBoxLayout(m_periodInPage))->addStretch(1);
    auto* cards = widgets::pageLayout(content);
    cards->addWidget(m_periodInPage);
    cards->addWidget(m_missing, 100);
    cards->addWidget(m_summary);
    cards->addWidget(m_card);
    cards->addWidget(m_readers);
    cards->addStretch(1);
    auto* status = new QHBoxLayout;
    status->setContentsMargins(theme::kPad, 0, theme::kPageGap, 0);
    status->addWidget(new charts::PastStatus(m_past, this));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(scroll, 1);
    layout->addLayout(status);

    auto* table = m_readers->table();
    table->setRowMenu([this](QMenu* menu, const QString&) { menu->addAction(m_openGroup); });
    listState().attach(this, table);
    connect(table, &widgets::TableView::currentKeyChanged, this, &ActivityPage::updateActions);
    connect(m_readers, &ReadersCard::groupChosen, this, &ActivityPage::openGroup);
    connect(m_card, &ActivityCard::selectionChanged, this, &ActivityPage::updateActions);
}

void ActivityPage::showEvent(QShowEvent* event) {
    m_isShown = true;
    TopicPage::showEvent(event);
}

void ActivityPage::hideEvent(QHideEvent* event) {
    TopicPage::hideEvent(event);
    m_isShown = false;
    m_past->pause();
}

void ActivityPage::resizeEvent(QResizeEvent* event) {
    TopicPage::resizeEvent(event);
    fitPeriodChoice();
    m_card->setNarrow(width() < theme::scaled(this, kWidthForSidePanel));
    emit headerChanged();
}

void ActivityPage::fitPeriodChoice() {
    const int titleWidth = theme::textWidth(theme::of(this).font(theme::Face::Title), place().name);
    const bool isInPage = width() < theme::scaled(this, kWidthForPeriodInHeader);
    const bool fitsAsRow = width() - std::min(titleWidth, kTitleWidthMax) >= theme::scaled(this, kWidthForPeriodRow);
    m_period->setCompact(!isInPage && !fitsAsRow);
    if (QWidget* holder = isInPage ? m_periodInPage : m_periodInHeader; m_period->parentWidget() != holder)
        holder->layout()->addWidget(m_period);
    m_period->show();
    m_periodInPage->setVisible(isInPage);
    m_periodInHeader->layout()->activate();
}

void ActivityPage::switchTopic() {
    fitPeriodChoice();
    m_readers->table()->selectionModel()->clear();
    m_card->select({});
}

void ActivityPage::showTopic() {
    m_period->setPeriod(place().view.value(u"period"_s)); // A link without a period leaves the user's choice alone.
    if (std::exchange(m_shownPeriod, m_period->period()) != m_period->period())
        m_card->select({});
    m_axis->tick(QDateTime::currentMSecsSinceEpoch());
    m_readers->showReaders(place().name, {m_axis->fromMs(), m_axis->toMs()});
    askForPast();

    const bool isKnown = topic() != nullptr;
    if (isKnown)
        m_missing->showEmpty({}, {});
    else
        explainMissingTopic(m_missing);
    m_missing->setVisible(!isKnown);
    m_summary->setVisible(isKnown);
    m_card->setVisible(isKnown);
    m_readers->setVisible(isKnown || m_readers->table()->shownCount() > 0); // Commits can outlive their topic.
    showActivity();
    updateActions();
}

void ActivityPage::askForPast() {
    if (!m_isShown)
        return;
    m_axis->tick(QDateTime::currentMSecsSinceEpoch());
    if (topic() != nullptr)
        m_past->wantTopic(place().name, m_readers->firstGroups(), m_axis->fromMs(), m_axis->toMs());
    else
        m_past->pause();
}

bool ActivityPage::isOfThisView(const TopicActivity& activity) const {
    const auto& period = activity.period;
    if (activity.topic != place().name || activity.steps.isEmpty())
        return false;
    if (m_axis->isLive())
        return std::abs(period.toMs - period.fromMs - m_axis->spanMs()) <= 2 * period.stepMs;
    const qint64 endMs = std::min(m_axis->toMs(), m_axis->nowMs());
    return std::abs(period.fromMs - m_axis->fromMs()) <= period.stepMs &&
           (std::abs(period.toMs - endMs) <= period.stepMs || m_axis->toMs() > m_axis->nowMs());
}

void ActivityPage::showActivity() {
    m_activity = m_past->topicActivity();
    if (m_activity && (topic() == nullptr || !isOfThisView(*m_activity)))
        m_activity.reset();
    m_card->setActivity(m_activity, cluster()->groups().data);
    if (m_activity) {
        m_summary->setSummary(summaryOfActivity(*m_activity, m_axis->nowMs()));
        return;
    }
    models::Summary summary{.headline = tr("Loading earlier activity…")};
    if (m_past->state() == PastRequest::State::Failed) {
        summary.headline = tr("Earlier activity could not be loaded.");
        summary.sentences.append(shell::failureSentence(m_past->error()));
    } else if (m_past->state() == PastRequest::State::Cancelled) {
        summary.headline = tr("Loading earlier activity was cancelled.");
    } else if (cluster()->state() != models::session::SessionState::Connected) {
        summary.headline = tr("Earlier activity is unknown until the cluster answers.");
    }
    m_summary->setSummary(summary);
    m_card->chart()->setEmptyText(tr("Not read yet"));
}

void ActivityPage::updateActions() {
    const QString withoutActivity = m_activity ? QString() : tr("Earlier activity has not been loaded yet");
    const bool hasNoMessages = m_activity && amountOf(*m_activity, chosenSteps()).isNone();
    for (auto* action : {m_openMessages, m_sendAgain})
        action->setRefusal(hasNoMessages ? tr("There are no messages in this period") : withoutActivity);
    m_showTable->setRefusal(withoutActivity);
    m_clear->setRefusal(m_card->selection().isEmpty() ? tr("Drag over the bars to select a period") : QString());
    m_showKeys->setRefusal(m_card->skewedPartition() < 0 ? tr("No partition gets far more than its share") : QString());
    m_openGroup->setRefusal(widgets::chosenKey(m_readers->table()).isEmpty() ? tr("Select a group first") : QString());
}

Steps ActivityPage::chosenSteps() const {
    const Steps selection = m_card->selection();
    return selection.isEmpty() ? allSteps(*m_activity) : selection;
}

QMap<QString, QString> ActivityPage::chosenView() const {
    const auto time = countedTime(*m_activity, chosenSteps());
    return {{u"since"_s, models::momentText(time.fromMs)}, {u"until"_s, models::momentText(time.toMs)}};
}

/// The form is also open to a locked cluster, because the target may be another one. It checks the target's lock.
void ActivityPage::sendAgain() {
    auto view = chosenView();
    view.insert(u"source"_s, place().cluster);
    view.insert(u"topic"_s, place().name);
    context().go({place().cluster, u"copy"_s, place().name, view});
}

void ActivityPage::showKeys() {
    const auto time = countedTime(*m_activity, allSteps(*m_activity));
    const QString sql = u"SELECT key, count(*) AS messages\n"
                        "FROM \"%1\"\n"
                        "WHERE partition = %2 AND timestamp >= '%3' AND timestamp < '%4'\n"
                        "GROUP BY key ORDER BY messages DESC LIMIT 100"_s.arg(
                            QString(place().name).replace(u'"', u"\"\""_s), QString::number(m_card->skewedPartition()),
                            models::momentText(time.fromMs), models::momentText(time.toMs));
    context().go({place().cluster, u"sql"_s, {}, {{u"sql"_s, sql}}});
}

void ActivityPage::openGroup(const QString& group) {
    context().go({place().cluster, u"groups"_s, group, {{u"period"_s, m_period->period()}}});
}

shell::PageHeader ActivityPage::header() const {
    shell::PageHeader header{place().name};
    if (const auto groups = cluster()->groups(); groups && !groups->completeness.isExact())
        header.pills.append(
            {tr("groups may be missing"), theme::Tone::Info, models::explanation(groups->completeness)});
    header.actions = header.quiet = {m_showTable};
    header.tools = m_periodInPage->isHidden() ? m_periodInHeader : nullptr;
    return header;
}

models::Certainty ActivityPage::certainty() const {
    if (topic() == nullptr)
        return {};
    if (m_past->state() == PastRequest::State::Failed) {
        const QString reason = m_past->error().why;
        return m_activity ? models::Certainty::stale(m_activity->readMs, reason) : models::Certainty::unknown(reason);
    }
    if (m_past->state() == PastRequest::State::Cancelled && m_activity && m_axis->isLive())
        return models::Certainty::stale(m_activity->readMs, tr("reading was cancelled"));
    if (!m_activity || m_past->state() == PastRequest::State::Reading)
        return {};
    // It is normal that retention has deleted the oldest steps, and the chart says so. Any later gap is trouble.
    for (const ActivityStep& step : m_activity->steps) {
        if (step.messages < 0 && !m_activity->isEmpty && step.fromMs > m_activity->firstMessageMs)
            return models::Certainty::atLeast(step.reason);
    }
    return {};
}

QStringList ActivityPage::status() const {
    if (!m_activity)
        return {};
    return {tr("Updated at %1").arg(charts::momentLabel(m_activity->readMs, m_axis->nowMs()))};
}

shell::Location ActivityPage::location() const {
    auto here = TopicPage::location();
    if (here.view.contains(u"period"_s) || m_period->period() != kFirstPeriod)
        here.view.insert(u"period"_s, m_period->period());
    return here;
}

QWidget* ActivityPage::firstFocus() {
    if (!m_readers->table()->isHidden() && (place().view.contains(u"selected"_s) || m_card->isHidden()))
        return m_readers->table();
    return m_card->chart();
}

} // namespace ui::topics
