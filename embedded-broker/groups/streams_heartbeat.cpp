#include "embedded-broker/groups/streams_heartbeat.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::groups {
namespace {

constexpr std::size_t kSubtopologiesMax = 10'000;
constexpr std::size_t kTopologyEntriesMax = 100'000; ///< topics, their configs, and copartition groups
constexpr std::size_t kStreamsIdLengthMax = 255;     ///< Each task has a copy of its subtopology's and member's ID.
constexpr std::size_t kClientTagsMax = 1000;

std::unexpected<GroupRefusal> invalidHeartbeat(std::string message) {
    return refusal(GroupError::InvalidRequest, std::move(message));
}

/// Kafka counts text that has nothing but spaces and control characters as empty.
bool isBlankText(const std::optional<std::string>& text) {
    return text && std::ranges::all_of(*text, [](unsigned char c) { return c <= ' '; });
}

GroupResult<void> checkTopologyLimits(const StreamsHeartbeat::Topology& topology) {
    std::size_t entries = 0;
    for (const auto& each : topology.subtopologies) {
        if (each.subtopologyId.size() > kStreamsIdLengthMax)
            return refusal(GroupError::StreamsInvalidTopology,
                           fmt::format("A subtopology ID is longer than {} bytes.", kStreamsIdLengthMax));
        entries += each.sourceTopics.size() + each.repartitionSinkTopics.size();
        for (const auto* topics : {&each.repartitionSourceTopics, &each.stateChangelogTopics})
            for (const auto& topic : *topics)
                entries += 1 + topic.topicConfigs.size();
        for (const auto& group : each.copartitionGroups)
            entries += 1 + group.sourceTopics.size() + group.repartitionSourceTopics.size();
    }
    if (topology.subtopologies.size() > kSubtopologiesMax || entries > kTopologyEntriesMax)
        return refusal(GroupError::StreamsInvalidTopology,
                       fmt::format("A topology may have at most {} subtopologies, and {} topics and settings in all.",
                                   kSubtopologiesMax, kTopologyEntriesMax));
    return {};
}

GroupResult<void> validateStreamsJoin(const StreamsHeartbeat& request) {
    if (request.rebalanceTimeoutMs == -1)
        return invalidHeartbeat("A member that joins must send its rebalance timeout.");
    for (const auto* tasks : {&request.activeTasks, &request.standbyTasks, &request.warmupTasks})
        if (!*tasks || !(*tasks)->empty())
            return invalidHeartbeat("A member that joins must send empty lists of tasks.");
    if (!request.topology)
        return invalidHeartbeat("A member that joins must send its topology.");
    std::set<std::string_view> ids;
    for (const auto& subtopology : request.topology->subtopologies) {
        if (!ids.insert(subtopology.subtopologyId).second)
            return refusal(GroupError::StreamsInvalidTopology,
                           fmt::format("Two subtopologies have the ID {}.", subtopology.subtopologyId));
        for (const auto& topic : subtopology.stateChangelogTopics)
            if (topic.partitions != 0)
                return refusal(GroupError::StreamsInvalidTopology,
                               fmt::format("Changelog topic {:.249} cannot choose its partition count.", topic.name));
    }
    return {};
}

std::vector<InternalTopic> internalTopicsOf(const std::vector<StreamsHeartbeat::TopicInfo>& sent) {
    std::vector<InternalTopic> topics;
    topics.reserve(sent.size());
    for (const auto& each : sent) {
        auto& topic = topics.emplace_back();
        topic.name = each.name;
        topic.partitions = each.partitions;
        topic.replicationFactor = each.replicationFactor;
        for (const auto& config : each.topicConfigs)
            topic.topicConfigs.push_back({config.key, config.value, {}});
    }
    return topics;
}

} // namespace

GroupResult<void> checkLimits(const StreamsHeartbeat& request) {
    if (request.topology)
        TRY(checkTopologyLimits(*request.topology));
    std::size_t longestId = request.memberId.size();
    std::size_t tasks = 0;
    for (const auto* entries : {&request.activeTasks, &request.standbyTasks, &request.warmupTasks}) {
        for (std::size_t i = 0; *entries && i < (*entries)->size(); ++i) {
            longestId = std::max(longestId, (**entries)[i].subtopologyId.size());
            tasks += (**entries)[i].partitions.size();
        }
    }
    for (const auto* offsets : {&request.taskOffsets, &request.taskEndOffsets}) {
        for (std::size_t i = 0; *offsets && i < (*offsets)->size(); ++i)
            longestId = std::max(longestId, (**offsets)[i].subtopologyId.size());
        tasks = std::max(tasks, *offsets ? (*offsets)->size() : 0);
    }
    if (longestId > kStreamsIdLengthMax)
        return invalidHeartbeat(
            fmt::format("A member or subtopology ID is longer than {} bytes.", kStreamsIdLengthMax));
    if (tasks > kStreamsTasksMax)
        return invalidHeartbeat(fmt::format("A member may report at most {} tasks.", kStreamsTasksMax));
    if (request.clientTags && request.clientTags->size() > kClientTagsMax)
        return invalidHeartbeat(fmt::format("A member may have at most {} client tags.", kClientTagsMax));
    return {};
}

GroupResult<void> validate(const StreamsHeartbeat& request) {
    if (request.topology)
        for (const auto& subtopology : request.topology->subtopologies)
            if (!subtopology.sourceTopicRegex.empty())
                return invalidHeartbeat("Streams groups cannot subscribe by pattern. Use group.protocol=classic.");
    if (isBlankText(request.memberId) || isBlankText(request.groupId) || isBlankText(request.instanceId) ||
        isBlankText(request.rackId))
        return invalidHeartbeat("The member ID, group ID, instance ID and rack ID cannot be empty.");
    if (request.memberEpoch == kJoinEpoch)
        return validateStreamsJoin(request);
    if (request.memberEpoch == kStaticLeaveEpoch && !request.instanceId)
        return invalidHeartbeat("Only a member with an instance ID can leave temporarily.");
    if (request.memberEpoch < kStaticLeaveEpoch)
        return invalidHeartbeat(fmt::format("{} is not a member epoch.", request.memberEpoch));
    if (request.activeTasks.has_value() != request.standbyTasks.has_value() ||
        request.activeTasks.has_value() != request.warmupTasks.has_value())
        return invalidHeartbeat("A member must send all three lists of tasks or none.");
    if (request.topology)
        return invalidHeartbeat("A member can send its topology only when it joins.");
    return {};
}

std::optional<StreamsTopology> topologyOf(const StreamsHeartbeat& request) {
    if (!request.topology)
        return std::nullopt;
    StreamsTopology topology;
    topology.epoch = request.topology->epoch;
    for (const auto& sent : request.topology->subtopologies) {
        auto& subtopology = topology.subtopologies.emplace_back();
        subtopology.subtopologyId = sent.subtopologyId;
        subtopology.sourceTopics = sent.sourceTopics;
        subtopology.repartitionSinkTopics = sent.repartitionSinkTopics;
        subtopology.repartitionSourceTopics = internalTopicsOf(sent.repartitionSourceTopics);
        subtopology.stateChangelogTopics = internalTopicsOf(sent.stateChangelogTopics);
        for (const auto& group : sent.copartitionGroups)
            subtopology.copartitionGroups.push_back(
                {group.sourceTopics, group.sourceTopicRegex, group.repartitionSourceTopics, {}});
    }
    normalize(topology);
    return topology;
}

std::optional<TaskSet> ownedTasks(const StreamsHeartbeat& request) {
    if (!request.activeTasks || !request.standbyTasks || !request.warmupTasks)
        return std::nullopt;
    return toTaskSet(*request.activeTasks, *request.standbyTasks, *request.warmupTasks);
}

StreamsMemberMetadata updatedBy(StreamsMemberMetadata metadata, const StreamsHeartbeat& request,
                                const StreamsSender& sender) {
    metadata.clientId = sender.clientId;
    metadata.clientHost = sender.clientHost;
    if (request.instanceId)
        metadata.instanceId = request.instanceId;
    if (request.rackId)
        metadata.rackId = request.rackId;
    if (request.rebalanceTimeoutMs != -1)
        metadata.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    if (request.topology)
        metadata.topologyEpoch = request.topology->epoch;
    if (request.processId)
        metadata.processId = *request.processId;
    if (request.userEndpoint)
        metadata.endpoint.emplace(request.userEndpoint->host, request.userEndpoint->port);
    else if (request.memberEpoch == kJoinEpoch)
        metadata.endpoint.reset();
    if (request.clientTags) {
        metadata.tags.clear();
        for (const auto& tag : *request.clientTags)
            metadata.tags[tag.key] = tag.value;
    }
    return metadata;
}

GroupResult<void> checkReportedTasks(const StreamsHeartbeat& request, const TopologyPlan& plan) {
    for (const auto* entries : {&request.activeTasks, &request.standbyTasks, &request.warmupTasks}) {
        if (plan.obstacle || !*entries)
            continue;
        for (const auto& entry : **entries) {
            const auto tasks = plan.tasks.find(entry.subtopologyId);
            if (tasks == plan.tasks.end())
                return invalidHeartbeat(fmt::format("The topology has no subtopology {}.", entry.subtopologyId));
            for (const auto partition : entry.partitions)
                if (partition < 0 || partition >= tasks->second.count)
                    return invalidHeartbeat(
                        fmt::format("The topology has no task {}_{}.", entry.subtopologyId, partition));
        }
    }
    for (const auto* offsets : {&request.taskOffsets, &request.taskEndOffsets}) {
        if (!*offsets)
            continue;
        std::set<std::pair<std::string_view, PartitionIndex>> seen;
        for (const auto& each : **offsets)
            if (!seen.emplace(each.subtopologyId, each.partition).second)
                return invalidHeartbeat(fmt::format("Task {}_{} has two offsets.", each.subtopologyId, each.partition));
    }
    return {};
}

} // namespace broker::groups
