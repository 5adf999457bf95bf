#pragma once
// Moves a stopped cluster to other ports. Only cluster.json changes: the nodes get their properties from it at each
// start, register their listeners again, and a rewind writes the present addresses into what it restores.

#include "embedded-broker/cluster/cluster_file.h"

#include <functional>

namespace broker::cluster {

/// As ClusterSpec::firstPort: any ports that are free. A cluster that exists gives up only those that are taken.
inline constexpr std::uint16_t kAnyPort = 0;

/// Returns the first port of a block that is free at `address`, and that no cluster has claimed.
using ChooseBlock = std::function<Result<std::uint16_t>(const std::string& address)>;

/// Returns `file` with its first broker at `firstPort`, and with free ports for listeners whose own are taken. It
/// writes nothing. Busy: a port is still taken. Unsupported: settings or a dynamic quorum fix the ports.
Result<ClusterFile> withOtherPorts(const ClusterFile& file, const ClusterPaths& paths, std::uint16_t firstPort,
                                   const ChooseBlock& chooseBlock);

/// Whether the controllers' addresses are stored in the metadata log below `paths`.
bool hasDynamicQuorum(const ClusterFile& file, const ClusterPaths& paths);

} // namespace broker::cluster
