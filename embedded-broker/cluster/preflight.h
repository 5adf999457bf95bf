#pragma once
// What must be known before a cluster is started: its ports, its listeners, whether its settings can be, and whether it
// is still the one that exists.

#include "embedded-broker/cluster/cluster.h"
#include "embedded-broker/cluster/cluster_file.h"

namespace broker::cluster {

/// Checks a new cluster and chooses its ports. It writes nothing. The caller holds the lock of all clusters until it
/// has saved the result.
Result<ClusterFile> planNewCluster(const ClusterSpec& spec, const ClusterPaths& paths);
/// Of a cluster that exists: is this still it? Settings may be given anew while it is down.
Result<void> reconcile(const ClusterSpec& spec, const ClusterPaths& paths, ClusterFile file, bool running);

} // namespace broker::cluster
