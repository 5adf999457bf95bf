#pragma once
// Asks another replica, leader or follower, which batch it has at an offset. Two logs that have a batch of the same
// leader epoch at an offset agree up to there.

#include "embedded-broker/base/uuid.h"
#include "embedded-broker/replication/links.h"

#include <optional>

namespace broker::replication {

struct PeekedBatch {
    Offset baseOffset = kNoOffset; ///< Above the offset that was asked for, if compaction has left a gap there.
    LeaderEpoch epoch = kNoEpoch;
    std::uint32_t checksum = 0;
    Offset highWatermark = kNoOffset; ///< As far as that replica knows.
    Payload records = {};
};

/// `done` gets nothing if the replica cannot say now.
void peekBatch(PeerLink& link, NodeId replica, const Uuid& topicId, PartitionIndex partition, Offset offset,
               std::function<void(std::optional<PeekedBatch>)> done);

} // namespace broker::replication
