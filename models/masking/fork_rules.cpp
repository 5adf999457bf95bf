#include "models/masking/fork_rules.h"

#include "models/connections/stored_connections.h"
#include "models/localcluster/fork_origins.h"
#include "models/localcluster/local_cluster.h"
#include "models/masking/cluster_rules.h"
#include "models/store/database.h"

namespace models::masking {
namespace {

using namespace Qt::StringLiterals;

/// The keys under which the rules of the fork's ancestors are saved.
Result<QStringList> keysOfOrigins(store::Database& database, const localcluster::NewFork& fork,
                                  const QList<SavedRule>& saved) {
    QStringList keys;
    for (const auto& each : saved)
        keys.append(each.clusterKey);
    keys.removeDuplicates();
    const auto profiles = TRY(connections::storedProfiles(database));
    QStringList found;
    for (const auto& origin : fork.origins) {
        found.append(u"local:"_s + origin.name);
        connections::ClusterIdentity identity{origin.clusterId, {}};
        if (const auto cluster = localcluster::findCluster(origin.name))
            identity.servers = cluster->bootstrapServers.split(u',', Qt::SkipEmptyParts);
        found += keysOfCluster(keys, profiles, identity);
    }
    return found;
}

Result<void> copyRules(store::Connection& connection, const QString& forkKey, const QList<SavedRule>& rules) {
    // An earlier cluster of the same name must not open a field that the original masks.
    TRY(connection.execute("DELETE FROM mask_rule WHERE cluster_key=? AND method=?", {forkKey, toId(Method::Show)}));
    for (const auto& [key, rule] : rules)
        TRY(connection.execute("INSERT OR REPLACE INTO mask_rule VALUES (?,?,?,?)",
                               {forkKey, rule.topic, rule.field, toId(rule.method)}));
    TRY(connection.execute("INSERT OR REPLACE INTO mask_key SELECT ?, secret FROM mask_key WHERE cluster_key=?",
                           {forkKey, rules.first().clusterKey}));
    return {};
}

} // namespace

Result<void> passRulesToForks(store::Database& database, const std::function<Result<QList<SavedRule>>()>& readRules) {
    for (const auto& fork : TRY(localcluster::newForks())) {
        auto rules = TRY(readRules());
        const auto keys = rules.isEmpty() ? QStringList() : TRY(keysOfOrigins(database, fork, rules));
        rules.removeIf([&keys](const SavedRule& each) { return !keys.contains(each.clusterKey); });
        const auto copy = [&](store::Connection& connection) -> Result<bool> {
            TRY(connection.transaction(
                [&](store::Connection& inner) { return copyRules(inner, u"local:"_s + fork.name, rules); }));
            return true;
        };
        if (!rules.isEmpty())
            TRY(database.run<bool>(copy).result());
        localcluster::forgetOrigins(fork.name);
    }
    return {};
}

} // namespace models::masking
