#include "models/masking/fork_rules.h"

#include "models/localcluster/fork_origins.h"
#include "models/localcluster/local_cluster.h"
#include "models/masking/cluster_rules.h"
#include "models/store/database.h"

namespace models::masking {
namespace {

using namespace Qt::StringLiterals;

/// The rules of the fork's ancestors. One of them may have been reset or deleted since, so they are found by the IDs
/// that they had.
Result<QList<SavedRule>> rulesOfOrigins(store::Database& database, const localcluster::NewFork& fork) {
    QStringList owners;
    for (const auto& origin : fork.origins) {
        Reached reached{u"local:"_s + origin.name, {origin.clusterId, {}}, true};
        if (const auto cluster = localcluster::findCluster(origin.name))
            reached.identity.servers = cluster->bootstrapServers.split(u',', Qt::SkipEmptyParts);
        owners.append(TRY(findOwners(database, reached)).own);
    }
    auto rules = TRY(readRules(database));
    rules.removeIf([&owners](const SavedRule& each) { return !owners.contains(each.owner); });
    return rules;
}

Result<void> copyRules(store::Connection& connection, const QString& forkKey, const QList<SavedRule>& rules) {
    // An earlier cluster of the same name must not open a field that the original masks.
    TRY(connection.execute("DELETE FROM mask_rule WHERE cluster_key=? AND method=?", {forkKey, toId(Method::Show)}));
    TRY(connection.execute("DELETE FROM mask_cluster WHERE cluster_key=?", {forkKey}));
    for (const auto& [owner, rule] : rules)
        TRY(connection.execute("INSERT OR REPLACE INTO mask_rule VALUES (?,?,?,?)",
                               {forkKey, rule.topic, rule.field, toId(rule.method)}));
    const QList<QVariant> both{forkKey, rules.first().owner};
    TRY(connection.execute("INSERT OR REPLACE INTO mask_key SELECT ?, secret FROM mask_key WHERE cluster_key=?", both));
    return connection.execute("INSERT OR IGNORE INTO mask_repeat SELECT ?, topic, field FROM mask_repeat "
                              "WHERE cluster_key=?",
                              both);
}

} // namespace

Result<void> passRulesToForks(store::Database& database) {
    for (const auto& fork : TRY(localcluster::newForks())) {
        const auto rules = TRY(rulesOfOrigins(database, fork));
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
