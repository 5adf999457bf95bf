#include "app/desktop/rewind_watch.h"

#include "models/base/task.h"
#include "models/lab/lab_access.h"
#include "models/lab/lab_values.h"

#include <QCoreApplication>
#include <QTimer>

namespace app::desktop {

using namespace Qt::StringLiterals;

namespace {

constexpr int kTimelineEveryMs = 500;
/// A rewind is recorded once its brokers serve again, which is a little after the last of them is ready.
constexpr int kTimelineLookMs = 20'000;

models::lab::TimelineEntry lastRewind(const QString& cluster) {
    const auto answer = models::lab::callLab(cluster, u"timeline"_s, {{u"limit"_s, 1000}}).value_or(QJsonObject());
    models::lab::TimelineEntry last;
    for (const auto& entry : models::lab::listFromJson<models::lab::TimelineEntry>(answer[u"entries"]))
        if (entry.rewound)
            last = entry;
    return last;
}

} // namespace

RewindWatch::RewindWatch(models::workbench::Services& services, ui::shell::MainWindow& main, QObject* parent)
    : QObject(parent)
    , m_services(services)
    , m_main(main)
    , m_timer(new QTimer(this))
    , m_startMs(QDateTime::currentMSecsSinceEpoch()) {
    using models::localcluster::LocalClusterEvent;
    using models::localcluster::LocalClusterService;
    m_timer->setInterval(kTimelineEveryMs);
    connect(m_timer, &QTimer::timeout, this, &RewindWatch::readTimelines);
    connect(&services.local, &LocalClusterService::eventHappened, this, [this](const LocalClusterEvent& event) {
        if (event.kind != LocalClusterEvent::NodeReady)
            return;
        m_watched[event.cluster].lookEnds.setRemainingTime(kTimelineLookMs);
        m_timer->start();
    });
    connect(&services.local, &LocalClusterService::clustersChanged, this, &RewindWatch::followIds);
    followIds();
}

void RewindWatch::followIds() {
    for (const auto& cluster : m_services.local.clusters()) {
        if (cluster.clusterId.isEmpty())
            continue;
        const QString before = std::exchange(m_watched[cluster.name].clusterId, cluster.clusterId);
        if (!before.isEmpty() && before != cluster.clusterId)
            QTimer::singleShot(0, this, [this, name = cluster.name] { reload(name); });
    }
}

void RewindWatch::readTimelines() {
    bool isLooking = false;
    for (const auto& [name, watched] : m_watched.asKeyValueRange()) {
        if (watched.lookEnds.hasExpired())
            continue;
        isLooking = true;
        if (std::exchange(watched.asking, true))
            continue;
        const auto take = [this, name = name](const models::lab::TimelineEntry& rewind) {
            Watched& now = m_watched[name];
            now.asking = false;
            if (rewind.atMs <= std::max(now.rewoundMs, m_startMs))
                return;
            now.rewoundMs = rewind.atMs;
            reload(name);
            m_main.notify({tr("%1: %2").arg(name, rewind.text), ui::theme::Tone::Good});
        };
        models::task::run(this, [name = name] { return lastRewind(name); }, take, models::task::Lane::Blocking);
    }
    if (!isLooking)
        m_timer->stop();
}

void RewindWatch::reload(const QString& name) {
    const QString key = models::workbench::Services::localKey(name);
    auto* session = m_services.session(key);
    if (session == nullptr)
        return;
    // Pages share a cache of schemas for as long as one of them lives, so the old ones go before the new ones come.
    for (auto* tab : m_main.tabs())
        if (tab->cluster() == key)
            tab->releasePages();
    for (auto* page : m_main.findChildren<ui::shell::Page*>())
        QCoreApplication::sendPostedEvents(page, QEvent::DeferredDelete);
    if (session->state() != models::session::SessionState::Idle) {
        session->disconnectFromCluster();
        m_services.connectTo(key);
    }
    m_main.reloadPages(key);
}

} // namespace app::desktop
