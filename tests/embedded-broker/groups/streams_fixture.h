#pragma once
// A coordinator with streams groups, and requests of members of the group "g".

#include "embedded-broker/groups/streams_members.h"
#include "tests/embedded-broker/groups/consumer_fixture.h"

namespace broker::groups {

struct StreamsFixture : ConsumerFixture {
    StreamsFixture() {
        coordinator.addKind(makeStreamsMembers);
        cluster->addPartitions("c", 4);
        reload();
    }

    [[nodiscard]] StreamsMembers& streams() const { return *coordinator.holding<StreamsMembers>("g").value(); }
    [[nodiscard]] const StreamsGroup& stored() const { return *streams().committed("g").value(); }

    /// The topology has four stateful tasks, which read "t", and four stateless ones, which read it too.
    static StreamsHeartbeat beat(const std::string& memberId, std::int32_t epoch = kJoinEpoch,
                                 const TaskSet& owned = {}) {
        StreamsHeartbeat request;
        request.groupId = "g";
        request.memberId = memberId;
        request.memberEpoch = epoch;
        listTasks(owned, TaskRole::Active, request.activeTasks.emplace());
        listTasks(owned, TaskRole::Standby, request.standbyTasks.emplace());
        request.warmupTasks.emplace();
        if (epoch != kJoinEpoch)
            return request;
        request.processId = memberId;
        request.rebalanceTimeoutMs = 30'000;
        request.topology = StreamsHeartbeat::Topology{};
        auto& subtopologies = request.topology->subtopologies;
        subtopologies.resize(2);
        subtopologies[0].subtopologyId = "0";
        subtopologies[0].stateChangelogTopics.emplace_back().name = "c";
        subtopologies[1].subtopologyId = "1";
        subtopologies[0].sourceTopics = subtopologies[1].sourceTopics = {"t"};
        return request;
    }

    void post(const StreamsHeartbeat& request, std::uint64_t connection, StreamsReply reply) const {
        const auto members = coordinator.serving<StreamsMembers>("g", {}, request.memberId);
        if (!members)
            return reply(std::unexpected(members.error()));
        (*members)->heartbeat(request, {"client", "/host", connection}, std::move(reply));
    }
    GroupResult<StreamsAnswer> ask(const StreamsHeartbeat& request, std::uint64_t connection = 1) {
        std::optional<GroupResult<StreamsAnswer>> answer;
        post(request, connection, [&answer](GroupResult<StreamsAnswer> result) { answer = std::move(result); });
        scheduler.run();
        return answer.value();
    }
    GroupError refusalOf(const StreamsHeartbeat& request) {
        const auto result = ask(request);
        return result ? GroupError::None : result.error().error;
    }
    static std::optional<TaskSet> tasksIn(const StreamsAnswer& answer) {
        const auto& response = answer.response;
        if (!response.activeTasks)
            return std::nullopt;
        return toTaskSet(*response.activeTasks, response.standbyTasks.value(), response.warmupTasks.value());
    }
};

} // namespace broker::groups
