#pragma once
// Membership in the streams groups of one shard: heartbeats, timeouts and task assignments. Every change is a record
// (group_store.h), and no member hears of a task before its record is committed. Loop thread only; owned by GroupShard.

#include "embedded-broker/groups/group_kind.h"
#include "embedded-broker/groups/member_deadlines.h"
#include "embedded-broker/groups/rebalance_cause.h"
#include "embedded-broker/groups/streams_heartbeat.h"
#include "embedded-broker/protocol/messages/streams_group_describe_response.h"

namespace broker::groups {

using StreamsDescription = protocol::StreamsGroupDescribeResponse::DescribedGroup;

class StreamsMembers final : public StoredGroups<StreamsGroup> {
public:
    static constexpr std::string_view kType = "streams";
    explicit StreamsMembers(const Seams& seams);

    [[nodiscard]] std::string_view type() const override { return kType; }
    void adopt(const std::string& groupId) override;
    [[nodiscard]] GroupError checkFetcher(const std::string& groupId, const std::optional<std::string>& memberId,
                                          std::int32_t epoch) const override;
    [[nodiscard]] bool keepsOffsets() const override { return true; }
    [[nodiscard]] GroupState state(const std::string& groupId) const override { return groupOf(groupId).state(); }
    void deleteGroup(const std::string& groupId, WriteDone done) override;
    [[nodiscard]] GroupError checkCommitter(const CommitRequest& request, bool transactional) const override;
    [[nodiscard]] std::set<std::string> topicsInUse(const std::string& groupId) const override;
    [[nodiscard]] std::vector<MemberNames> members(const std::string& groupId) const override;
    void disturb(const std::string& groupId, const std::string& evictedMemberId) override;
    void renewSession(const std::string& groupId, const std::string& memberId) override;

    /// The request has passed checkLimits() and validate().
    void heartbeat(const StreamsHeartbeat& request, const StreamsSender& sender, StreamsReply reply);
    /// The committed state.
    [[nodiscard]] GroupResult<StreamsDescription> describe(const std::string& groupId) const;

private:
    /// What is not stored about a member.
    struct MemberRuntime {
        std::optional<std::uint64_t> connection; ///< of its last heartbeat
        std::map<TaskId, Offset> offsets;        ///< of its local state, as it last reported them
        std::map<TaskId, Offset> endOffsets;
    };
    /// A topology's plan, and the state of the cluster that it was made for.
    struct PlannedTopology {
        std::shared_ptr<const TopologyPlan> plan;
        Offset version = 0;
        std::int64_t metadataHash = 0;
    };
    /// What is not stored about a group.
    struct Runtime {
        std::map<std::string, MemberRuntime> members;
        PlannedTopology planned;
        std::shared_ptr<InternalTopicCreation> creation;
        Instant delayedUntil{};                       ///< the end of the initial rebalance delay
        std::optional<std::string> shutdownRequester; ///< kept until the group is empty
        std::int32_t endpointEpoch = 0;
        std::int32_t stableEpoch = 0; ///< The last one that the timeline was told of.
        bool rotatesTargets = false;  ///< The next assignment starts from each member having its neighbor's.
    };

    // streams_members.cpp
    GroupResult<StreamsAnswer> serve(const StreamsHeartbeat& request, const StreamsSender& sender);
    GroupResult<StreamsAnswer> leave(const StreamsHeartbeat& request);
    [[nodiscard]] GroupResult<void> admit(const StreamsGroup& group, const StreamsHeartbeat& request,
                                          const std::optional<TaskSet>& owned) const;
    void replaceStaticMember(const StreamsHeartbeat& request);
    void removeMember(const std::string& groupId, const std::string& memberId, RebalanceCause cause);
    void missedDeadline(const std::string& groupId, const std::string& memberId, Deadline deadline);
    void dropMemberRuntime(const std::string& groupId, const std::string& memberId);
    void dropRuntime(const std::string& groupId);
    /// A number such as "streams.session.timeout.ms": the group's own, or the broker's.
    [[nodiscard]] std::int32_t setting(const std::string& groupId, const char* name, std::int32_t fallback) const;

    // streams_members_assignment.cpp
    [[nodiscard]] GroupResult<PlannedTopology> planFor(const std::string& groupId,
                                                       const StreamsTopology& topology) const;
    /// Stages the member's metadata, and a new group epoch if the assignment may have to change.
    void updateMember(const StreamsHeartbeat& request, const StreamsSender& sender);
    /// Says why, if the assignment has to wait.
    std::optional<StreamsStatus> updateTargets(const std::string& groupId);
    /// True if the member's assigned tasks changed.
    bool reconcile(const std::string& groupId, const std::string& memberId, const std::optional<TaskSet>& owned);

    // streams_members_answers.cpp
    [[nodiscard]] std::vector<StreamsStatus> statusesOf(const StreamsHeartbeat& request, const StreamsSender& sender,
                                                        const std::optional<StreamsStatus>& delay) const;
    void listEndpoints(const std::string& groupId, protocol::StreamsGroupHeartbeatResponse& response) const;

    MemberDeadlines m_deadlines;
    std::unordered_map<std::string, Runtime> m_runtimes;
};

/// For GroupCoordinator::addKind().
[[nodiscard]] std::unique_ptr<GroupKind> makeStreamsMembers(const GroupKind::Seams& seams);

/// Names in EpochBasis::config.
inline constexpr const char* kStandbyReplicasKey = "num.standby.replicas";
inline constexpr const char* kRackTagsKey = "rack.aware.assignment.tags";

} // namespace broker::groups
