#include "embedded-broker/groups/streams_records.h"

#include "embedded-broker/protocol/messages/streams_group_current_member_assignment_key.h"
#include "embedded-broker/protocol/messages/streams_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/streams_group_member_metadata_key.h"
#include "embedded-broker/protocol/messages/streams_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/streams_group_metadata_key.h"
#include "embedded-broker/protocol/messages/streams_group_metadata_value.h"
#include "embedded-broker/protocol/messages/streams_group_target_assignment_member_key.h"
#include "embedded-broker/protocol/messages/streams_group_target_assignment_member_value.h"
#include "embedded-broker/protocol/messages/streams_group_target_assignment_metadata_key.h"
#include "embedded-broker/protocol/messages/streams_group_target_assignment_metadata_value.h"
#include "embedded-broker/protocol/messages/streams_group_topology_key.h"
#include "embedded-broker/protocol/record_frame.h"

#include <algorithm>

namespace broker::groups {
namespace {

using StreamsEpochKey = protocol::StreamsGroupMetadataKey;
using StreamsEpochValue = protocol::StreamsGroupMetadataValue;
using StreamsTopologyKey = protocol::StreamsGroupTopologyKey;
using StreamsAssignmentKey = protocol::StreamsGroupTargetAssignmentMetadataKey;
using StreamsAssignmentValue = protocol::StreamsGroupTargetAssignmentMetadataValue;
using StreamsMemberKey = protocol::StreamsGroupMemberMetadataKey;
using StreamsMemberValue = protocol::StreamsGroupMemberMetadataValue;
using StreamsTargetKey = protocol::StreamsGroupTargetAssignmentMemberKey;
using StreamsTargetValue = protocol::StreamsGroupTargetAssignmentMemberValue;
using StreamsCurrentKey = protocol::StreamsGroupCurrentMemberAssignmentKey;
using StreamsCurrentValue = protocol::StreamsGroupCurrentMemberAssignmentValue;
using StoredTasks = std::vector<StreamsCurrentValue::TaskIds>;

template <class Key>
Slice streamsKey(const std::string& groupId, [[maybe_unused]] const std::string& memberId = {}) {
    Key key;
    key.groupId = groupId;
    if constexpr (requires { key.memberId; })
        key.memberId = memberId;
    return protocol::encodeCoordinatorKey(key);
}

void storeTasks(const TaskEpochs& epochs, StoredTasks& active, StoredTasks& standby, StoredTasks& warmup) {
    const TaskSet tasks = tasksOf(epochs);
    listTasks(tasks, TaskRole::Active, active);
    listTasks(tasks, TaskRole::Standby, standby);
    listTasks(tasks, TaskRole::Warmup, warmup);
    for (auto& entry : active) {
        auto& since = entry.assignmentEpochs.emplace();
        for (const auto partition : entry.partitions)
            since.push_back(epochs.at({TaskRole::Active, {entry.subtopologyId, partition}}));
    }
}

TaskEpochs loadTasks(const StoredTasks& active, const StoredTasks& standby, const StoredTasks& warmup,
                     std::int32_t memberEpoch) {
    TaskEpochs tasks;
    for (const auto& task : toTaskSet({}, standby, warmup))
        tasks.emplace(task, 0);
    for (const auto& entry : active) {
        // Older releases of Kafka stored no assignment epochs.
        const bool hasEpochs = entry.assignmentEpochs && entry.assignmentEpochs->size() == entry.partitions.size();
        for (std::size_t i = 0; i < entry.partitions.size(); ++i)
            tasks[{TaskRole::Active, {entry.subtopologyId, entry.partitions[i]}}] =
                hasEpochs ? (*entry.assignmentEpochs)[i] : std::max(memberEpoch, 0);
    }
    return tasks;
}

// These take a record's value, or nothing for its tombstone.

void applyToStreams(StreamsGroup& group, const StreamsEpochKey&, const std::optional<StreamsEpochValue>& value) {
    if (!value)
        return;
    group.epoch = value->epoch;
    group.basis = {value->metadataHash, value->validatedTopologyEpoch, {}};
    if (value->lastAssignmentConfigs)
        for (const auto& each : *value->lastAssignmentConfigs)
            group.basis.config[each.key] = each.value;
}

void applyToStreams(StreamsGroup& group, const StreamsTopologyKey&, const std::optional<StreamsTopology>& value) {
    group.setTopology(value);
}

void applyToStreams(StreamsGroup& group, const StreamsAssignmentKey&,
                    const std::optional<StreamsAssignmentValue>& value) {
    group.assignmentEpoch = value ? value->assignmentEpoch : 1;
    group.assignedAt = value ? value->assignmentTimestamp : 0;
}

void applyToStreams(StreamsGroup& group, const StreamsMemberKey& key, const std::optional<StreamsMemberValue>& value) {
    if (!value)
        return group.remove(key.memberId);
    StreamsMemberMetadata metadata;
    metadata.instanceId = value->instanceId;
    metadata.rackId = value->rackId;
    metadata.clientId = value->clientId;
    metadata.clientHost = value->clientHost;
    metadata.rebalanceTimeoutMs = value->rebalanceTimeoutMs;
    metadata.topologyEpoch = value->topologyEpoch;
    metadata.processId = value->processId;
    if (value->userEndpoint)
        metadata.endpoint.emplace(value->userEndpoint->host, value->userEndpoint->port);
    for (const auto& tag : value->clientTags)
        metadata.tags[tag.key] = tag.value;
    group.setMetadata(key.memberId, std::move(metadata));
}

void applyToStreams(StreamsGroup& group, const StreamsTargetKey& key, const std::optional<StreamsTargetValue>& value) {
    if (value)
        group.setTarget(key.memberId, toTaskSet(value->activeTasks, value->standbyTasks, value->warmupTasks));
    else if (group.member(key.memberId))
        group.setTarget(key.memberId, {});
}

void applyToStreams(StreamsGroup& group, const StreamsCurrentKey& key,
                    const std::optional<StreamsCurrentValue>& value) {
    if (value)
        group.setCurrent(key.memberId,
                         {value->memberEpoch, value->previousMemberEpoch, static_cast<StreamsMemberState>(value->state),
                          loadTasks(value->activeTasks, value->standbyTasks, value->warmupTasks, value->memberEpoch),
                          loadTasks(value->activeTasksPendingRevocation, value->standbyTasksPendingRevocation,
                                    value->warmupTasksPendingRevocation, value->memberEpoch)});
    else if (group.member(key.memberId))
        group.setCurrent(key.memberId, {});
}

template <class Key, class Value>
Result<bool> applyStreamsAs(StreamsGroupMap& groups, protocol::Reader& keyBody, const std::optional<Slice>& bytes) {
    const auto key = TRY(Key::decode(keyBody, 0));
    std::optional<Value> value;
    if (bytes)
        value = TRY(protocol::decodeCoordinatorValue<Value>(*bytes));
    if (!value && std::is_same_v<Key, StreamsEpochKey>)
        groups.erase(key.groupId);
    else if (value || groups.contains(key.groupId))
        applyToStreams(groups[key.groupId], key, value);
    return true;
}

} // namespace

GroupRecord streamsEpochRecord(const std::string& groupId, std::int32_t epoch, const EpochBasis& basis) {
    StreamsEpochValue value;
    value.epoch = epoch;
    value.metadataHash = basis.metadataHash;
    value.validatedTopologyEpoch = basis.validatedTopologyEpoch;
    auto& config = value.lastAssignmentConfigs.emplace();
    for (const auto& [name, text] : basis.config)
        config.push_back({name, text, {}});
    return {streamsKey<StreamsEpochKey>(groupId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord streamsTopologyRecord(const std::string& groupId, const StreamsTopology& topology) {
    return {streamsKey<StreamsTopologyKey>(groupId), protocol::encodeCoordinatorValue(topology, 0)};
}

GroupRecord streamsAssignmentEpochRecord(const std::string& groupId, std::int32_t epoch, WallMs assignedAt) {
    StreamsAssignmentValue value;
    value.assignmentEpoch = epoch;
    value.assignmentTimestamp = assignedAt;
    return {streamsKey<StreamsAssignmentKey>(groupId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord streamsMemberRecord(const std::string& groupId, const std::string& memberId,
                                const StreamsMemberMetadata& metadata) {
    StreamsMemberValue value;
    value.instanceId = metadata.instanceId;
    value.rackId = metadata.rackId;
    value.clientId = metadata.clientId;
    value.clientHost = metadata.clientHost;
    value.rebalanceTimeoutMs = metadata.rebalanceTimeoutMs;
    value.topologyEpoch = metadata.topologyEpoch;
    value.processId = metadata.processId;
    if (metadata.endpoint)
        value.userEndpoint = StreamsMemberValue::Endpoint{metadata.endpoint->first, metadata.endpoint->second, {}};
    for (const auto& [name, text] : metadata.tags)
        value.clientTags.push_back({name, text, {}});
    return {streamsKey<StreamsMemberKey>(groupId, memberId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord streamsTargetRecord(const std::string& groupId, const std::string& memberId, const TaskSet& target) {
    StreamsTargetValue value;
    listTasks(target, value);
    return {streamsKey<StreamsTargetKey>(groupId, memberId), protocol::encodeCoordinatorValue(value, 0)};
}

GroupRecord streamsCurrentRecord(const std::string& groupId, const std::string& memberId, const CurrentTasks& current) {
    StreamsCurrentValue value;
    value.memberEpoch = current.epoch;
    value.previousMemberEpoch = current.previousEpoch;
    value.state = static_cast<std::int8_t>(current.state);
    storeTasks(current.assigned, value.activeTasks, value.standbyTasks, value.warmupTasks);
    storeTasks(current.revoking, value.activeTasksPendingRevocation, value.standbyTasksPendingRevocation,
               value.warmupTasksPendingRevocation);
    return {streamsKey<StreamsCurrentKey>(groupId, memberId), protocol::encodeCoordinatorValue(value, 0)};
}

std::vector<GroupRecord> streamsMemberTombstones(const std::string& groupId, const std::string& memberId) {
    return {{streamsKey<StreamsCurrentKey>(groupId, memberId), std::nullopt},
            {streamsKey<StreamsTargetKey>(groupId, memberId), std::nullopt},
            {streamsKey<StreamsMemberKey>(groupId, memberId), std::nullopt}};
}

std::vector<GroupRecord> streamsGroupTombstones(const std::string& groupId) {
    return {{streamsKey<StreamsAssignmentKey>(groupId), std::nullopt},
            {streamsKey<StreamsEpochKey>(groupId), std::nullopt},
            {streamsKey<StreamsTopologyKey>(groupId), std::nullopt}};
}

std::vector<GroupRecord> emptyStreamsGroupRecords(const std::string& groupId, const StreamsGroup& group,
                                                  std::int32_t epoch) {
    std::vector<GroupRecord> records;
    for (const auto& [memberId, member] : group.members())
        std::ranges::move(streamsMemberTombstones(groupId, memberId), std::back_inserter(records));
    records.push_back(streamsEpochRecord(groupId, epoch, group.basis));
    records.push_back(streamsAssignmentEpochRecord(groupId, epoch, 0));
    return records;
}

Result<bool> applyStreamsRecord(StreamsGroupMap& groups, const GroupRecord& record) {
    protocol::Reader key(record.key);
    switch (key.int16()) {
    case StreamsEpochKey::kType:
        return applyStreamsAs<StreamsEpochKey, StreamsEpochValue>(groups, key, record.value);
    case StreamsTopologyKey::kType:
        return applyStreamsAs<StreamsTopologyKey, StreamsTopology>(groups, key, record.value);
    case StreamsAssignmentKey::kType:
        return applyStreamsAs<StreamsAssignmentKey, StreamsAssignmentValue>(groups, key, record.value);
    case StreamsMemberKey::kType:
        return applyStreamsAs<StreamsMemberKey, StreamsMemberValue>(groups, key, record.value);
    case StreamsTargetKey::kType:
        return applyStreamsAs<StreamsTargetKey, StreamsTargetValue>(groups, key, record.value);
    case StreamsCurrentKey::kType:
        return applyStreamsAs<StreamsCurrentKey, StreamsCurrentValue>(groups, key, record.value);
    default:
        return false;
    }
}

} // namespace broker::groups
