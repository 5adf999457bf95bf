#pragma once
// Nodes whose disks are gone. Only a node's first start formats its directory; from then on an empty one is a disk that
// is missing, and a node that began anew on it by itself would vote for less than was committed.

#include "embedded-broker/cluster/cluster_file.h"

namespace broker::cluster {

/// What is wrong with the disk of a node that has run before, and what to do: a sentence, empty when it is there.
/// Apache Kafka looks for itself.
std::string lostDisk(const ClusterFile& file, const NodePlan& node, const ClusterPaths& paths);

/// It has run before, as its disk says, or else its log: for files of clusters that do not say it themselves.
bool hasRun(const ClusterPaths& paths, NodeId node);

/// Whether the node may begin anew on an empty disk: it has lost its own, and a majority of the controllers have theirs
/// and can fill it again.
Result<void> mayReplaceDisk(const ClusterFile& file, NodeId node, const ClusterPaths& paths);

/// The node after `changed` has been written down: it has served, or its disk is replaced.
Result<void> savePlan(ClusterFile& file, const NodePlan& changed, const ClusterPaths& paths);

/// Whether a setting puts the data outside the cluster's directory.
bool livesElsewhere(const ClusterFile& file);

} // namespace broker::cluster
