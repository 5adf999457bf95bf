#include "models/workbench/server_locks.h"

#include "models/changes/batch_change.h"
#include "models/client/route_settings.h"
#include "models/client/service_settings.h"
#include "models/connect/connect_client.h"
#include "models/connections/cluster_lock.h"
#include "models/workbench/text.h"

#include <QRegularExpression>
#include <QUrl>
#include <future>

namespace models::workbench {
namespace {

QString hostAndPort(const QUrl& url) {
    return QStringLiteral("%1:%2").arg(url.host(), QString::number(url.port(url.scheme() == u"https" ? 443 : 80)));
}

/// All contexts of a registry are one server, because a subject's name can reach any of them.
QString pathOf(const QString& url) {
    static const QRegularExpression rest(QStringLiteral("(/contexts(/.*)?|/+)$"));
    return QUrl(url).adjusted(QUrl::NormalizePathSegments).path().remove(rest);
}

/// A gateway, such as Confluent Cloud's, serves many clusters under one host and tells them apart by the path.
QStringList addressesUnder(const QStringList& urls, const QString& path) {
    QStringList addresses;
    for (const auto& text : urls)
        if (pathOf(text) == path)
            addresses.append(hostAndPort(QUrl(text)));
    return addresses;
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

Profiles locksOnServer(const Profiles& saved, const client::Server& server, const QString& route) {
    const QString& kafkaClusterId = server.kafkaClusterId;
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
    for (qsizetype i = 0; i < candidates.size(); ++i)
        candidates[i].clusterId = ids[i].get();
    Profiles locks;
    for (const auto& url : server.urls) {
        auto byServer = candidates; // Servers take the place of brokers, so that locksOn() compares their addresses.
        for (auto& profile : byServer) {
            QStringList urls = client::Server::named(profile.config, client::kKsql.prefix).urls +
                               client::Server::named(profile.config, client::kSchemaRegistry.prefix).urls;
            for (const auto& each : connect::connectClustersOf(profile.config))
                urls += each.urls;
            profile.config.bootstrapServers = addressesUnder(urls, pathOf(url)).join(u',');
        }
        for (const auto& lock : connections::locksOn(byServer, {kafkaClusterId, {hostAndPort(QUrl(url))}, route}))
            if (std::ranges::count(locks, lock.id, &connections::ConnectionProfile::id) == 0)
                locks.append(lock);
    }
    std::ranges::stable_sort(locks, std::greater(), &connections::ConnectionProfile::access);
    for (auto& lock : locks)
        lock.config = std::ranges::find(saved, lock.id, &connections::ConnectionProfile::id)->config;
    return locks;
}

QList<ForeignLock> foreignLocks(const Profiles& saved, const QList<client::Server>& servers, const QString& route,
                                const std::function<Profiles()>& own) {
    QList<ForeignLock> foreign;
    for (const auto& server : servers) {
        auto locks = locksOnServer(saved, server, route);
        const auto ofCluster = locks.isEmpty() ? Profiles() : own();
        const auto isOwn = [&ofCluster](const connections::ConnectionProfile& lock) {
            return std::ranges::any_of(ofCluster, [&lock](const auto& each) {
                return each.id == lock.id || (!each.clusterId.isEmpty() && each.clusterId == lock.clusterId);
            });
        };
        // A cluster that is locked more strongly is the server's owner, whoever else reads from it.
        locks.removeIf([strongest = locks.value(0).access()](const auto& lock) { return lock.access() < strongest; });
        locks.removeIf(isOwn);
        if (!locks.isEmpty())
            foreign.append({server.urls.value(0), locks});
    }
    return foreign;
}

changes::Protection protectionOf(const QList<ForeignLock>& locks, const Unlocks& unlocks) {
    const auto isLifted = [unlocks](const ForeignLock& lock) {
        return std::ranges::any_of(lock.by, unlocks.ofConnection);
    };
    changes::Protection protection;
    for (const auto& lock : locks) {
        const auto& owner = lock.by.first();
        const QString sentence =
            (owner.production ? Text::tr("The server %1 belongs to %2, which is marked production.")
                              : Text::tr("The server %1 belongs to %2, which is marked read-only."))
                .arg(lock.url, owner.name);
        protection.warnings.append(sentence);
        protection.owners.insert(owner.id, owner.name);
        protection.production = protection.production || owner.production;
        if (!protection.refusal && !isLifted(lock))
            protection.refusal = Error{ErrorCode::ReadOnly, {}, sentence + u' ' + unlocks.advice(owner.name), 0, true};
    }
    protection.isUnlocked = [locks, isLifted, ofCluster = unlocks.ofCluster] {
        return ofCluster() && std::ranges::all_of(locks, isLifted);
    };
    return protection;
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
