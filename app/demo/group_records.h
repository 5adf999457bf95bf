#pragma once
// The records that a coordinator writes to __consumer_offsets for a classic consumer group. Pure.

#include "app/demo/traffic.h"
#include "embedded-broker/base/buffer.h"
#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/uuid.h"

namespace app::demo {

inline constexpr const char* kOffsetsTopic = "__consumer_offsets";
inline constexpr const char* kProtocolType = "consumer";
inline constexpr const char* kAssignor = "range";
/// The generation in which the live members meet, in the past and in the coordinator's first record. That record is
/// thus no rebalance. The two generations before it are those of former members and of an empty group.
inline constexpr std::int32_t kLiveGeneration = 3;

struct RecordedMember {
    std::string id;
    std::string clientId;
    std::string host;
    std::vector<broker::TopicPartition> partitions = {}; ///< Sorted.
};

struct RecordedCommit {
    broker::TopicPartition partition;
    broker::Uuid topicId;
    std::int32_t leaderEpoch = -1;
    std::int64_t offset = 0;
};

struct GroupRecord {
    broker::Slice key;
    broker::Slice value;
};

GroupRecord commitRecord(const ShopGroup& group, const RecordedCommit& commit, std::int64_t timeMs);
/// The record with which a rebalance ends. There may be no members.
GroupRecord membersRecord(const ShopGroup& group, const std::vector<RecordedMember>& members, std::int32_t generation,
                          std::int64_t timeMs);
/// What a member sends when it joins.
broker::Slice subscriptionOf(const ShopGroup& group);

} // namespace app::demo
