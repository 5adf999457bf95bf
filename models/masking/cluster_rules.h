#pragma once
// Which saved rules belong to a cluster. They are saved under Kafka's ID of the cluster, so they apply however it is
// reached. While that ID is unknown, they wait under the cluster key: a connection's ID, "local:NAME" or a list of
// servers. The calls block, and may look up host names.

#include "models/connections/cluster_lock.h"

namespace models::masking {

/// How a caller has reached a cluster.
struct Reached {
    QString key;
    connections::ClusterIdentity identity = {};
    /// Whether the cluster has just told its ID. Otherwise an ID that is remembered for `key` takes precedence.
    bool isConfirmed = false;
    /// Whether rules are about to be changed through `key`. If it later leads to a cluster that has never had rules, as
    /// after a reset or an edit of the connection, that cluster gets a copy of them.
    bool changesRules = false;
};

/// The values of the column cluster_key that hold a cluster's rules.
struct RuleOwners {
    QString own; ///< New rules are saved here.
    /// Only while the ID is unknown: the owners that the same key or the same addresses have led to.
    QStringList others = {};

    [[nodiscard]] bool contains(const QString& owner) const { return owner == own || others.contains(owner); }
};

QString ownerOfId(const QString& clusterId);
bool isOwnerOfId(const QString& owner);

/// If the cluster's ID is known, this also moves the rules that have waited for it. `reached.key` may be an
/// ownerOfId().
Result<RuleOwners> findOwners(store::Database& database, Reached reached);

} // namespace models::masking
