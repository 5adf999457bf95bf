// Connects the sessions of local clusters while these are running.

#include "models/workbench/services.h"

#include "models/base/task.h"
#include "models/connections/service_urls.h"

namespace models::workbench {

namespace {

/// A client that asks a registry too early remembers for a while that it does not answer, so a registry is left out of
/// the settings until it has started.
bool isRegistryStarting(const localcluster::LocalCluster& cluster) {
    return cluster.registry && cluster.registry->state != localcluster::NodeState::Running &&
           cluster.registry->state != localcluster::NodeState::Crashed;
}

Result<client::ClientConfig> configWithRegistry(const localcluster::LocalCluster& cluster) {
    auto config = TRY(localConfig(cluster));
    setRegistry(config, isRegistryStarting(cluster) ? QList<std::pair<QString, QString>>()
                                                    : localcluster::registrySettings(cluster));
    return config;
}

/// Some brokers run, and the others are not about to.
bool runsDegraded(const localcluster::LocalCluster& cluster) {
    const auto has = [&cluster](localcluster::NodeState state) {
        return std::ranges::any_of(cluster.nodes, [state](const auto& node) { return node.state == state; });
    };
    return has(localcluster::NodeState::Running) && !has(localcluster::NodeState::Starting);
}

} // namespace

void Services::connectLocal(const localcluster::LocalCluster& cluster) {
    if (!cluster.up || cluster.bootstrapServers.isEmpty())
        return;
    const QString key = localKey(cluster.name);
    const auto connectWith = [this, key](const Result<client::ClientConfig>& config) {
        m_fetching.remove(key);
        auto* waiting = m_sessions.value(key);
        if (waiting == nullptr || waiting->state() != session::SessionState::Idle)
            return;
        if (!config) {
            waiting->refuse(config.error());
            return;
        }
        auto settings = *config;
        connections::setServiceUrls(settings, connections::serviceUrlsOf(waiting->config().client));
        waiting->setClientConfig(settings);
        waiting->connectToCluster();
        if (const auto present = local.cluster(localName(key)))
            followRegistry(*present);
    };
    if (!cluster.secure) {
        connectWith(configWithRegistry(cluster));
        return;
    }
    m_fetching.insert(key);
    task::run(this, [cluster] { return configWithRegistry(cluster); }, connectWith);
}

/// The registry can be started or removed while the session is connected.
void Services::followRegistry(const localcluster::LocalCluster& cluster) {
    const QString key = localKey(cluster.name);
    const auto* known = m_sessions.value(key);
    if (known == nullptr || known->state() == session::SessionState::Idle || isRegistryStarting(cluster) ||
        known->config().client.properties.value(kRegistryUrl) == (cluster.registry ? cluster.registry->url : QString()))
        return;
    task::run(
        this, [cluster] { return localcluster::registrySettings(cluster); },
        [this, key](const QList<std::pair<QString, QString>>& settings) {
            auto* now = m_sessions.value(key);
            if (now == nullptr)
                return;
            auto config = now->config().client;
            setRegistry(config, settings);
            now->setClientConfig(config);
            if (const auto present = local.cluster(localName(key))) // It may have changed once more.
                followRegistry(*present);
            emit clustersChanged();
        });
}

void Services::followLocal() {
    for (const auto& cluster : local.clusters()) {
        const QString key = localKey(cluster.name);
        followRegistry(cluster);
        if (cluster.up && (cluster.serving() || runsDegraded(cluster)))
            connectTo(key);
        else if (!cluster.up && m_sessions.contains(key) && m_sessions[key]->state() != session::SessionState::Idle)
            m_sessions[key]->disconnectFromCluster();
    }
    // A cluster that a command deleted may never have been seen stopped, and a new one with its name has other ports.
    const auto sessions = m_sessions;
    for (auto it = sessions.cbegin(); it != sessions.cend(); ++it)
        if (const QString name = localName(it.key());
            !name.isEmpty() && !local.cluster(name) && it.value()->state() != session::SessionState::Idle)
            it.value()->disconnectFromCluster();
    emit clustersChanged();
}

void Services::addLocalEvent(const localcluster::LocalClusterEvent& event) {
    // What the supervisor saw is exact, and it is known before any metadata shows it.
    auto* session = m_sessions.value(localKey(event.cluster));
    if (!session || event.node < 0)
        return;
    session::Event shown;
    shown.wallMs = event.at.toMSecsSinceEpoch();
    shown.broker = event.node;
    switch (event.kind) {
    case localcluster::LocalClusterEvent::NodeDied:
        shown.kind = event.expected ? session::EventKind::BrokerKilled : session::EventKind::BrokerDied;
        shown.severity = 2;
        shown.title = event.expected ? tr("broker %1 killed").arg(event.node) : tr("broker %1 died").arg(event.node);
        shown.detail = event.reason;
        break;
    case localcluster::LocalClusterEvent::NodePaused:
        shown.kind = session::EventKind::BrokerPaused;
        shown.severity = 1;
        shown.title = tr("broker %1 paused").arg(event.node);
        shown.detail = tr("its process is frozen, its connections stay open");
        break;
    case localcluster::LocalClusterEvent::NodeStarting:
        shown.kind = session::EventKind::BrokerStarted;
        shown.title = tr("broker %1 started").arg(event.node);
        break;
    case localcluster::LocalClusterEvent::NodeNotice:
        shown.severity = 2;
        shown.title = tr("disk of broker %1").arg(event.node);
        shown.detail = event.reason;
        break;
    default:
        return;
    }
    session->events()->add(shown); // The session marks it on its charts.
}

} // namespace models::workbench
