#pragma once
// A fork has its original's data, so it must get the original's masking rules. The engine cannot read those rules. It
// leaves a note in the fork's directory instead, and the workbench copies the rules and removes the note before it
// reads any rule.

#include "embedded-broker/cluster/home.h"

namespace broker::cluster {

/// Each line of the note has the name and the cluster ID of one ancestor, separated by a space. The oldest comes first.
inline std::string forkOriginsFile(const ClusterPaths& fork) {
    return fork.directory + "/forked-from";
}
inline constexpr std::size_t kForkOriginsBytesMax = 1 << 20;

} // namespace broker::cluster
