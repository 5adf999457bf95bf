#include "models/workbench/connect_locks.h"

#include "models/changes/batch_change.h"
#include "models/client/route_settings.h"
#include "models/connect/connect_lock.h"
#include "models/connections/cluster_lock.h"
#include "models/workbench/text.h"

#include <QUrl>
#include <future>

namespace models::workbench {
namespace {

QString hostAndPort(const QUrl& url) {
    return QStringLiteral("%1:%2").arg(url.host(), QString::number(url.port(url.scheme() == u"https" ? 443 : 80)));
}

/// A gateway, such as Confluent Cloud's, serves many clusters under one host and tells them apart by the path.
QStringList workersUnder(const QStringList& urls, const QString& path) {
    QStringList workers;
    for (const auto& text : urls)
        if (const QUrl url(text); url.path() == path)
            workers.append(hostAndPort(url));
    return workers;
}

/// A connection that was never opened has no ID yet. Its cluster is asked if that takes neither a secret nor a tunnel.
QString askedClusterId(const client::ClientConfig& config) {
    const bool needsLogin =
        config.properties.value(QStringLiteral("security.protocol")).contains(u"sasl", Qt::CaseInsensitive);
    if (needsLogin || !config.properties.value(client::kRouteSetting).isEmpty())
        return {};
    return connect::ConnectClusters(config).kafkaClusterId();
}

} // namespace

connect::ConnectCluster ksqlServersOf(const client::ClientConfig& config) {
    connect::ConnectCluster servers{QStringLiteral("ksqlDB")};
    for (const auto& url : config.properties.value(QStringLiteral("ksql.url")).split(u','))
        if (!url.trimmed().isEmpty())
            servers.urls.append(connect::plainUrl(url));
    return servers;
}

QList<connections::ConnectionProfile> locksOnConnect(const QList<connections::ConnectionProfile>& saved,
                                                     const connect::ConnectCluster& cluster, const QString& route,
                                                     const QString& kafkaClusterId) {
    const QString path = QUrl(cluster.urls.value(0)).path();
    auto candidates = saved;
    candidates.removeIf([](const connections::ConnectionProfile& profile) { return !profile.opensReadOnly(); });
    std::vector<std::future<QString>> ids;
    ids.reserve(candidates.size());
    for (const auto& profile : std::as_const(candidates)) {
        const bool asks = profile.clusterId.isEmpty() && !kafkaClusterId.isEmpty();
        ids.push_back(std::async(asks ? std::launch::async : std::launch::deferred, [profile, asks] {
            return asks ? askedClusterId(profile.config) : profile.clusterId;
        }));
    }
    // Workers take the place of brokers, so that locksOn() compares their addresses.
    for (qsizetype i = 0; i < candidates.size(); ++i) {
        auto& profile = candidates[i];
        QStringList workers = workersUnder(ksqlServersOf(profile.config).urls, path);
        for (const auto& each : connect::connectClustersOf(profile.config))
            workers += workersUnder(each.urls, path);
        profile.config.bootstrapServers = workers.join(u',');
        profile.clusterId = ids[i].get();
    }
    auto locks = connections::locksOn(candidates, {kafkaClusterId, workersUnder(cluster.urls, path), route});
    for (auto& lock : locks)
        lock.config = std::ranges::find(saved, lock.id, &connections::ConnectionProfile::id)->config;
    return locks;
}

void provideConnectGuard(operations::Backends& backends, const Profile& profile, const QString& key) {
    const auto check = [getDatabase = profile.database,
                        key](const connect::ConnectGuard::Target& target) -> Result<void> {
        const auto database = TRY(getDatabase());
        const auto saved = TRY(connections::storedProfiles(*database));
        auto locks = locksOnConnect(saved, target.cluster, target.route, target.workersKafkaId);
        // The session's own lock covers its connection, and the others that lead to the same Kafka cluster.
        const auto own = std::ranges::find(locks, key, &connections::ConnectionProfile::id);
        const auto covered = own == locks.end() ? connections::Access::Writable : own->access();
        locks.removeIf([&](const connections::ConnectionProfile& lock) {
            return lock.access() <= covered ||
                   (!lock.clusterId.isEmpty() && lock.clusterId == target.connectionsKafkaId);
        });
        if (locks.isEmpty())
            return {};
        return fail(ErrorCode::Refused, {},
                    Text::tr("This server belongs to %1, which is locked. Open that connection and unlock it "
                             "to make the change there.")
                        .arg(locks.first().name));
    };
    backends.provide<connect::ConnectGuard>([check]() -> Result<std::shared_ptr<connect::ConnectGuard>> {
        return std::make_shared<connect::ConnectGuard>(connect::ConnectGuard{check});
    });
}

QString connectClusterOf(const operations::Change& change) {
    if (!change)
        return {};
    for (const auto& part : changes::partsOf(change))
        if (part->type().needs.service)
            return part->toJson().value(u"connect").toString();
    return {};
}

} // namespace models::workbench
