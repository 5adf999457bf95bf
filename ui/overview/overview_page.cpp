#include "ui/overview/overview_page.h"

#include "embedded-broker/platform/desktop.h"
#include "models/base/format.h"
#include "models/base/while_alive.h"
#include "models/changes/change_service.h"
#include "models/localcluster/broker_action.h"
#include "models/localcluster/local_cluster_service.h"
#include "models/localcluster/taken_port.h"
#include "models/maintenance/throttle_cleaner.h"
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "models/session/cluster_session.h"
#include "models/timeline/timeline.h"
#include "models/watch/watcher.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/undo_recorded.h"
#include "ui/charts/chart_commands.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_axis.h"
#include "ui/overview/attention_card.h"
#include "ui/overview/chart_row.h"
#include "ui/overview/events_card.h"
#include "ui/overview/first_steps.h"
#include "ui/overview/happened_card.h"
#include "ui/overview/log_dialog.h"
#include "ui/overview/new_cluster_watch.h"
#include "ui/overview/sentences.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QDir>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>

namespace ui::overview {

using namespace Qt::StringLiterals;
using models::localcluster::BrokerAction;
using models::session::SessionState;

namespace {

constexpr int kRefreshEveryMs = 950; ///< A little less than four ticks.
constexpr int kGatherChangesMs = 30;
/// On a narrower page, the period is a drop-down.
constexpr int kRoomyPageWidth = 1000;

BrokerAction::Kind kindOf(BrokerCommand wish) {
    switch (wish) {
    case BrokerCommand::Kill:
        return BrokerAction::Kind::Kill;
    case BrokerCommand::Pause:
        return BrokerAction::Kind::Pause;
    case BrokerCommand::Resume:
        return BrokerAction::Kind::Resume;
    case BrokerCommand::Restart:
        return BrokerAction::Kind::Restart;
    default: return BrokerAction::Kind::Start;
    }
}

bool sameHeader(const shell::PageHeader& a, const shell::PageHeader& b) {
    return std::tie(a.title, a.pills, a.actions, a.primary, a.quiet, a.tools) ==
           std::tie(b.title, b.pills, b.actions, b.primary, b.quiet, b.tools);
}

/// Shortens a path within the user's home folder, as a shell does.
QString withTilde(const QString& path) {
    if (const QString home = QDir::homePath(); !platform::isWindows() && path.startsWith(home + u'/'))
        return u'~' + path.sliced(home.size());
    return path;
}

} // namespace

OverviewPage::OverviewPage(shell::PageContext& context, models::session::ClusterSession* session,
                           models::changes::ChangeService* changes, models::watch::Watcher* watcher,
                           models::localcluster::LocalClusterService* local, const QString& localName, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_watcher(watcher)
    , m_throttles(changes != nullptr ? changes->findChild<models::maintenance::ThrottleCleaner*>() : nullptr)
    , m_local(localName.isEmpty() ? nullptr : local)
    , m_localName(localName)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_axis(new charts::TimeAxis(this))
    , m_refreshTimer(new QTimer(this))
    , m_newCluster(new NewClusterWatch(session, this))
    , m_period(new charts::PeriodChoice(m_axis, this)) {
    m_period->hide(); // The header shows it.
    m_refreshTimer->setSingleShot(true);
    m_refreshTimer->setInterval(kGatherChangesMs);
    connect(m_refreshTimer, &QTimer::timeout, this, &OverviewPage::refresh);
    makeActions();
    makeCards();
    followCards();
    followCluster();
    charts::addChartCommands(context, this, QStringLiteral("overview"));
    context.onTick(this, [this] { tick(); });
    refresh();
}

void OverviewPage::makeCards() {
    m_scroll = widgets::pageScroll(this);
    m_scroll->setAccessibleName(tr("Overview"));
    auto* content = m_scroll->widget();
    m_attention = new AttentionCard(content);
    m_charts = new ChartRow(context(), m_session, m_axis, this);
    m_happened = new HappenedCard(m_session->problems(), m_session->metrics(), m_axis, m_allEvents, content);
    m_events = new EventsCard(m_session, &m_history, m_axis, content);
    m_brokers = new BrokersCard(m_local != nullptr, content);
    auto* page = widgets::pageLayout(content);
    page->addWidget(m_attention);
    page->addWidget(m_charts, 1);
    page->addWidget(m_happened);
    page->addWidget(m_events);
    page->addWidget(m_brokers);
    m_events->hide();
    m_stack = new widgets::StateStack(m_scroll, this);
    m_stack->state()->asCard();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_stack);
}

void OverviewPage::followCards() {
    connect(m_period, &charts::PeriodChoice::chosen, this, [this] {
        m_place.view[u"period"_s] = m_period->period();
        m_charts->refresh();
        refreshPast();
        emit locationChanged();
    });
    connect(m_charts, &ChartRow::chosen, this, [this] {
        m_place.view[u"by"_s] = QString::number(static_cast<int>(m_charts->by()));
        m_place.view[u"bytes"_s] = m_charts->bytes() ? u"1"_s : u"0"_s;
        m_place.view[u"lag"_s] = m_charts->showsLagInMessages() ? u"messages"_s : u"time"_s;
        context().setState(m_place, u"chart"_s, m_place.view.value(u"by"_s) + m_place.view.value(u"bytes"_s));
        emit locationChanged();
    });
    connect(m_attention, &AttentionCard::chosen, this, &OverviewPage::follow);
    connect(m_attention, &AttentionCard::muteWanted, m_session->problems(), &models::problems::ProblemLog::mute);
    connect(m_brokers, &BrokersCard::requested, this, &OverviewPage::carryOut);
    connect(m_brokers, &BrokersCard::selectionChanged, this, &OverviewPage::refreshActions);
    connect(m_happened, &HappenedCard::undoWanted, this,
            [this](const models::timeline::ClusterChange& change) { changes::undoRecorded(*m_flow, change); });
    connect(m_events, &EventsCard::filterChanged, this, [this] {
        m_place.view[u"events"_s] = m_events->filter();
        emit locationChanged();
    });
    connect(m_events, &EventsCard::topicWanted, this,
            [this](const QString& topic) { follow({m_place.cluster, u"partitions"_s, topic, {}}); });
    // Killing a broker adds rows above its line. The page scrolls along, so that no other Kill comes under the pointer.
    auto* bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar, before = 0](int, int maximum) mutable {
        const int growth = maximum - std::exchange(before, maximum);
        if (m_brokers->table()->underMouse())
            bar->setValue(bar->value() + growth);
    });
}

void OverviewPage::followCluster() {
    using models::localcluster::LocalClusterService;
    using models::session::ClusterSession;
    connect(m_session, &ClusterSession::brokersChanged, this, [this] {
        if (!m_session->brokers()) // The connection now leads to another cluster.
            m_history = {};
        if (noteBrokers())
            refreshSoon();
    });
    connect(m_session, &ClusterSession::stateChanged, this, &OverviewPage::refreshSoon);
    connect(m_session, &ClusterSession::readOnlyChanged, this, &OverviewPage::refreshSoon);
    connect(m_watcher, &models::watch::Watcher::changed, this, &OverviewPage::refreshSoon);
    if (m_throttles != nullptr)
        connect(m_throttles, &models::maintenance::ThrottleCleaner::pendingChanged, this, &OverviewPage::refreshSoon);
    if (m_local == nullptr)
        return;
    connect(m_newCluster, &NewClusterWatch::learned, this, &OverviewPage::refresh);
    connect(m_session, &ClusterSession::topicsChanged, this, [this] {
        if (showsFirstSteps())
            refreshSoon();
    });
    connect(m_local, &LocalClusterService::clustersChanged, this, &OverviewPage::refreshSoon);
    connect(m_local, &LocalClusterService::clusterChanged, this, [this](const QString& name) {
        if (name == m_localName)
            refreshSoon();
    });
}

void OverviewPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("overview");
    m_copyAddress =
        actions.add({.id = QStringLiteral("overview.copyAddress"),
                     .text = tr("Copy address"),
                     .key = QKeySequence(tr("Ctrl+Shift+C")),
                     .context = here,
                     .explanation = tr("Copy the bootstrap servers"),
                     .run = [this] { context().copy(m_session->config().client.bootstrapServers, tr("the address")); }},
                    this);
    m_tryAgain = actions.add({.id = QStringLiteral("overview.tryAgain"),
                              .text = tr("Refresh"),
                              .key = QKeySequence(tr("F5")),
                              .context = here,
                              .explanation = tr("Reload everything from the cluster"),
                              .run =
                                  [this] {
                                      if (m_session->state() == SessionState::Idle)
                                          m_session->connectToCluster();
                                      else
                                          m_session->refresh();
                                  }},
                             this);
    m_allEvents = actions.add({.id = u"overview.allEvents"_s,
                               .text = tr("All events"),
                               .context = here,
                               .explanation = tr("Show or hide the list of elections, new topics and other events"),
                               .run =
                                   [this] {
                                       showEvents(m_events->isHidden());
                                       // The layout must first have made room for the list.
                                       QTimer::singleShot(kGatherChangesMs, this, [this] {
                                           if (m_events->isVisible())
                                               m_scroll->ensureWidgetVisible(m_events, 0, theme::kCardGap);
                                       });
                                       emit locationChanged();
                                   }},
                              this);
    if (!m_local)
        return;
    m_showHealth = actions.add({.id = u"overview.showHealth"_s,
                                .text = tr("Show brokers and charts"),
                                .context = here,
                                .explanation = tr("Leave the first steps before the cluster has a message"),
                                .run =
                                    [this] {
                                        m_place.view[u"show"_s] = u"health"_s;
                                        refresh();
                                        emit locationChanged();
                                    }},
                               this);
    // A cluster takes a while to start or stop, and the user may close the tab meanwhile.
    const auto tell = models::whileAlive(this, [this](const models::localcluster::Outcome& problem) {
        if (problem)
            context().notify({*problem, theme::Tone::Bad});
    });
    const auto start = [this, tell] {
        models::localcluster::StartOptions options;
        options.name = m_localName;
        const auto offerHelp = [this, tell, options](const models::localcluster::Outcome& problem) {
            const auto offer = problem ? models::localcluster::offerOtherPorts(options, *problem) : std::nullopt;
            if (!offer)
                return tell(problem);
            // The notice may outlive this page.
            const auto move = [tell, local = m_local, offer] { local->start(offer->options, tell); };
            context().notify({offer->text, theme::Tone::Bad, offer->actionText, move});
        };
        m_local->start(options, models::whileAlive(this, offerHelp));
    };
    const auto tellStop = [this, tell](const models::localcluster::Outcome& problem) {
        if (problem)
            return tell(problem);
        context().notify({tr("Stopped %1. Its data is kept.").arg(m_localName), theme::Tone::Neutral, tr("Start"),
                          models::whileAlive(this, [this] { m_start->trigger(); })});
    };
    m_start = actions.add({.id = QStringLiteral("overview.startCluster"),
                           .text = tr("Start cluster"),
                           .context = here,
                           .safety = shell::Safety::Changes,
                           .explanation = tr("Start this cluster's brokers with their existing data"),
                           .run = start},
                          this);
    m_stop = actions.add({.id = QStringLiteral("overview.stopCluster"),
                          .text = tr("Stop cluster"),
                          .context = here,
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Shut down the brokers cleanly. The data is kept."),
                          .run = [this, tellStop] { m_local->stop(m_localName, models::whileAlive(this, tellStop)); }},
                         this);
    // These commands act on the selected broker. Each line of the table has its own buttons as well.
    const auto add = [&](BrokerCommand wish, const QString& id, const QString& text, const QKeySequence& key,
                         shell::Safety safety, const QString& explanation) {
        m_brokerActions.insert(
            wish,
            actions.add({.id = QStringLiteral("overview.") + id,
                         .text = text,
                         .key = key,
                         .context = here,
                         .safety = safety,
                         .explanation = explanation,
                         .run = [this, wish] { carryOut(m_brokers->selected().value_or(BrokerFacts()).id, wish); }},
                        this));
    };
    add(BrokerCommand::Kill, QStringLiteral("kill"), tr("Kill the broker"), QKeySequence(tr("Ctrl+Shift+K")),
        shell::Safety::Destructive, tr("End its process immediately, like kill -9"));
    add(BrokerCommand::Pause, QStringLiteral("pause"), tr("Pause the broker"), {}, shell::Safety::Changes,
        tr("Freeze its process until you resume it"));
    add(BrokerCommand::Resume, QStringLiteral("resume"), tr("Resume the broker"), {}, shell::Safety::Changes,
        tr("Let its process continue"));
    add(BrokerCommand::Restart, QStringLiteral("restart"), tr("Restart the broker"), {}, shell::Safety::Changes,
        tr("Shut it down cleanly and start it again"));
    add(BrokerCommand::Start, QStringLiteral("start"), tr("Start the broker"), QKeySequence(tr("Ctrl+Shift+B")),
        shell::Safety::Changes, tr("Start a broker that is down"));
    add(BrokerCommand::Log, QStringLiteral("log"), tr("Show broker log"), QKeySequence(tr("Ctrl+L")),
        shell::Safety::Harmless, tr("Show its latest output"));
}

void OverviewPage::open(const shell::Location& place) {
    const bool first = m_place.isEmpty();
    const bool isPeriodChosen = m_place.view.contains(u"period"_s);
    m_place = place;
    QString by = place.view.value(QStringLiteral("by"));
    QString bytes = place.view.value(QStringLiteral("bytes"));
    if (first && by.isEmpty()) {
        const QString kept = context().state(place, QStringLiteral("chart")).toString();
        by = kept.left(1);
        bytes = kept.mid(1, 1);
    }
    m_charts->choose(static_cast<ChartRow::By>(std::clamp(by.toInt(), 0, 2)), bytes == QLatin1String("1"));
    m_charts->chooseLag(place.view.value(u"lag"_s) == u"messages");
    if (place.view.contains(u"period"_s))
        m_period->setPeriod(place.view.value(u"period"_s));
    else if (isPeriodChosen) // A link without a period leaves the user's choice alone.
        m_place.view[u"period"_s] = m_period->period();
    m_events->setFilter(place.view.value(u"events"_s));
    showEvents(place.view.contains(u"events"_s));
    refresh();
}

void OverviewPage::showEvents(bool isShown) {
    m_events->setVisible(isShown);
    m_allEvents->setText(isShown ? tr("Hide events") : tr("All events"));
    if (!isShown) {
        m_place.view.remove(u"events"_s);
        return;
    }
    m_place.view[u"events"_s] = m_events->filter();
    m_events->refresh();
}

void OverviewPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refreshSoon();
}

void OverviewPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    m_period->setCompact(width() < theme::scaled(this, kRoomyPageWidth));
    emit headerChanged();
    refreshSoon();
}

// ---------------------------------------------------------------------------------------------------------------------
// What is shown

void OverviewPage::advanceAxis() {
    m_axis->tick(QDateTime::currentMSecsSinceEpoch());
}

void OverviewPage::fitPeriod() {
    constexpr qint64 kYoungMs = ChartRow::kUsualSpanMs * 2 / 3;
    if (m_place.view.contains(u"period"_s) || !m_axis->showsDefaultSpan() || m_charts->isReadingPast())
        return;
    const qint64 nowMs = m_axis->nowMs();
    const qint64 sinceMs = m_session->metrics()->shownSinceMs(nowMs, ChartRow::kUsualSpanMs);
    // An older cluster's past is not known in the first moments, and the period should not jump there and back.
    const bool hasSettled = nowMs - m_session->metrics()->liveSinceMs() >= 3 * kRefreshEveryMs;
    const bool isYoung = sinceMs > 0 && hasSettled && nowMs - sinceMs < kYoungMs;
    m_period->setPeriod(isYoung ? charts::PeriodChoice::since(sinceMs) : u"15min"_s);
}

void OverviewPage::tick() {
    if (!m_sinceRefresh.hasExpired(kRefreshEveryMs))
        return advanceAxis();
    refresh();
}

bool OverviewPage::noteBrokers() {
    const auto& brokers = m_session->brokers();
    const auto before =
        std::exchange(m_facts, factsOf(brokers.data.get(), m_local ? m_local->cluster(m_localName) : std::nullopt));
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    if (brokers)
        for (const auto& facts : std::as_const(m_facts))
            m_history.note(now, facts.id, facts.standing(), facts.leaders);
    return !std::ranges::equal(before, m_facts, {}, &BrokerFacts::state, &BrokerFacts::state);
}

void OverviewPage::refreshSoon() {
    noteBrokers();
    if (isVisible() && !window()->isMinimized() && !m_refreshTimer->isActive())
        m_refreshTimer->start();
}

void OverviewPage::refresh() {
    m_refreshTimer->stop();
    m_sinceRefresh.start();
    noteBrokers();
    advanceAxis();
    fitPeriod();
    refreshCards(m_axis->nowMs());
    refreshPast();
    refreshState();
    refreshActions();
    // The header is made anew only when it says something else.
    const auto newHeader = header();
    const auto newStatus = status();
    if (!sameHeader(newHeader, m_lastHeader) || newStatus != m_lastStatus) {
        m_lastHeader = newHeader;
        m_lastStatus = newStatus;
        emit headerChanged();
    }
}

void OverviewPage::refreshCards(qint64 nowMs) {
    if (m_names.follow(*m_session)) {
        m_attention->setNames(m_names);
        m_happened->setNames(m_names);
    }
    m_attention->setAttention(attentionOf(m_session->key(), m_watcher->attention()), nowMs);
    const auto refusal = m_changes && m_local ? m_changes->refusal({.localCluster = true}) : std::nullopt;
    m_brokers->setBrokers(m_facts, nowMs, refusal ? shell::whatFailed(*refusal) : QString());
    const bool hasRate = m_session->topics() && m_session->state() == SessionState::Connected;
    m_brokers->setSummary(brokersSummary(m_facts, m_session->health()),
                          hasRate ? m_session->topics()->messagesPerSecond : -1);
}

void OverviewPage::refreshPast() {
    m_charts->refreshIfOutdated();
    m_happened->alignWith(m_charts->lagPlotRect().translated(m_charts->pos()));
    const qint64 knownSinceMs = m_watcher->groupsKnownSinceMs();
    const charts::Stretch known{knownSinceMs, m_session->timeline()->resumedMs};
    m_happened->setReconstructed(knownSinceMs > 0 ? QList{known} : QList<charts::Stretch>());
    m_happened->setChanges(m_session->changes());
    m_happened->refresh();
    if (!m_events->isHidden())
        m_events->refresh();
}

bool OverviewPage::clusterStopped() const {
    if (!m_local)
        return false;
    const auto cluster = m_local->cluster(m_localName);
    return !cluster || !cluster->up;
}

bool OverviewPage::showFirstSteps() {
    using Stage = NewClusterWatch::Stage;
    const auto cluster = m_local ? m_local->cluster(m_localName) : std::nullopt;
    const Stage stage = m_newCluster->update(cluster);
    const bool wantsCards = m_place.view.contains(u"show"_s) || m_place.view.contains(u"events"_s);
    if (stage == Stage::Usual || wantsCards || !m_watcher->attention().problems.isEmpty())
        return false;
    if (stage == Stage::Undecided) {
        m_stack->state()->showLoading(tr("Connecting to %1").arg(m_session->name()));
        m_stack->showState();
        return true;
    }
    if (m_firstSteps == nullptr) {
        m_firstSteps = new FirstSteps(context(), m_session, m_flow, m_stack);
        m_stack->addWidget(m_firstSteps);
    }
    m_firstSteps->refresh(*cluster, stage == Stage::Starting);
    m_stack->setCurrentWidget(m_firstSteps);
    return true;
}

bool OverviewPage::showsFirstSteps() const {
    return m_stack->currentWidget() == m_firstSteps;
}

void OverviewPage::refreshState() {
    if (showFirstSteps())
        return;
    if (showsFirstSteps() && m_firstSteps->isAncestorOf(window()->focusWidget())) {
        m_stack->showContent();
        m_scroll->setFocus(Qt::OtherFocusReason); // Otherwise Qt would give it to a button, such as Undo.
    }
    auto* state = m_stack->state();
    if (m_local && clusterStopped()) {
        const auto cluster = m_local->cluster(m_localName);
        if (cluster)
            state->showEmpty(tr("%1 is stopped").arg(m_localName), tr("Its data is kept in %1.").arg(cluster->dataDirectory), m_start, QStringLiteral("cluster"));
        else
            state->showEmpty(tr("%1 no longer exists").arg(m_localName),
                             tr("This machine has no cluster with that name any more."), nullptr,
                             QStringLiteral("cluster"));
        m_stack->showState();
    } else if (m_session->brokers() || (m_local && !m_facts.isEmpty() && m_session->state() != SessionState::Failed)) {
        m_stack->showContent();
    } else if (!m_local || m_session->state() != SessionState::Idle) {
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               m_tryAgain, m_tryAgain);
        m_stack->showState();
    } else { // a local cluster connects by itself
        state->showLoading(tr("Connecting to %1").arg(m_session->name()));
        m_stack->showState();
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// What can be done

void OverviewPage::follow(const shell::Location& problem) {
    static const QHash<QString, BrokerCommand> kCommands{{QStringLiteral("start"), BrokerCommand::Start},
                                                         {QStringLiteral("resume"), BrokerCommand::Resume},
                                                         {QStringLiteral("log"), BrokerCommand::Log}};
    if (const auto command = kCommands.constFind(problem.view.value(models::problems::kButtonCommand));
        command != kCommands.cend())
        return carryOut(problem.view.value(models::problems::kButtonBroker).toInt(), *command);
    shell::Location place = problem;
    // A group's page finds the period of its incident by itself.
    if (place.kind == u"activity" && m_place.view.contains(u"period"_s))
        place.view[u"period"_s] = m_period->period();
    context().go(place);
}

void OverviewPage::refreshActions() {
    m_tryAgain->setText(m_session->state() == SessionState::Idle ? tr("Connect") : tr("Refresh"));
    if (!m_local)
        return;
    m_showHealth->setRefusal(showsFirstSteps() ? QString() : tr("The first steps are not shown"));
    const auto broker = m_brokers->selected();
    const auto locked = m_changes ? m_changes->refusal({.localCluster = true}) : std::nullopt;
    for (const auto& [command, action] : m_brokerActions.asKeyValueRange()) {
        action->setText(broker ? commandText(command, broker->id) : action->spec().text);
        QString reason = broker ? commandRefusal(command, *broker) : tr("Select a broker first");
        if (reason.isEmpty() && command != BrokerCommand::Log && locked)
            reason = shell::whatFailed(*locked);
        action->setRefusal(reason);
    }
    m_start->setRefusal(clusterStopped() ? QString() : tr("It is running"));
    m_stop->setRefusal(clusterStopped() ? tr("It is already stopped") : QString());
}

void OverviewPage::carryOut(int broker, BrokerCommand wish) {
    if (broker < 0 || !m_local)
        return;
    if (wish == BrokerCommand::Log)
        showLogOf(broker);
    else
        m_flow->start(BrokerAction{kindOf(wish), m_localName, broker}, false);
}

void OverviewPage::showLogOf(int broker) {
    QString file;
    if (const auto cluster = m_local->cluster(m_localName))
        for (const auto& node : cluster->nodes)
            if (node.id == broker)
                file = node.logFile;
    showLog(
        tr("Broker %1 log").arg(broker), file,
        [file] { return models::localcluster::LocalClusterService::tailOf(file, 400); }, this);
}

// ---------------------------------------------------------------------------------------------------------------------
// Header and status

shell::PageHeader OverviewPage::header() const {
    shell::PageHeader header;
    header.title = m_session->name();
    const bool stopped = clusterStopped();
    if (stopped) {
        header.pills.append({tr("stopped")});
    } else if (!m_local || m_local->cluster(m_localName)->pause == models::localcluster::Pause::None) {
        switch (m_session->state()) {
        case SessionState::Idle: header.pills.append({m_local ? tr("starting") : tr("not connected"), m_local ? theme::Tone::Info : theme::Tone::Neutral}); break;
        case SessionState::Connecting: header.pills.append({tr("connecting"), theme::Tone::Info}); break;
        case SessionState::Failed:
            if (m_session->stateError().code == models::ErrorCode::Locked)
                header.pills.append(
                    {tr("password locked"), theme::Tone::Warn, shell::whatFailed(m_session->stateError())});
            else
                header.pills.append(
                    {tr("not connected"), theme::Tone::Bad, shell::whatFailed(m_session->stateError())});
            break;
        case SessionState::Stale:
            header.pills.append({tr("no answer since %1").arg(models::format::clock(m_session->lastAnswerMs(), false)), theme::Tone::Bad, shell::whatFailed(m_session->stateError())});
            [[fallthrough]];
        case SessionState::Connected: {
            if (m_session->health().mayHideTopics)
                header.pills.append({tr("limited access: topics may be hidden"), theme::Tone::Info});
            const auto topics = m_session->topics();
            if (!topics || !m_session->brokers() || !m_session->brokers()->certainty.isExact() ||
                m_session->brokers()->quorum.state == models::session::QuorumState::Lost)
                break;
            if (topics->moving > 0)
                header.pills.append({tr("%Ln partition(s) moving", nullptr, topics->moving),
                                     theme::Tone::Info,
                                     {},
                                     {m_place.cluster,
                                      QStringLiteral("brokers"),
                                      {},
                                      {{QStringLiteral("show"), QStringLiteral("moves")}}}});
            else if (topics->notPreferred > 0)
                header.pills.append({tr("%Ln leader(s) not preferred", nullptr, topics->notPreferred),
                                     theme::Tone::Info,
                                     tr("Elect the preferred leaders to even out the load."),
                                     {m_place.cluster, QStringLiteral("brokers"), {}, {}}});
            break;
        }
        }
    }
    if (m_throttles != nullptr && !m_throttles->pendingText().isEmpty())
        header.pills.append(
            {tr("throttle still set"),
             theme::Tone::Warn,
             m_throttles->pendingText(),
             {m_place.cluster, QStringLiteral("brokers"), {}, {{QStringLiteral("show"), QStringLiteral("moves")}}}});
    if (m_stack->showsContent())
        header.tools = m_period;
    header.actions = {m_copyAddress};
    auto* edit = m_local ? nullptr : context().actions().find(QStringLiteral("connection.edit"));
    if (edit != nullptr)
        header.actions.append(edit);
    if (m_local)
        header.actions.append(stopped ? m_start : m_stop);
    if (showsFirstSteps()) {
        header.actions.prepend(m_showHealth);
        header.quiet = {m_showHealth};
    }
    if (stopped && m_stack->showsContent())
        header.primary = m_start;
    return header;
}

QStringList OverviewPage::status() const {
    QStringList parts;
    const auto cluster = m_local ? m_local->cluster(m_localName) : std::nullopt;
    const QString servers = cluster && !cluster->bootstrapServers.isEmpty() ? cluster->bootstrapServers : m_session->config().client.bootstrapServers;
    // "localhost:19091, 19092, 19093": the same host is said once.
    QStringList addresses;
    QString host;
    for (const auto& server : servers.split(u',', Qt::SkipEmptyParts)) {
        const QString address = server.trimmed();
        const auto colon = address.lastIndexOf(u':');
        const bool same = colon > 0 && address.left(colon) == host;
        addresses.append(same ? address.mid(colon + 1) : address);
        host = address.left(colon);
    }
    if (addresses.size() > 4)
        addresses = addresses.mid(0, 3) + QStringList{tr("and %1 more").arg(addresses.size() - 3)};
    if (!addresses.isEmpty())
        parts.append(addresses.join(QStringLiteral(", ")));
    if (cluster) {
        if (cluster->engine == QLatin1String("apache"))
            parts.append(tr("Apache Kafka"));
        if (cluster->up && cluster->registry)
            parts.append(tr("schema registry at %1").arg(cluster->registry->url));
        if (cluster->secure)
            parts.append(tr("TLS, users and ACLs"));
        if (m_local->stopWithUs().contains(cluster->name))
            parts.append(tr("stops with this window"));
        // This part is the longest, so it is the first to go where there is no room.
        parts.append(tr("data in %1").arg(withTilde(cluster->dataDirectory)));
    } else if (const auto brokers = m_session->brokers()) {
        const auto all = static_cast<int>(brokers->brokers.size());
        const auto up =
            std::ranges::count(brokers->brokers, models::session::BrokerState::Up, &models::session::Broker::state);
        parts.append(up == all || !brokers->certainty.isExact()
                         ? models::qualified(tr("%n broker(s)", nullptr, all), brokers->certainty)
                         : tr("%1 of %2 brokers up").arg(up).arg(all));
        if (!brokers->clusterId.isEmpty())
            parts.append(tr("cluster ID %1").arg(brokers->clusterId));
    }
    return parts;
}

shell::Location OverviewPage::location() const { return m_place; }

QWidget* OverviewPage::firstFocus() {
    if (showsFirstSteps())
        return m_firstSteps;
    // The table selects a broker when it gets the focus, so the focus goes there only after the user chose one.
    return m_brokers->table()->selectionModel()->hasSelection() ? m_brokers->firstFocus() : m_scroll;
}

} // namespace ui::overview
