#pragma once
// Connects the decision to write a metadata snapshot with the quorum's log. The image is encoded in the pool.

#include "embedded-broker/metadata/snapshot_generator.h"
#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/raft/raft_driver.h"

#include <memory>

namespace broker::node {

/// `scheduler`, `pool` and `raft` outlive the result.
std::unique_ptr<metadata::SnapshotGenerator> makeSnapshotGenerator(const BrokerConfig& config, Scheduler& scheduler,
                                                                   DiskPool& pool, raft::RaftDriver& raft);

} // namespace broker::node
