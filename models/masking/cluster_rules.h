#pragma once
// Masking rules are saved under a cluster key, but protect the cluster however it is reached, as its lock does.

#include "models/connections/cluster_lock.h"

namespace models::masking {

/// Returns those of `keys` that lead to the cluster. A key is a connection's ID, "local:NAME" or a list of servers. It
/// may look up host names, and blocks.
QStringList keysOfCluster(const QStringList& keys, const QList<connections::ConnectionProfile>& saved,
                          const connections::ClusterIdentity& cluster);

} // namespace models::masking
