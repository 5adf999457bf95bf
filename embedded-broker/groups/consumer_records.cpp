#include "embedded-broker/groups/consumer_records.h"

#include "embedded-broker/protocol/messages/consumer_group_current_member_assignment_key.h"
#include "embedded-broker/protocol/messages/consumer_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/consumer_group_member_metadata_key.h"
#include "embedded-broker/protocol/messages/consumer_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/consumer_group_metadata_key.h"
#include "embedded-broker/protocol/messages/consumer_group_metadata_value.h"
#include "embedded-broker/protocol/messages/consumer_group_partition_metadata_key.h"
#include "embedded-broker/protocol/messages/consumer_group_regular_expression_key.h"
#include "embedded-broker/protocol/messages/consumer_group_regular_expression_value.h"
#include "embedded-broker/protocol/messages/consumer_group_target_assignment_member_key.h"
#include "embedded-broker/protocol/messages/consumer_group_target_assignment_member_value.h"
#include "embedded-broker/protocol/messages/consumer_group_target_assignment_metadata_key.h"
#include "embedded-broker/protocol/messages/consumer_group_target_assignment_metadata_value.h"
#include "embedded-broker/protocol/record_frame.h"

#include <algorithm>

namespace broker::groups {
namespace {

using EpochKey = protocol::ConsumerGroupMetadataKey;
using EpochValue = protocol::ConsumerGroupMetadataValue;
using AssignmentEpochKey = protocol::ConsumerGroupTargetAssignmentMetadataKey;
using AssignmentEpochValue = protocol::ConsumerGroupTargetAssignmentMetadataValue;
using MemberKey = protocol::ConsumerGroupMemberMetadataKey;
using MemberValue = protocol::ConsumerGroupMemberMetadataValue;
using TargetKey = protocol::ConsumerGroupTargetAssignmentMemberKey;
using TargetValue = protocol::ConsumerGroupTargetAssignmentMemberValue;
using CurrentKey = protocol::ConsumerGroupCurrentMemberAssignmentKey;
using CurrentValue = protocol::ConsumerGroupCurrentMemberAssignmentValue;
using RegexKey = protocol::ConsumerGroupRegularExpressionKey;
using RegexValue = protocol::ConsumerGroupRegularExpressionValue;
using LegacyTopicsKey = protocol::ConsumerGroupPartitionMetadataKey; // Kafka 4.0 wrote it in place of the hash

/// `name`: the member id or the regular expression, for keys that have one.
template <class Key>
Slice encodeKey(const std::string& groupId, [[maybe_unused]] const std::string& name = {}) {
    Key key;
    key.groupId = groupId;
    if constexpr (requires { key.memberId; })
        key.memberId = name;
    if constexpr (requires { key.regularExpression; })
        key.regularExpression = name;
    return protocol::encodeCoordinatorKey(key);
}

std::vector<CurrentValue::TopicPartitions> toStored(const PartitionEpochs& partitions) {
    std::vector<CurrentValue::TopicPartitions> topics;
    listByTopic(withoutEpochs(partitions), topics);
    for (auto& topic : topics) {
        auto& epochs = topic.assignmentEpochs.emplace();
        for (const auto index : topic.partitions)
            epochs.push_back(partitions.at({topic.topicId, index}));
    }
    return topics;
}

PartitionEpochs fromStored(const std::vector<CurrentValue::TopicPartitions>& topics, std::int32_t memberEpoch) {
    PartitionEpochs partitions;
    for (const auto& topic : topics) {
        // Older releases of Kafka stored no assignment epochs.
        const bool hasEpochs = topic.assignmentEpochs && topic.assignmentEpochs->size() == topic.partitions.size();
        for (std::size_t i = 0; i < topic.partitions.size(); ++i)
            partitions[{topic.topicId, topic.partitions[i]}] =
                hasEpochs ? (*topic.assignmentEpochs)[i] : std::max(memberEpoch, 0);
    }
    return partitions;
}

void applyValue(ConsumerGroup& group, const EpochKey&, const EpochValue& value) {
    group.epoch = value.epoch;
    group.metadataHash = value.metadataHash;
}

void applyValue(ConsumerGroup& group, const AssignmentEpochKey&, const AssignmentEpochValue& value) {
    group.assignmentEpoch = value.assignmentEpoch;
    group.assignedAt = value.assignmentTimestamp;
}

void applyValue(ConsumerGroup& group, const MemberKey& key, const MemberValue& value) {
    MemberMetadata metadata;
    metadata.instanceId = value.instanceId;
    metadata.rackId = value.rackId;
    metadata.clientId = value.clientId;
    metadata.clientHost = value.clientHost;
    metadata.topics.insert(value.subscribedTopicNames.begin(), value.subscribedTopicNames.end());
    metadata.regex = value.subscribedTopicRegex.value_or("");
    metadata.rebalanceTimeoutMs = value.rebalanceTimeoutMs;
    metadata.assignor = value.serverAssignor;
    if (const auto& classic = value.classicMemberMetadata; classic && !classic->supportedProtocols.empty()) {
        metadata.classic = MemberMetadata::Classic{classic->sessionTimeoutMs, {}};
        for (const auto& each : classic->supportedProtocols)
            metadata.classic->protocols.push_back({each.name, each.metadata});
    }
    group.setMetadata(key.memberId, std::move(metadata));
}

void applyValue(ConsumerGroup& group, const TargetKey& key, const TargetValue& value) {
    group.setTarget(key.memberId, toPartitionSet(value.topicPartitions));
}

void applyValue(ConsumerGroup& group, const CurrentKey& key, const CurrentValue& value) {
    group.setCurrent(key.memberId, {value.memberEpoch, value.previousMemberEpoch, static_cast<MemberState>(value.state),
                                    fromStored(value.assignedPartitions, value.memberEpoch),
                                    fromStored(value.partitionsPendingRevocation, value.memberEpoch)});
}

void applyValue(ConsumerGroup& group, const RegexKey& key, const RegexValue& value) {
    group.regexTopics[key.regularExpression] = std::set(value.topics.begin(), value.topics.end());
}

void applyTombstone(ConsumerGroup& group, const AssignmentEpochKey&) {
    group.assignmentEpoch = 1;
    group.assignedAt = 0;
}

void applyTombstone(ConsumerGroup& group, const MemberKey& key) {
    group.remove(key.memberId);
}

void applyTombstone(ConsumerGroup& group, const TargetKey& key) {
    if (group.member(key.memberId))
        group.setTarget(key.memberId, {});
}

void applyTombstone(ConsumerGroup& group, const CurrentKey& key) {
    if (group.member(key.memberId))
        group.setCurrent(key.memberId, {});
}

void applyTombstone(ConsumerGroup& group, const RegexKey& key) {
    group.regexTopics.erase(key.regularExpression);
}

template <class Key, class Value>
Result<bool> applyAs(ConsumerGroupMap& groups, protocol::Reader& keyBody, const std::optional<Slice>& bytes) {
    const auto key = TRY(Key::decode(keyBody, 0));
    if (bytes) {
        const auto value = TRY(protocol::decodeCoordinatorValue<Value>(*bytes));
        applyValue(groups[key.groupId], key, value);
    } else if constexpr (std::is_same_v<Key, EpochKey>) {
        groups.erase(key.groupId);
    } else if (const auto found = groups.find(key.groupId); found != groups.end()) {
        applyTombstone(found->second, key);
    }
    return true;
}

} // namespace

GroupRecord groupEpochRecord(const std::string& groupId, std::int32_t epoch, std::int64_t metadataHash) {
    EpochValue value;
    value.epoch = epoch;
    value.metadataHash = metadataHash;
    return {encodeKey<EpochKey>(groupId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord assignmentEpochRecord(const std::string& groupId, std::int32_t epoch, WallMs assignedAt) {
    AssignmentEpochValue value;
    value.assignmentEpoch = epoch;
    value.assignmentTimestamp = assignedAt;
    return {encodeKey<AssignmentEpochKey>(groupId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord memberMetadataRecord(const std::string& groupId, const std::string& memberId,
                                 const MemberMetadata& metadata) {
    MemberValue value;
    value.instanceId = metadata.instanceId;
    value.rackId = metadata.rackId;
    value.clientId = metadata.clientId;
    value.clientHost = metadata.clientHost;
    value.subscribedTopicNames.assign(metadata.topics.begin(), metadata.topics.end());
    value.subscribedTopicRegex = metadata.regex;
    value.rebalanceTimeoutMs = metadata.rebalanceTimeoutMs;
    value.serverAssignor = metadata.assignor;
    if (metadata.classic) {
        value.classicMemberMetadata = MemberValue::ClassicMemberMetadata{};
        value.classicMemberMetadata->sessionTimeoutMs = metadata.classic->sessionTimeoutMs;
        for (const auto& each : metadata.classic->protocols)
            value.classicMemberMetadata->supportedProtocols.push_back({each.name, each.metadata, {}});
    }
    return {encodeKey<MemberKey>(groupId, memberId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord targetAssignmentRecord(const std::string& groupId, const std::string& memberId,
                                   const PartitionSet& target) {
    TargetValue value;
    listByTopic(target, value.topicPartitions);
    return {encodeKey<TargetKey>(groupId, memberId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord currentAssignmentRecord(const std::string& groupId, const std::string& memberId,
                                    const CurrentAssignment& current) {
    CurrentValue value;
    value.memberEpoch = current.epoch;
    value.previousMemberEpoch = current.previousEpoch;
    value.state = static_cast<std::int8_t>(current.state);
    value.assignedPartitions = toStored(current.assigned);
    value.partitionsPendingRevocation = toStored(current.revoking);
    return {encodeKey<CurrentKey>(groupId, memberId), protocol::encodeCoordinatorValue(value, 0)};
}

std::vector<GroupRecord> memberRecords(const std::string& groupId, const std::string& memberId,
                                       const ConsumerMember& member) {
    return {memberMetadataRecord(groupId, memberId, member.metadata),
            targetAssignmentRecord(groupId, memberId, member.target),
            currentAssignmentRecord(groupId, memberId, member.current)};
}

GroupRecord regexRecord(const std::string& groupId, const std::string& regex, const std::set<std::string>& topics,
                        Offset metadataVersion, WallMs now) {
    RegexValue value;
    value.topics.assign(topics.begin(), topics.end());
    value.version = metadataVersion;
    value.timestamp = now;
    return {encodeKey<RegexKey>(groupId, regex), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord regexTombstone(const std::string& groupId, const std::string& regex) {
    return {encodeKey<RegexKey>(groupId, regex), std::nullopt};
}

std::vector<GroupRecord> memberTombstones(const std::string& groupId, const std::string& memberId) {
    return {{encodeKey<CurrentKey>(groupId, memberId), std::nullopt},
            {encodeKey<TargetKey>(groupId, memberId), std::nullopt},
            {encodeKey<MemberKey>(groupId, memberId), std::nullopt}};
}

std::vector<GroupRecord> consumerGroupTombstones(const std::string& groupId, const ConsumerGroup& group) {
    std::vector<GroupRecord> records;
    for (const auto& [memberId, member] : group.members())
        std::ranges::move(memberTombstones(groupId, memberId), std::back_inserter(records));
    records.push_back({encodeKey<AssignmentEpochKey>(groupId), std::nullopt});
    for (const auto& [regex, topics] : group.regexTopics)
        records.push_back(regexTombstone(groupId, regex));
    records.push_back({encodeKey<LegacyTopicsKey>(groupId), std::nullopt});
    records.push_back({encodeKey<EpochKey>(groupId), std::nullopt});
    return records;
}

Result<bool> applyConsumerRecord(ConsumerGroupMap& groups, const GroupRecord& record) {
    protocol::Reader key(record.key);
    switch (key.int16()) {
    case EpochKey::kType:
        return applyAs<EpochKey, EpochValue>(groups, key, record.value);
    case AssignmentEpochKey::kType:
        return applyAs<AssignmentEpochKey, AssignmentEpochValue>(groups, key, record.value);
    case MemberKey::kType:
        return applyAs<MemberKey, MemberValue>(groups, key, record.value);
    case TargetKey::kType:
        return applyAs<TargetKey, TargetValue>(groups, key, record.value);
    case CurrentKey::kType:
        return applyAs<CurrentKey, CurrentValue>(groups, key, record.value);
    case RegexKey::kType:
        return applyAs<RegexKey, RegexValue>(groups, key, record.value);
    case LegacyTopicsKey::kType:
        return true;
    default:
        return false;
    }
}

} // namespace broker::groups
