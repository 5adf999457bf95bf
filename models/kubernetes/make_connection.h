#pragma once
// Turns a cluster that was found into a connection, with its route, CA, login and services.

#include "models/connections/connection_profile.h"
#include "models/kubernetes/discovery.h"

namespace models::kubernetes {

struct ConnectionChoice {
    QString listener = {}; ///< Its name. Empty means preferredListener(), or the first that suits `user`.
    /// The name of one of the cluster's users. If it is empty, no login is read, and a warning says so where one is
    /// needed.
    QString user = {};
    /// Without a list, the suggested services are used. Of each kind but Connect, only the first counts.
    std::optional<QList<ClusterService>> services = {};
};

struct MadeConnection {
    /// It is named after the cluster, and has no ID yet. Its secrets are in memory, and `secretNames` lists them.
    connections::ConnectionProfile profile = {};
    QStringList warnings = {}; ///< Translated sentences about what the user still has to add or should know.
};

/// Blocks while it reads the user's secret, and the CA's if the listener has no certificates. It saves nothing.
Result<MadeConnection> makeConnection(const FoundCluster& cluster, const ConnectionChoice& choice,
                                      const KubectlLimits& limits = {});

} // namespace models::kubernetes
