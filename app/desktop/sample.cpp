#include "app/desktop/sample.h"

#include "app/desktop/story_progress.h"
#include "models/base/while_alive.h"
#include "models/inventory/change_finder.h"
#include "models/localcluster/logins.h"
#include "models/localcluster/taken_port.h"
#include "models/session/cluster_session.h"
#include "models/timeline/timeline.h"
#include "ui/groups/sample_pause.h"
#include "ui/theme/icons.h"

#include <QMenu>

namespace app::desktop {

using namespace Qt::StringLiterals;
using models::localcluster::DemoLoad;
using models::localcluster::StartOptions;
using models::session::ClusterSession;
using models::session::SessionState;
using models::workbench::Services;
using ui::theme::Tone;

namespace {

const auto kSampleCluster = u"demo"_s;

bool hasOrders(const models::timeline::Timeline& timeline) {
    const auto* log = timeline.logOf({QString::fromLatin1(demo::kOrders), 0});
    return log != nullptr && !log->ends.isEmpty() && log->ends.last() > 0;
}

} // namespace

QList<SampleStory> sampleStories(const QString& order) {
    return {
        {u"search"_s, Sample::tr("Find one order"), {{}, u"trace"_s, {}, {{u"text"_s, order}, {u"do"_s, u"run"_s}}}},
        {u"group"_s, Sample::tr("See why a group is behind"), {{}, u"groups"_s, kStuckSampleGroup, {}}},
        {u"send"_s, Sample::tr("Send a failed message again"), {{}, u"deadletters"_s, u"orders"_s, {}}},
        {u"topic"_s, Sample::tr("Turn on compaction"), {{}, u"topic-settings"_s, u"customers"_s, {}}},
        {u"access"_s, Sample::tr("Give someone read access"), {{}, u"access"_s, {}, {{u"grant"_s, u"orders"_s}}}}};
}

Sample::Sample(Services& services, ui::shell::MainWindow& main, ui::shell::WindowState& state)
    : m_services(services)
    , m_main(main)
    , m_progress(new StoryProgress(services, main, state, this)) {
    auto* menu = new QMenu(tr("Sample stories"), &main);
    menu->setAccessibleName(menu->title());
    m_stories = menu->menuAction();
    m_stories->setIcon(ui::theme::icon(u"play"_s));
    for (const auto& story : sampleStories())
        m_storyActions.append(menu->addAction(
            story.title, this, [this, index = static_cast<int>(m_storyActions.size())] { openStory(index); }));
    m_pause = main.actions().add(
        {.id = ui::groups::kPauseSample,
         .text = tr("Pause sample data"),
         .menu = u"cluster"_s,
         .explanation = tr("While it is paused, the shop writes nothing, and the stalled consumer stops"),
         .run = [this] { toggle(); }},
        &main);
    connect(&services.demo, &DemoLoad::progressed, this, [this] {
        arrive();
        refresh();
    });
    connect(&services.demo, &DemoLoad::ended, this, [this](const QString& problem) {
        arrive();
        if (!problem.isEmpty())
            m_main.notify({tr("Stopped producing sample data. %1").arg(problem), Tone::Bad});
        refresh();
        emit changed();
    });
    connect(m_progress, &StoryProgress::changed, this, &Sample::refresh);
    connect(&services, &Services::clustersChanged, this, &Sample::followCluster);
    connect(&main, &ui::shell::MainWindow::currentLocationChanged, this, &Sample::refresh);
    refresh();
}

void Sample::start() {
    const QString current = m_services.demo.cluster();
    startIn(isRunningIn(current) && m_hasStories ? current : kSampleCluster);
}

void Sample::startInAnyCluster(double rate) {
    m_rate = rate;
    const auto& clusters = m_services.local.clusters();
    const auto serving = std::ranges::find_if(clusters, [](const auto& one) { return one.up && one.serving(); });
    startIn(serving != clusters.end()                  ? serving->name
            : m_services.local.cluster(kSampleCluster) ? kSampleCluster
            : !clusters.isEmpty()                      ? clusters.first().name
                                                       : StartOptions().name);
}

void Sample::startIn(const QString& cluster) {
    StartOptions options;
    options.name = cluster;
    const auto known = m_services.local.cluster(cluster);
    m_isNew = !known;
    if (!known) {
        startCluster(models::localcluster::asSample(options));
    } else if (known->up && known->serving()) {
        startLoad(cluster);
    } else if (known->up || cluster != kSampleCluster) { // Somebody's own cluster keeps its settings.
        startCluster(options);
    } else { // An earlier version may have made it, without logins and limits.
        const auto startAsSample = [this, options](const StartOptions& stored, const auto& problem) {
            startCluster(problem ? options : models::localcluster::asSample(stored));
        };
        m_services.local.optionsOf(cluster, models::whileAlive(this, startAsSample));
    }
}

void Sample::startCluster(const StartOptions& options) {
    m_main.notify({tr("Starting the local cluster %1").arg(options.name), Tone::Info});
    const auto proceed = [this, options, name = options.name](const auto& problem) {
        if (!problem)
            startLoad(name);
        else if (const auto offer = models::localcluster::offerOtherPorts(options, *problem))
            m_main.notify({offer->text, Tone::Bad, offer->actionText, [this, offer] { startCluster(offer->options); }});
        else
            m_main.notify({tr("Could not start the local cluster %1: %2").arg(name, *problem), Tone::Bad,
                           tr("Try again"), [this, name] { startIn(name); }});
    };
    m_services.local.start(options, models::whileAlive(this, proceed));
}

void Sample::startLoad(const QString& cluster) {
    if (cluster == kSampleCluster) {
        runLoad(cluster, true);
        return;
    }
    const auto run = [this, cluster](const StartOptions& stored, const auto& problem) {
        runLoad(cluster, !problem && models::localcluster::isMadeAsSample(stored));
    };
    m_services.local.optionsOf(cluster, models::whileAlive(this, run));
}

void Sample::runLoad(const QString& cluster, bool withStories) {
    if (!isRunningIn(cluster)) {
        m_clusterId = m_services.local.cluster(cluster).value_or(models::localcluster::LocalCluster()).clusterId;
        m_hasStories = withStories;
        m_awaitsPast.reset();
        if (withStories) {
            m_progress->follow(Services::localKey(cluster), m_clusterId);
            awaitPast(cluster);
        }
        if (!m_awaitsPast)
            emit started(cluster);
        m_services.demo.start(cluster, m_rate, withStories);
    } else if (!m_awaitsPast) {
        emit started(cluster);
    }
    refresh();
    emit changed();
}

/// A session that saw six hours of messages arrive within seconds would record them as traffic, and as lag.
void Sample::awaitPast(const QString& cluster) {
    auto* session = m_services.session(Services::localKey(cluster));
    if (session == nullptr)
        return;
    if (session->state() == SessionState::Connected && hasOrders(*session->timeline()))
        return;
    m_setsUpShop = m_isNew || session->state() == SessionState::Connected;
    m_awaitsPast = std::make_unique<QObject>();
    const auto keepIdle = [session] {
        if (session->state() != SessionState::Idle)
            session->disconnectFromCluster();
    };
    keepIdle();
    // Every local cluster that runs is connected again whenever its status changes.
    connect(session, &ClusterSession::stateChanged, m_awaitsPast.get(), keepIdle, Qt::QueuedConnection);
}

/// The load reports its progress, or has ended, so it writes no more of the past.
void Sample::arrive() {
    if (!m_awaitsPast)
        return;
    m_awaitsPast.reset();
    const QString name = m_services.demo.cluster();
    const auto cluster = m_services.local.cluster(name);
    if (!cluster || !cluster->up)
        return;
    // The shop's past is older than its topics and their limits, so they must not appear as recent changes.
    if (m_setsUpShop && m_services.history != nullptr)
        models::inventory::forgetInventory(*m_services.history->database(), Services::localKey(name));
    const bool wasShown = shownCluster() == name;
    emit started(name);
    if (m_isNew && !wasShown && m_rate <= demo::kPastRateMax)
        m_main.go({Services::localKey(name), u"overview"_s, {}, {{u"period"_s, u"6h"_s}}});
}

/// Deleting a cluster or its data takes the load's topics away.
void Sample::followCluster() {
    const auto cluster = m_services.local.cluster(m_services.demo.cluster());
    if (m_services.demo.running() && (!cluster || cluster->clusterId != m_clusterId))
        m_services.demo.stop();
}

bool Sample::isSample(const QString& cluster) const {
    return !cluster.isEmpty() && (cluster == kSampleCluster || cluster == m_services.demo.cluster());
}

bool Sample::isRunningIn(const QString& cluster) const {
    return m_services.demo.running() && m_services.demo.cluster() == cluster;
}

QString Sample::shownCluster() const {
    return Services::localName(m_main.place().cluster);
}

QList<QAction*> Sample::footActions(const QString& key) const {
    const QString cluster = Services::localName(key);
    if (isRunningIn(cluster) && m_hasStories)
        return {m_stories, m_pause};
    return isSample(cluster) ? QList<QAction*>{m_pause} : QList<QAction*>();
}

void Sample::toggle() {
    const QString cluster = shownCluster();
    if (!isRunningIn(cluster)) {
        startIn(cluster);
        return;
    }
    m_services.demo.setPaused(!m_services.demo.isPaused());
    refresh();
}

void Sample::openStory(int index) {
    auto place = sampleStories(m_services.demo.progress().order).at(index).place;
    place.cluster = Services::localKey(m_services.demo.cluster());
    m_main.go(place);
}

void Sample::refresh() {
    const QString cluster = shownCluster();
    const bool isProducing = isRunningIn(cluster) && !m_services.demo.isPaused();
    m_pause->setProperty(ui::groups::kGroupThatStops, isProducing && m_hasStories ? kStuckSampleGroup : QString());
    m_pause->setText(isProducing || !isSample(cluster) ? tr("Pause sample data")
                     : isRunningIn(cluster)            ? tr("Resume sample data")
                                                       : tr("Start sample data"));
    m_pause->setIcon(ui::theme::icon(isProducing ? u"pause"_s : u"play"_s));
    m_pause->setRefusal(isSample(cluster) ? QString() : tr("This cluster is not the sample"));

    const auto stories = sampleStories();
    int done = 0;
    // The load reports nothing before it has filled the stories' topics, and no order before one has been shipped.
    const auto& progress = m_services.demo.progress();
    for (qsizetype i = 0; i < stories.size(); ++i) {
        const bool isDone = m_progress->isDone(static_cast<Story>(i));
        done += isDone ? 1 : 0;
        m_storyActions[i]->setIcon(ui::theme::icon(isDone ? u"check"_s : stories[i].icon));
        m_storyActions[i]->setEnabled(stories[i].place.kind == u"trace"
                                          ? !progress.order.isEmpty()
                                          : progress.acknowledged + progress.elapsedMs > 0);
    }
    m_stories->setData(tr("%1 of %2").arg(done).arg(stories.size()));
}

} // namespace app::desktop
