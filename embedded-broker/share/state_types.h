#pragma once
// What is stored about a share partition: one share group's progress in one partition of a topic.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/protocol/kafka_error.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace broker::share {

inline constexpr std::string_view kStateTopic = "__share_group_state";

struct StateKey {
    std::string groupId;
    Uuid topicId;
    PartitionIndex partition = 0;
    auto operator<=>(const StateKey&) const = default;
};

/// The offsets from `firstOffset` to `lastOffset`, both included, which are all in one state.
struct StateBatch {
    Offset firstOffset = 0;
    Offset lastOffset = 0;
    std::int8_t deliveryState = 0; ///< Kafka's numbers: 0 available, 2 acknowledged, 3 archiving, 4 archived
    std::int16_t deliveryCount = 0;
    bool operator==(const StateBatch&) const = default;
};

/// A call with this revision replaces or deletes whatever state there is, as Apache Kafka's calls do.
inline constexpr std::int64_t kAnyRevision = -1;

struct StoredState {
    /// Rises when the state is initialized again, for example by a reset of the group's offsets.
    std::int32_t stateEpoch = 0;
    LeaderEpoch leaderEpoch = 0;
    /// -1 until the partition's leader has applied share.auto.offset.reset. In a write, -1 keeps the stored value.
    Offset startOffset = kNoOffset;
    /// How many records at or after the start offset need no further delivery; -1 if that is not known.
    std::int32_t deliveryCompleteCount = -1;
    /// Sorted and disjoint when read. A write holds only what changed.
    std::vector<StateBatch> batches = {};
    /// A summary reports this number, which changes with every record of the share partition. An initialization or a
    /// deletion that names it takes effect only if the state is still the same. It is not stored.
    std::int64_t revision = kAnyRevision;
    bool operator==(const StoredState&) const = default;
};

struct StateResult {
    protocol::KafkaError error = protocol::KafkaError::None;
    std::string message = {};
    StoredState state = {}; ///< filled by reads and summaries that succeed
    [[nodiscard]] bool ok() const { return error == protocol::KafkaError::None; }
};

} // namespace broker::share
