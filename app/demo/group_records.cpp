#include "app/demo/group_records.h"

#include "embedded-broker/protocol/messages/consumer_protocol_assignment.h"
#include "embedded-broker/protocol/messages/consumer_protocol_subscription.h"
#include "embedded-broker/protocol/messages/group_metadata_key.h"
#include "embedded-broker/protocol/messages/group_metadata_value.h"
#include "embedded-broker/protocol/messages/offset_commit_key.h"
#include "embedded-broker/protocol/messages/offset_commit_value.h"

namespace app::demo {
namespace {

namespace protocol = broker::protocol;

constexpr std::int16_t kCommitKeyType = 1, kCommitVersion = 4;
constexpr std::int16_t kMembersKeyType = 2, kMembersVersion = 3;
constexpr std::int32_t kSessionTimeoutMs = 6'000, kRebalanceTimeoutMs = 300'000;

/// A key begins with its type, and everything else with its version.
template <class Fields>
broker::Slice encoded(std::int16_t prefix, const Fields& fields, std::int16_t version) {
    protocol::Writer writer;
    writer.int16(prefix);
    fields.encode(writer, version);
    return writer.finishAsSlice();
}

broker::Slice assignmentOf(const RecordedMember& member) {
    protocol::ConsumerProtocolAssignment assignment;
    auto& topics = assignment.assignedPartitions;
    for (const auto& [topic, partition] : member.partitions) {
        if (topics.empty() || topics.back().topic != topic)
            topics.emplace_back().topic = topic;
        topics.back().partitions.push_back(partition);
    }
    return encoded(0, assignment, 0);
}

} // namespace

GroupRecord commitRecord(const ShopGroup& group, const RecordedCommit& commit, std::int64_t timeMs) {
    protocol::OffsetCommitKey key;
    key.group = group.name;
    key.topic = commit.partition.topic;
    key.partition = commit.partition.partition;
    protocol::OffsetCommitValue value;
    value.offset = commit.offset;
    value.leaderEpoch = commit.leaderEpoch;
    value.commitTimestamp = timeMs;
    value.topicId = commit.topicId;
    return {encoded(kCommitKeyType, key, 0), encoded(kCommitVersion, value, kCommitVersion)};
}

GroupRecord membersRecord(const ShopGroup& group, const std::vector<RecordedMember>& members, std::int32_t generation,
                          std::int64_t timeMs) {
    protocol::GroupMetadataKey key;
    key.group = group.name;
    protocol::GroupMetadataValue value;
    value.protocolType = kProtocolType;
    value.generation = generation;
    value.protocol = members.empty() ? std::nullopt : std::optional<std::string>(kAssignor);
    value.leader = members.empty() ? std::nullopt : std::optional(members.front().id);
    value.currentStateTimestamp = timeMs;
    for (const auto& member : members) {
        auto& each = value.members.emplace_back();
        each.memberId = member.id;
        each.clientId = member.clientId;
        each.clientHost = member.host;
        each.rebalanceTimeout = kRebalanceTimeoutMs;
        each.sessionTimeout = kSessionTimeoutMs;
        each.subscription = subscriptionOf(group);
        each.assignment = assignmentOf(member);
    }
    return {encoded(kMembersKeyType, key, 0), encoded(kMembersVersion, value, kMembersVersion)};
}

broker::Slice subscriptionOf(const ShopGroup& group) {
    protocol::ConsumerProtocolSubscription subscription;
    subscription.topics.assign(group.topics.begin(), group.topics.end());
    return encoded(0, subscription, 0);
}

} // namespace app::demo
