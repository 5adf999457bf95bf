#pragma once
// The Cluster that Workbench::open() returns, with its back ends and its lock.

#include "models/workbench/user_profile.h"

namespace models::workbench {

/// What the user's address turned out to be.
struct ResolvedCluster {
    operations::ClusterInfo info; ///< Its key is empty if there is no cluster.
    QStringList warnings = {};
    QString connection = {};     ///< The ID of the saved connection that the user named.
    QString localClusterId = {}; ///< Kafka's ID of the local cluster that the user named, from its files.
    /// Set if only services are used: the Connect cluster whose locks count as well. An empty name means the only one.
    std::optional<QString> connect = {};
};

std::shared_ptr<Cluster> openCluster(ResolvedCluster resolved, std::shared_ptr<UserProfile> profile);

} // namespace models::workbench
