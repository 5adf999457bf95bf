#pragma once
// Membership in the consumer groups of one shard: heartbeats, timeouts, assignments, and the classic members of a
// group that is migrating. Every change is a record (group_store.h), and no member hears of an assignment before
// its record is committed. Loop thread only; owned by GroupShard.

#include "embedded-broker/groups/consumer_records.h"
#include "embedded-broker/groups/group_kind.h"
#include "embedded-broker/groups/group_members.h"
#include "embedded-broker/groups/member_deadlines.h"

namespace broker::groups {

class ConsumerMembers final : public StoredGroups<ConsumerGroup> {
public:
    static constexpr std::string_view kType = "consumer";
    explicit ConsumerMembers(const Seams& seams);

    [[nodiscard]] std::string_view type() const override { return kType; }
    void adopt(const std::string& groupId) override;
    [[nodiscard]] GroupError checkFetcher(const std::string& groupId, const std::optional<std::string>& memberId,
                                          std::int32_t epoch) const override;
    [[nodiscard]] bool keepsOffsets() const override { return true; }
    [[nodiscard]] GroupState state(const std::string& groupId) const override { return groupOf(groupId).state(); }
    void deleteGroup(const std::string& groupId, WriteDone done) override;
    [[nodiscard]] GroupError checkCommitter(const CommitRequest& request, bool transactional) const override;
    [[nodiscard]] std::set<std::string> topicsInUse(const std::string& groupId) const override {
        return groupOf(groupId).subscribedTopics();
    }
    [[nodiscard]] std::vector<MemberNames> members(const std::string& groupId) const override;
    void disturb(const std::string& groupId, const std::string& evictedMemberId) override;
    void renewSession(const std::string& groupId, const std::string& memberId) override;

    /// The request has passed validate().
    void heartbeat(ConsumerHeartbeat request, ConsumerReply reply);

    // The following require that the consumer group exists.
    void classicJoin(const JoinRequest& request, JoinReply reply);
    void classicSync(const SyncRequest& request, SyncReply reply);
    GroupError classicHeartbeat(const std::string& groupId, std::int32_t generationId, const MemberIdentity& identity);
    /// Also how an administrator removes members of either protocol.
    LeaveResult classicLeave(const std::string& groupId, const std::vector<MemberIdentity>& members);

private:
    /// What is not stored about a group.
    struct Runtime {
        std::map<std::string, std::uint64_t> connections; ///< of each member's last heartbeat
        std::optional<Offset> hashVersion;                ///< ClusterView::version() when last checked
        std::optional<Offset> regexVersion;
        Instant regexResolvedAt{};
        std::int32_t stableEpoch = 0; ///< The last one that the timeline was told of.
        bool rotatesTargets = false;  ///< The next assignment starts from each member having its neighbor's.
    };

    // consumer_members.cpp
    GroupResult<ConsumerStatus> serve(const ConsumerHeartbeat& request);
    GroupResult<ConsumerStatus> leave(const ConsumerHeartbeat& request);
    GroupResult<void> createGroup(const ConsumerHeartbeat& request);
    [[nodiscard]] GroupResult<void> admit(const ConsumerGroup& group, const ConsumerHeartbeat& request) const;
    [[nodiscard]] bool hasRoom(const ConsumerGroup& group, const MemberIdentity& identity) const;
    void replaceStaticMember(const std::string& groupId, const MemberIdentity& identity);
    void removeMembers(const std::string& groupId, const std::set<std::string>& memberIds);
    /// Tells the timeline that this member causes the group's next epoch.
    void recordTrigger(const std::string& groupId, const std::string& memberId, RebalanceCause cause,
                       const std::string& reason = {}) const;
    [[nodiscard]] std::int32_t sessionTimeoutMs(const std::string& groupId, const ConsumerMember& member) const;
    void missedDeadline(const std::string& groupId, const std::string& memberId, Deadline deadline);
    void dropMemberRuntime(const std::string& groupId, const std::string& memberId);
    void dropRuntime(const std::string& groupId);

    // consumer_members_assignment.cpp
    /// True if the member's subscription changed. `mayDescribe` is null for a classic member, which resolves nothing.
    bool updateMember(const std::string& groupId, const std::string& memberId, const MemberMetadata& metadata,
                      const TopicFilter* mayDescribe);
    /// True if any regular expression now matches other topics.
    bool resolveRegexes(const std::string& groupId, const std::string& ownRegex, const TopicFilter& mayDescribe);
    void dropUnusedRegexes(const std::string& groupId);
    void updateGroupEpoch(const std::string& groupId, bool membersChanged);
    void updateTargets(const std::string& groupId);
    /// True if the member's assigned partitions changed.
    bool reconcile(const std::string& groupId, const std::string& memberId, const std::optional<PartitionSet>& owned,
                   bool subscriptionChanged);

    // consumer_members_classic.cpp
    GroupResult<void> upgrade(const ClassicGroup& classic, const ConsumerHeartbeat& request);
    [[nodiscard]] bool canDowngrade(const ConsumerGroup& group) const;
    void downgrade(const std::string& groupId, bool rebalance);
    [[nodiscard]] GroupError admitClassic(const JoinRequest& request) const;
    GroupError askToRejoin(const std::string& groupId, const std::string& memberId);

    const GroupConfig& m_config;
    MemberDeadlines m_deadlines;
    std::unordered_map<std::string, Runtime> m_runtimes;
};

} // namespace broker::groups
