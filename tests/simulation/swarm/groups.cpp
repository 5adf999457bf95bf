// The three protocols by which a member keeps its place in a group. Classic and consumer members may share one.

#include "embedded-broker/protocol/messages/consumer_group_describe_request.h"
#include "embedded-broker/protocol/messages/consumer_group_describe_response.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_response.h"
#include "embedded-broker/protocol/messages/consumer_protocol_assignment.h"
#include "embedded-broker/protocol/messages/consumer_protocol_subscription.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/describe_groups_response.h"
#include "embedded-broker/protocol/messages/heartbeat_request.h"
#include "embedded-broker/protocol/messages/heartbeat_response.h"
#include "embedded-broker/protocol/messages/join_group_request.h"
#include "embedded-broker/protocol/messages/join_group_response.h"
#include "embedded-broker/protocol/messages/leave_group_request.h"
#include "embedded-broker/protocol/messages/leave_group_response.h"
#include "embedded-broker/protocol/messages/streams_group_describe_request.h"
#include "embedded-broker/protocol/messages/streams_group_describe_response.h"
#include "embedded-broker/protocol/messages/streams_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/streams_group_heartbeat_response.h"
#include "embedded-broker/protocol/messages/sync_group_request.h"
#include "embedded-broker/protocol/messages/sync_group_response.h"
#include "embedded-broker/protocol/record_frame.h"
#include "tests/simulation/swarm/group_member.h"

namespace tests::swarm {

namespace {

constexpr int kSessionMs = 2000;

std::vector<int> partitionsIn(const broker::Slice& assignment) {
    if (assignment.size() == 0)
        return {};
    protocol::Reader reader(assignment);
    const auto topics = protocol::ConsumerProtocolAssignment::decode(reader, reader.int16()).value().assignedPartitions;
    return topics.empty() ? std::vector<int>() : topics[0].partitions;
}

class ClassicMember final : public GroupMember {
public:
    using GroupMember::GroupMember;

private:
    Async<> heartbeat() override {
        if (!m_joined)
            co_return m_joined = co_await join();
        protocol::HeartbeatRequest request;
        request.groupId = group();
        request.generationId = epoch;
        request.memberId = memberId;
        request.groupInstanceId = instanceId();
        const auto answer = co_await call<protocol::HeartbeatResponse>(coordinator, request, 4);
        m_joined = errorOf(answer) == KafkaError::None || isRetriable(errorOf(answer));
        co_return handle(errorOf(answer));
    }

    Async<> join() {
        protocol::ConsumerProtocolSubscription subscription;
        subscription.topics = {"log"};
        protocol::JoinGroupRequest request;
        request.groupId = group();
        request.sessionTimeoutMs = request.rebalanceTimeoutMs = kSessionMs;
        request.memberId = m_joiningAs;
        request.groupInstanceId = instanceId();
        request.protocolType = "consumer";
        request.protocols.emplace_back().name = "in-turn";
        request.protocols.back().metadata = protocol::encodeCoordinatorValue(subscription, 3);
        const auto joined =
            co_await call<protocol::JoinGroupResponse>(coordinator, request, 7, milliseconds(2 * kSessionMs));
        if (errorOf(joined) == KafkaError::MemberIdRequired || errorOf(joined) == KafkaError::None)
            m_joiningAs = joined->memberId;
        if (errorOf(joined) == KafkaError::UnknownMemberId || errorOf(joined) == KafkaError::FencedInstanceId)
            m_joiningAs.clear();
        if (!handle(errorOf(joined)))
            co_return false;

        protocol::SyncGroupRequest sync;
        sync.groupId = group();
        sync.generationId = joined->generationId;
        sync.memberId = m_joiningAs;
        sync.groupInstanceId = instanceId();
        const int members = static_cast<int>(joined->members.size());
        for (int i = 0; i < members; ++i) {
            protocol::ConsumerProtocolAssignment assignment;
            assignment.assignedPartitions.emplace_back().topic = "log";
            for (int partition = 0; partition < stage.partitions(); ++partition)
                if ((partition + sync.generationId) % members == i)
                    assignment.assignedPartitions[0].partitions.push_back(partition);
            sync.assignments.emplace_back().memberId = joined->members[i].memberId;
            sync.assignments.back().assignment = protocol::encodeCoordinatorValue(assignment, 3);
        }
        const auto synced = co_await call<protocol::SyncGroupResponse>(coordinator, sync, 4, milliseconds(kSessionMs));
        if (!handle(errorOf(synced)))
            co_return false;
        memberId = m_joiningAs;
        owned.clear();
        enter(sync.generationId);
        own(partitionsIn(synced->assignment));
        co_return true;
    }

    Async<> leave() override {
        protocol::LeaveGroupRequest request;
        request.groupId = group();
        request.members.emplace_back().memberId = std::exchange(m_joiningAs, {});
        request.members.back().groupInstanceId = instanceId();
        m_joined = false;
        if (instanceId() && between(0, 1) == 0)
            co_return true; // A static member that closes says nothing, but an operator may remove it.
        const auto answer = co_await call<protocol::LeaveGroupResponse>(coordinator, request, 5);
        co_return answer.has_value();
    }

    Async<std::vector<int>> describe() override {
        protocol::DescribeGroupsRequest request;
        request.groups = {group()};
        std::vector<int> all;
        if (const auto answer = co_await call<protocol::DescribeGroupsResponse>(coordinator, request, 6))
            for (const auto& member : answer->groups.at(0).members)
                std::ranges::copy(partitionsIn(member.memberAssignment), std::back_inserter(all));
        co_return all;
    }

    std::string m_joiningAs;
    bool m_joined = false;
};

/// Its line may also set `regex`, to subscribe by pattern, and `assignor`.
class ConsumerMember final : public GroupMember {
public:
    using GroupMember::GroupMember;

private:
    [[nodiscard]] protocol::ConsumerGroupHeartbeatRequest heartbeatIn(int memberEpoch) const {
        protocol::ConsumerGroupHeartbeatRequest request;
        request.groupId = group();
        request.memberId = memberId;
        request.memberEpoch = memberEpoch;
        request.instanceId = instanceId();
        return request;
    }

    Async<> heartbeat() override {
        if (memberId.empty())
            memberId = fmt::format("member-{}", ++stage.lastId);
        auto request = heartbeatIn(epoch);
        request.rebalanceTimeoutMs = kSessionMs;
        if (spec().number("regex") != 0)
            request.subscribedTopicRegex = "lo[gG]";
        else
            request.subscribedTopicNames.emplace().emplace_back("log");
        if (const auto assignor = spec().word("assignor"); !assignor.empty())
            request.serverAssignor = assignor;
        request.topicPartitions.emplace();
        if (!owned.empty()) {
            request.topicPartitions->emplace_back().topicId = m_topicId;
            request.topicPartitions->back().partitions = owned;
        }
        const auto answer = co_await call<protocol::ConsumerGroupHeartbeatResponse>(coordinator, request, 1);
        const auto error = errorOf(answer);
        if (!handle(error)) {
            if (!isRetriable(error)) {
                epoch = 0;
                owned.clear();
            }
            co_return false;
        }
        enter(answer->memberEpoch);
        if (answer->assignment && answer->assignment->topicPartitions.empty()) {
            own({});
        } else if (answer->assignment) {
            m_topicId = answer->assignment->topicPartitions[0].topicId;
            own(answer->assignment->topicPartitions[0].partitions);
        }
        co_return true;
    }

    Async<> leave() override {
        const auto request = heartbeatIn(leavingEpoch());
        const auto answer = co_await call<protocol::ConsumerGroupHeartbeatResponse>(coordinator, request, 1);
        co_return answer.has_value();
    }

    Async<std::vector<int>> describe() override {
        protocol::ConsumerGroupDescribeRequest request;
        request.groupIds = {group()};
        std::vector<int> all;
        if (const auto answer = co_await call<protocol::ConsumerGroupDescribeResponse>(coordinator, request, 1))
            for (const auto& member : answer->groups.at(0).members)
                for (const auto& topic : member.assignment.topicPartitions)
                    std::ranges::copy(topic.partitions, std::back_inserter(all));
        co_return all;
    }

    broker::Uuid m_topicId;
};

/// An application of two subtopologies. The first reads "log", and its active tasks are the member's partitions.
class StreamsMember final : public GroupMember {
public:
    using GroupMember::GroupMember;

private:
    using Request = protocol::StreamsGroupHeartbeatRequest;
    using Tasks = std::vector<Request::TaskIds>;

    template <class List>
    static std::vector<int> partitionsOfLog(const List& tasks) {
        const auto first = std::ranges::find(tasks, "0", &List::value_type::subtopologyId);
        return first == tasks.end() ? std::vector<int>() : first->partitions;
    }

    static Request::Topology topology() {
        Request::Topology topology;
        topology.subtopologies.resize(2);
        auto& first = topology.subtopologies[0];
        first.subtopologyId = "0";
        first.sourceTopics = {"log"};
        first.repartitionSinkTopics = {"streams-repartition"};
        first.stateChangelogTopics.emplace_back().name = "streams-changelog";
        auto& second = topology.subtopologies[1];
        second.subtopologyId = "1";
        second.repartitionSourceTopics.emplace_back().name = "streams-repartition";
        second.copartitionGroups.emplace_back().repartitionSourceTopics = {0};
        return topology;
    }

    [[nodiscard]] Request heartbeatIn(int memberEpoch) const {
        Request request;
        request.groupId = group();
        request.memberId = memberId;
        request.memberEpoch = memberEpoch;
        request.instanceId = instanceId();
        return request;
    }

    Async<> heartbeat() override {
        if (memberId.empty())
            memberId = fmt::format("member-{}", ++stage.lastId);
        auto request = heartbeatIn(epoch);
        if (epoch == 0) {
            m_tasks = {};
            request.rebalanceTimeoutMs = kSessionMs;
            request.topology = topology();
            request.processId = name();
            request.userEndpoint = {name(), 0, {}};
        }
        std::tie(request.activeTasks, request.standbyTasks, request.warmupTasks) = std::tuple_cat(m_tasks);
        request.taskOffsets.emplace(); // Its stores have always caught up.
        for (const auto& tasks : m_tasks)
            for (const int partition : partitionsOfLog(tasks))
                request.taskOffsets->push_back({"0", partition, 0, {}});
        request.taskEndOffsets = request.taskOffsets;
        const auto answer = co_await call<protocol::StreamsGroupHeartbeatResponse>(coordinator, request, 1);
        const auto error = errorOf(answer);
        if (!handle(error)) {
            // Apache Kafka does not repeat the tasks of a response that was lost.
            const auto likeKafka = std::ranges::count(stage.plan.steps, "like-kafka", &Line::verb) > 0;
            if (!isRetriable(error) || likeKafka) {
                epoch = 0;
                owned.clear();
            }
            co_return false;
        }
        enter(answer->memberEpoch);
        if (!answer->activeTasks)
            co_return true;
        m_tasks = {};
        const std::array lists{&answer->activeTasks, &answer->standbyTasks, &answer->warmupTasks};
        for (std::size_t role = 0; role < lists.size(); ++role)
            for (const auto& each : lists[role]->value())
                m_tasks[role].push_back({each.subtopologyId, each.partitions, {}});
        own(partitionsOfLog(m_tasks[0]));
        co_return true;
    }

    Async<> leave() override {
        const auto request = heartbeatIn(leavingEpoch());
        const auto answer = co_await call<protocol::StreamsGroupHeartbeatResponse>(coordinator, request, 1);
        co_return answer.has_value();
    }

    Async<std::vector<int>> describe() override {
        protocol::StreamsGroupDescribeRequest request;
        request.groupIds = {group()};
        std::vector<int> all;
        if (const auto answer = co_await call<protocol::StreamsGroupDescribeResponse>(coordinator, request, 1))
            for (const auto& member : answer->groups.at(0).members)
                std::ranges::copy(partitionsOfLog(member.assignment.activeTasks), std::back_inserter(all));
        co_return all;
    }

    std::array<Tasks, 3> m_tasks; ///< active, standby and warm-up
};

} // namespace

std::unique_ptr<Client> makeGroupMember(Stage& stage, const Line& spec, int number) {
    if (spec.word("kind") == "classic")
        return std::make_unique<ClassicMember>(stage, spec, number);
    if (spec.word("kind") == "streams")
        return std::make_unique<StreamsMember>(stage, spec, number);
    return std::make_unique<ConsumerMember>(stage, spec, number);
}

} // namespace tests::swarm
