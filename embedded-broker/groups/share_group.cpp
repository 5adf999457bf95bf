#include "embedded-broker/groups/share_group.h"

#include "embedded-broker/protocol/messages/share_group_current_member_assignment_key.h"
#include "embedded-broker/protocol/messages/share_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/share_group_member_metadata_key.h"
#include "embedded-broker/protocol/messages/share_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/share_group_metadata_key.h"
#include "embedded-broker/protocol/messages/share_group_metadata_value.h"
#include "embedded-broker/protocol/messages/share_group_state_partition_metadata_key.h"
#include "embedded-broker/protocol/messages/share_group_state_partition_metadata_value.h"
#include "embedded-broker/protocol/messages/share_group_target_assignment_member_key.h"
#include "embedded-broker/protocol/messages/share_group_target_assignment_member_value.h"
#include "embedded-broker/protocol/messages/share_group_target_assignment_metadata_key.h"
#include "embedded-broker/protocol/messages/share_group_target_assignment_metadata_value.h"
#include "embedded-broker/protocol/record_frame.h"

namespace broker::groups {
namespace {

using ShareEpochKey = protocol::ShareGroupMetadataKey;
using ShareEpochValue = protocol::ShareGroupMetadataValue;
using ShareAssignmentEpochKey = protocol::ShareGroupTargetAssignmentMetadataKey;
using ShareAssignmentEpochValue = protocol::ShareGroupTargetAssignmentMetadataValue;
using ShareIndexKey = protocol::ShareGroupStatePartitionMetadataKey;
using ShareIndexValue = protocol::ShareGroupStatePartitionMetadataValue;
using ShareMemberKey = protocol::ShareGroupMemberMetadataKey;
using ShareMemberValue = protocol::ShareGroupMemberMetadataValue;
using ShareTargetKey = protocol::ShareGroupTargetAssignmentMemberKey;
using ShareTargetValue = protocol::ShareGroupTargetAssignmentMemberValue;
using ShareCurrentKey = protocol::ShareGroupCurrentMemberAssignmentKey;
using ShareCurrentValue = protocol::ShareGroupCurrentMemberAssignmentValue;

template <class Key>
Slice shareKey(const std::string& groupId, [[maybe_unused]] const std::string& memberId = {}) {
    Key key;
    key.groupId = groupId;
    if constexpr (requires { key.memberId; })
        key.memberId = memberId;
    return protocol::encodeCoordinatorKey(key);
}

template <class Value>
Slice shareValue(const Value& value) {
    protocol::Writer writer;
    writer.int16(0);
    value.encode(writer, 0);
    return writer.finishAsSlice();
}

void storeShareValue(ShareGroup& group, const ShareEpochValue& value) {
    group.epoch = value.epoch;
    group.metadataHash = value.metadataHash;
}

void storeShareValue(ShareGroup& group, const ShareAssignmentEpochValue& value) {
    group.assignmentEpoch = value.assignmentEpoch;
    group.assignedAt = value.assignmentTimestamp;
}

void storeShareValue(ShareGroup& group, const ShareIndexValue& value) {
    group.index = {toPartitionSet(value.initializingTopics), toPartitionSet(value.initializedTopics), {}, {}};
    for (const auto* topics : {&value.initializingTopics, &value.initializedTopics})
        for (const auto& topic : *topics)
            group.index.topicNames[topic.topicId] = topic.topicName;
    for (const auto& topic : value.deletingTopics) {
        group.index.deleting.insert(topic.topicId);
        group.index.topicNames[topic.topicId] = topic.topicName;
    }
}

void storeShareValue(ShareMember& member, const ShareMemberValue& value) {
    member.subscription = {value.rackId,
                           value.clientId,
                           value.clientHost,
                           {value.subscribedTopicNames.begin(), value.subscribedTopicNames.end()}};
}

void storeShareValue(ShareMember& member, const ShareTargetValue& value) {
    member.target = toPartitionSet(value.topicPartitions);
}

void storeShareValue(ShareMember& member, const ShareCurrentValue& value) {
    member.current = {value.memberEpoch, value.previousMemberEpoch, toPartitionSet(value.assignedPartitions)};
}

/// Values add the group and the member if they are missing, because compaction leaves records in any order.
template <class Key, class Value>
Result<bool> applyShareAs(ShareGroupMap& groups, protocol::Reader& keyReader, const std::optional<Slice>& bytes) {
    const auto key = TRY(Key::decode(keyReader, 0));
    constexpr bool kOfMember = requires { key.memberId; };
    if (bytes) {
        protocol::Reader reader(*bytes);
        const std::int16_t version = reader.int16();
        const auto value = TRY(Value::decode(reader, version));
        if constexpr (kOfMember)
            storeShareValue(groups[key.groupId].members[key.memberId], value);
        else
            storeShareValue(groups[key.groupId], value);
        return true;
    }
    const auto group = groups.find(key.groupId);
    if (group == groups.end())
        return true;
    if constexpr (std::is_same_v<Key, ShareEpochKey>) {
        groups.erase(group);
    } else if constexpr (std::is_same_v<Key, ShareMemberKey>) {
        group->second.members.erase(key.memberId);
    } else if constexpr (kOfMember) {
        if (const auto member = group->second.members.find(key.memberId); member != group->second.members.end())
            storeShareValue(member->second, Value());
    } else {
        storeShareValue(group->second, Value());
    }
    return true;
}

} // namespace

void ShareStateIndex::eraseTopic(const Uuid& topicId) {
    for (PartitionSet* set : {&initializing, &initialized})
        set->erase(set->lower_bound({topicId, INT32_MIN}), set->upper_bound({topicId, INT32_MAX}));
    deleting.erase(topicId);
}

std::set<std::string> ShareGroup::subscribedTopics() const {
    std::set<std::string> topics;
    for (const auto& [id, member] : members)
        topics.insert(member.subscription.topics.begin(), member.subscription.topics.end());
    return topics;
}

GroupRecord shareEpochRecord(const std::string& groupId, std::int32_t epoch, std::int64_t metadataHash) {
    ShareEpochValue value;
    value.epoch = epoch;
    value.metadataHash = metadataHash;
    return {shareKey<ShareEpochKey>(groupId), shareValue(value)};
}

GroupRecord shareAssignmentEpochRecord(const std::string& groupId, std::int32_t epoch, WallMs assignedAt) {
    ShareAssignmentEpochValue value;
    value.assignmentEpoch = epoch;
    value.assignmentTimestamp = assignedAt;
    return {shareKey<ShareAssignmentEpochKey>(groupId), shareValue(value)};
}

GroupRecord shareIndexRecord(const std::string& groupId, const ShareStateIndex& index) {
    ShareIndexValue value;
    listByTopic(index.initializing, value.initializingTopics);
    listByTopic(index.initialized, value.initializedTopics);
    for (auto* topics : {&value.initializingTopics, &value.initializedTopics})
        for (auto& topic : *topics)
            topic.topicName = index.topicNames.at(topic.topicId);
    for (const Uuid& id : index.deleting) {
        auto& topic = value.deletingTopics.emplace_back();
        topic.topicId = id;
        topic.topicName = index.topicNames.at(id);
    }
    return {shareKey<ShareIndexKey>(groupId), shareValue(value)};
}

GroupRecord shareSubscriptionRecord(const std::string& groupId, const std::string& memberId,
                                    const ShareSubscription& subscription) {
    ShareMemberValue value;
    value.rackId = subscription.rackId;
    value.clientId = subscription.clientId;
    value.clientHost = subscription.clientHost;
    value.subscribedTopicNames.assign(subscription.topics.begin(), subscription.topics.end());
    return {shareKey<ShareMemberKey>(groupId, memberId), shareValue(value)};
}

GroupRecord shareTargetRecord(const std::string& groupId, const std::string& memberId, const PartitionSet& target) {
    ShareTargetValue value;
    listByTopic(target, value.topicPartitions);
    return {shareKey<ShareTargetKey>(groupId, memberId), shareValue(value)};
}

GroupRecord shareCurrentRecord(const std::string& groupId, const std::string& memberId,
                               const ShareAssignment& current) {
    ShareCurrentValue value;
    value.memberEpoch = current.epoch;
    value.previousMemberEpoch = current.previousEpoch;
    listByTopic(current.partitions, value.assignedPartitions);
    return {shareKey<ShareCurrentKey>(groupId, memberId), shareValue(value)};
}

std::vector<GroupRecord> shareMemberTombstones(const std::string& groupId, const std::string& memberId) {
    return {{shareKey<ShareCurrentKey>(groupId, memberId), std::nullopt},
            {shareKey<ShareTargetKey>(groupId, memberId), std::nullopt},
            {shareKey<ShareMemberKey>(groupId, memberId), std::nullopt}};
}

std::vector<GroupRecord> shareGroupTombstones(const std::string& groupId) {
    return {{shareKey<ShareAssignmentEpochKey>(groupId), std::nullopt},
            {shareKey<ShareIndexKey>(groupId), std::nullopt},
            {shareKey<ShareEpochKey>(groupId), std::nullopt}};
}

Result<bool> applyShareRecord(ShareGroupMap& groups, const GroupRecord& record) {
    protocol::Reader key(record.key);
    switch (key.int16()) {
    case ShareEpochKey::kType:
        return applyShareAs<ShareEpochKey, ShareEpochValue>(groups, key, record.value);
    case ShareAssignmentEpochKey::kType:
        return applyShareAs<ShareAssignmentEpochKey, ShareAssignmentEpochValue>(groups, key, record.value);
    case ShareIndexKey::kType:
        return applyShareAs<ShareIndexKey, ShareIndexValue>(groups, key, record.value);
    case ShareMemberKey::kType:
        return applyShareAs<ShareMemberKey, ShareMemberValue>(groups, key, record.value);
    case ShareTargetKey::kType:
        return applyShareAs<ShareTargetKey, ShareTargetValue>(groups, key, record.value);
    case ShareCurrentKey::kType:
        return applyShareAs<ShareCurrentKey, ShareCurrentValue>(groups, key, record.value);
    default:
        return false;
    }
}

} // namespace broker::groups
