// What is answered from a streams group without changing it: statuses, endpoints, descriptions, and who may commit.
#include "embedded-broker/groups/group_shard.h"
#include "embedded-broker/groups/streams_assignor.h"
#include "embedded-broker/groups/streams_members.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::groups {
namespace {

using DescribeResponse = protocol::StreamsGroupDescribeResponse;
using EndpointPartitions = std::vector<protocol::StreamsGroupHeartbeatResponse::TopicPartition>;

std::vector<std::string> sortedNames(std::vector<std::string> names) {
    std::ranges::sort(names);
    return names;
}

/// `plan` is null unless the topology can run; partition counts are then as the application sent them.
std::vector<DescribeResponse::TopicInfo> describeInternalTopics(const std::vector<InternalTopic>& topics,
                                                                const TopologyPlan* plan) {
    std::vector<DescribeResponse::TopicInfo> described;
    described.reserve(topics.size());
    for (const auto& topic : topics) {
        auto& each = described.emplace_back();
        each.name = topic.name;
        each.partitions = plan ? plan->partitions.at(topic.name) : topic.partitions;
        each.replicationFactor = topic.replicationFactor;
        for (const auto& config : topic.topicConfigs)
            each.topicConfigs.push_back({config.key, config.value, {}});
    }
    std::ranges::sort(described, {}, &DescribeResponse::TopicInfo::name);
    return described;
}

StreamsDescription::Topology describeTopology(const StreamsTopology& topology, const ClusterView& cluster) {
    const auto planned = planTopology(topology, cluster);
    const TopologyPlan* plan = planned && !planned->obstacle ? &*planned : nullptr;
    StreamsDescription::Topology described;
    described.epoch = topology.epoch;
    auto& subtopologies = described.subtopologies.emplace();
    for (const auto& subtopology : topology.subtopologies) {
        auto& each = subtopologies.emplace_back();
        each.subtopologyId = subtopology.subtopologyId;
        each.sourceTopics = sortedNames(subtopology.sourceTopics);
        each.repartitionSinkTopics = sortedNames(subtopology.repartitionSinkTopics);
        each.repartitionSourceTopics = describeInternalTopics(subtopology.repartitionSourceTopics, plan);
        each.stateChangelogTopics = describeInternalTopics(subtopology.stateChangelogTopics, plan);
    }
    std::ranges::sort(subtopologies, {}, &StreamsDescription::Topology::Subtopology::subtopologyId);
    return described;
}

std::vector<DescribeResponse::TaskOffset> describeTaskOffsets(const std::map<TaskId, Offset>& offsets) {
    std::vector<DescribeResponse::TaskOffset> described;
    described.reserve(offsets.size());
    for (const auto& [id, offset] : offsets)
        described.push_back({id.subtopology, id.partition, offset, {}});
    return described;
}

StreamsDescription::Member describeStreamsMember(const std::string& memberId, const StreamsMember& member) {
    const StreamsMemberMetadata& metadata = member.metadata;
    StreamsDescription::Member described;
    described.memberId = memberId;
    described.memberEpoch = member.current.epoch;
    described.instanceId = metadata.instanceId;
    described.rackId = metadata.rackId;
    described.clientId = metadata.clientId;
    described.clientHost = metadata.clientHost;
    described.topologyEpoch = metadata.topologyEpoch;
    described.processId = metadata.processId;
    if (metadata.endpoint)
        described.userEndpoint = DescribeResponse::Endpoint{metadata.endpoint->first, metadata.endpoint->second, {}};
    for (const auto& [name, text] : metadata.tags)
        described.clientTags.push_back({name, text, {}});
    listTasks(tasksOf(member.current.assigned), described.assignment);
    listTasks(member.target, described.targetAssignment);
    return described;
}

} // namespace

std::vector<StreamsStatus> StreamsMembers::statusesOf(const StreamsHeartbeat& request, const StreamsSender& sender,
                                                      const std::optional<StreamsStatus>& delay) const {
    const StreamsGroup& group = groupOf(request.groupId);
    const StreamsMemberMetadata& member = group.member(request.memberId)->metadata;
    const Runtime& runtime = m_runtimes.at(request.groupId);
    std::vector<StreamsStatus> statuses;
    if (member.topologyEpoch < group.topology()->epoch)
        statuses.push_back(
            {StreamsStatusCode::StaleTopology, fmt::format("The member has topology epoch {}, but the group has {}.",
                                                           member.topologyEpoch, group.topology()->epoch)});
    if (delay)
        statuses.push_back(*delay);
    if (const auto& obstacle = runtime.planned.plan->obstacle)
        statuses.push_back(*obstacle);
    if (runtime.shutdownRequester)
        statuses.push_back(
            {StreamsStatusCode::ShutdownApplication,
             fmt::format("Member {} has asked the whole application to stop.", *runtime.shutdownRequester)});
    std::set<std::string> missingTags;
    if (sender.version >= 1 && group.basis.config.contains(kRackTagsKey))
        for (const auto& tag : m_seams.cluster.groupList(request.groupId, "streams.rack.aware.assignment.tags"))
            if (!member.tags.contains(tag))
                missingTags.insert(tag);
    if (!missingTags.empty())
        statuses.push_back({StreamsStatusCode::MissingClientTags,
                            "Set these tags with client.tag.NAME: " + summarizeNames(missingTags) + "."});
    return statuses;
}

void StreamsMembers::listEndpoints(const std::string& groupId,
                                   protocol::StreamsGroupHeartbeatResponse& response) const {
    const StreamsGroup& group = groupOf(groupId);
    auto& endpoints = response.partitionsByUserEndpoint.emplace();
    std::map<std::string, std::vector<TopicFacts>> inputs; // by subtopology
    for (const auto& [name, subtopology] : group.readers())
        if (const auto topic = m_seams.cluster.topic(name))
            inputs[subtopology].push_back(*topic);
    const auto list = [&inputs](const TaskSet& tasks, TaskRole role, EndpointPartitions& partitions) {
        std::vector<DescribeResponse::TaskIds> entries;
        listTasks(tasks, role, entries);
        for (const auto& entry : entries) {
            for (const auto& topic : inputs[entry.subtopologyId]) {
                const auto end = std::ranges::lower_bound(entry.partitions, topic.partitions);
                if (end != entry.partitions.begin())
                    partitions.push_back({std::string(topic.name), {entry.partitions.begin(), end}, {}});
            }
        }
    };
    for (const auto& [memberId, member] : group.members()) {
        if (!member.metadata.endpoint)
            continue;
        auto& each = endpoints.emplace_back();
        std::tie(each.userEndpoint.host, each.userEndpoint.port) = *member.metadata.endpoint;
        const TaskSet tasks = tasksOf(member.current.assigned);
        list(tasks, TaskRole::Active, each.activePartitions);
        list(tasks, TaskRole::Standby, each.standbyPartitions);
        list(tasks, TaskRole::Warmup, each.standbyPartitions);
    }
}

GroupResult<StreamsDescription> StreamsMembers::describe(const std::string& groupId) const {
    const StreamsGroup* group = TRY(committed(groupId));
    StreamsDescription described;
    described.groupId = groupId;
    described.groupState = toString(group->state());
    described.groupEpoch = group->epoch;
    described.assignmentEpoch = group->assignmentEpoch;
    described.assignorName = kStreamsAssignorName;
    if (group->topology())
        described.topology = describeTopology(*group->topology(), m_seams.cluster);
    const auto runtime = m_runtimes.find(groupId);
    for (const auto& [memberId, member] : group->members()) {
        auto& each = described.members.emplace_back(describeStreamsMember(memberId, member));
        if (runtime == m_runtimes.end() || !runtime->second.members.contains(memberId))
            continue;
        const MemberRuntime& reported = runtime->second.members.at(memberId);
        each.taskOffsets = describeTaskOffsets(reported.offsets);
        each.taskEndOffsets = describeTaskOffsets(reported.endOffsets);
    }
    return described;
}

std::vector<MemberNames> StreamsMembers::members(const std::string& groupId) const {
    std::vector<MemberNames> names;
    names.reserve(groupOf(groupId).members().size());
    for (const auto& [id, member] : groupOf(groupId).members())
        names.push_back({id, member.metadata.instanceId, member.metadata.clientId});
    return names;
}

std::set<std::string> StreamsMembers::topicsInUse(const std::string& groupId) const {
    const StreamsGroup& group = groupOf(groupId);
    std::set<std::string> topics;
    if (!group.members().empty())
        for (const auto& [name, subtopology] : group.readers())
            topics.insert(name);
    return topics;
}

GroupError StreamsMembers::checkCommitter(const CommitRequest& request, bool transactional) const {
    const StreamsGroup& group = groupOf(request.groupId);
    const std::int32_t epoch = request.generationId;
    if (epoch < 0 && group.members().empty())
        return GroupError::None;
    if (transactional && epoch == -1 && request.memberId.empty() && !request.groupInstanceId)
        return GroupError::None; // producers from before KIP-447 name no member
    const StreamsMember* member = group.member(request.memberId);
    if (!member)
        return GroupError::UnknownMemberId;
    if (!transactional && !request.knowsMemberEpochs)
        return GroupError::UnsupportedVersion;
    // A commit may cross the heartbeat that bumps the epoch. That is harmless for tasks that have not moved.
    const CurrentTasks& current = member->current;
    const auto unmoved = [&](const CommitRequest::Item& item) {
        const auto reader = group.readers().find(item.tp.topic);
        if (item.error != GroupError::None || reader == group.readers().end())
            return item.error != GroupError::None;
        const RoleTask task{TaskRole::Active, {reader->second, item.tp.partition}};
        const TaskEpochs& tasks = current.assigned.contains(task) ? current.assigned : current.revoking;
        const auto since = tasks.find(task);
        return since != tasks.end() && since->second <= epoch;
    };
    if (epoch == current.epoch || (epoch < current.epoch && std::ranges::all_of(request.items, unmoved)))
        return GroupError::None;
    return request.knowsMemberEpochs ? GroupError::StaleMemberEpoch : GroupError::IllegalGeneration;
}

GroupError StreamsMembers::checkFetcher(const std::string& groupId, const std::optional<std::string>& memberId,
                                        std::int32_t epoch) const {
    const StreamsGroup* group = findCommitted(groupId);
    if (!group || (!memberId && epoch < 0))
        return GroupError::None;
    const StreamsMember* member = group->member(memberId.value_or(""));
    if (!member)
        return GroupError::UnknownMemberId;
    return epoch == member->current.epoch ? GroupError::None : GroupError::StaleMemberEpoch;
}

} // namespace broker::groups
