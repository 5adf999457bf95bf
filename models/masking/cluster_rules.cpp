#include "models/masking/cluster_rules.h"

#include "models/client/route_settings.h"
#include "models/localcluster/local_cluster.h"

#include <QRegularExpression>

namespace models::masking {

QStringList keysOfCluster(const QStringList& keys, const QList<connections::ConnectionProfile>& saved,
                          const connections::ClusterIdentity& cluster) {
    static const QRegularExpression connectionId(QStringLiteral("^c-[a-z]{8}$"));
    QStringList found;
    QList<connections::ConnectionProfile> candidates;
    for (const auto& key : keys) {
        connections::ConnectionProfile profile;
        if (const auto known = std::ranges::find(saved, key, &connections::ConnectionProfile::id);
            known != saved.end()) {
            profile = *known;
        } else if (const QLatin1String prefix("local:"); key.startsWith(prefix)) {
            const auto local = localcluster::findCluster(key.sliced(prefix.size()));
            if (!local)
                continue;
            profile.clusterId = local->clusterId;
            profile.config.bootstrapServers = local->up ? local->bootstrapServers : QString();
        } else if (key.contains(connectionId)) { // Its rules wait for an undo of its removal.
            continue;
        } else {
            profile.config = connections::addressOfKey(key);
        }
        profile.id = key;
        profile.readOnly = true; // locksOn() considers only such connections.
        const auto isShared = [&cluster](const QString& server) {
            return cluster.servers.contains(server, Qt::CaseInsensitive);
        };
        // If both IDs are known, no search waits for the names of an unrelated cluster to be looked up.
        if (profile.clusterId.isEmpty() || cluster.id.isEmpty())
            candidates.append(profile);
        else if (profile.clusterId == cluster.id ||
                 (profile.config.properties.value(client::kRouteSetting) == cluster.route &&
                  std::ranges::any_of(profile.config.servers(), isShared)))
            found.append(key);
    }
    for (const auto& profile : connections::locksOn(candidates, cluster))
        found.append(profile.id);
    return found;
}

} // namespace models::masking
