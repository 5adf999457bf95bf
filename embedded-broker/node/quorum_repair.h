#pragma once
// What a start does about damage in the quorum's files. A voter that may have lost a record or a vote neither votes nor
// stands until it has caught up, as after a replaced disk. With fewer than three voters the others cannot elect a
// leader without it, so it goes on with what it has.

#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/raft/election_store.h"
#include "embedded-broker/storage/log.h"

namespace broker::node {

struct QuorumFiles {
    Disk& disk;
    storage::Log& log;
    raft::FileElectionStore& electionStore;
    bool logDamaged = false; ///< it has lost its end
    std::size_t voters = 0;
};

/// Blocking; before the quorum starts. Returns whether the log was truncated.
Result<bool> repairQuorumFiles(const BrokerConfig& config, const QuorumFiles& files);

} // namespace broker::node
