#pragma once
// The snapshot "before-reset". Like "before-rewind", it consists of the brokers' directories themselves, so keeping it
// copies no log.

#include "embedded-broker/cluster/cluster_file.h"

namespace broker::cluster {

bool fitsResetSnapshot(const ClusterPaths& paths, const ClusterFile& file);

/// Removes the snapshot of an earlier reset, which would pass for that of this one. With `keeps`, it then moves the log
/// directories into a new one, if they fit, and returns whether it did. The cluster must be stopped, and
/// the caller must have the lock of its snapshots.
Result<bool> replaceResetSnapshot(const ClusterPaths& paths, const ClusterFile& file, bool keeps);

} // namespace broker::cluster
