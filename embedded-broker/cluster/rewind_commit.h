#pragma once
// How a rewind replaces the data of all nodes at once. It is prepared beside the snapshots, and happens at the moment
// when that directory is renamed to rewind/. From then on no broker starts until the rest is done, which is a few
// renames that can be repeated after a crash. No broker may run during either call.
//
//   rewind/cluster.json    the snapshot's, for its clock
//          node-N/data...  what the nodes get
//          old/            takes what they had, and becomes the snapshot "before-rewind" if it has a snapshot.json

#include "embedded-broker/cluster/cluster_file.h"

namespace broker::cluster {

/// `work` is the name of a SnapshotWork in which the rewind was staged. After an error nothing has changed.
Result<void> commitRewind(const ClusterPaths& paths, const std::string& work);
/// Completes a committed rewind, in `file` too. Does nothing if there is none.
Result<void> finishRewind(const ClusterPaths& paths, ClusterFile& file);

} // namespace broker::cluster
