#pragma once
// Membership in the consumer groups of one shard: heartbeats, timeouts, assignments, and the classic members of a
// group that is migrating. Every change is a record (consumer_store.h), and no member hears of an assignment before
// its record is committed. Loop thread only; owned by GroupShard.

#include "embedded-broker/groups/cluster_view.h"
#include "embedded-broker/groups/consumer_heartbeat.h"
#include "embedded-broker/groups/consumer_store.h"
#include "embedded-broker/groups/group_members.h"

namespace broker::groups {

class ConsumerMembers {
public:
    struct Seams {
        Scheduler& scheduler;
        Random& random;
        const ClusterView& cluster;
        ConsumerStore& store;
        std::function<const ClassicGroup*(const std::string& groupId)> findClassic;
        /// Replaces the classic group with that id. Its offsets stay.
        std::function<void(ClassicGroup group)> replaceClassic;
    };
    ConsumerMembers(const GroupConfig& config, Seams seams)
        : m_config(config)
        , m_seams(std::move(seams)) {}
    ~ConsumerMembers();
    ConsumerMembers(const ConsumerMembers&) = delete;
    ConsumerMembers& operator=(const ConsumerMembers&) = delete;

    /// After a load or a rollback: makes the timers match the group as it is stored.
    void adopt(const std::string& groupId);
    /// The request has passed validate().
    void heartbeat(ConsumerHeartbeat request, ConsumerReply reply);

    // The following require that the consumer group exists.
    void deleteGroup(const std::string& groupId, WriteDone done);
    void classicJoin(const JoinRequest& request, JoinReply reply);
    void classicSync(const SyncRequest& request, SyncReply reply);
    GroupError classicHeartbeat(const std::string& groupId, std::int32_t generationId, const MemberIdentity& identity);
    /// Also how an administrator removes members of either protocol.
    LeaveResult classicLeave(const std::string& groupId, const std::vector<MemberIdentity>& members);
    /// See GroupCoordinator::disturb(). The caller flushes the store.
    void disturb(const std::string& groupId, const std::string& evictedMemberId);
    void renewSession(const std::string& groupId, const std::string& memberId);

private:
    /// A member that misses one of these is removed.
    enum class Deadline : std::uint8_t { Session, Revocation, Join, Sync };
    /// What is not stored about a group.
    struct Runtime {
        std::map<std::string, std::map<Deadline, TimerId>> timers; ///< by member
        std::map<std::string, std::uint64_t> connections;          ///< of each member's last heartbeat
        std::optional<Offset> hashVersion;                         ///< ClusterView::version() when last checked
        std::optional<Offset> regexVersion;
        Instant regexResolvedAt{};
        std::int32_t stableEpoch = 0; ///< The last one that the timeline was told of.
        bool rotatesTargets = false;  ///< The next assignment starts from each member having its neighbor's.
    };
    [[nodiscard]] const ConsumerGroup& groupOf(const std::string& groupId) const {
        return *m_seams.store.find(groupId);
    }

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
    void setDeadline(const std::string& groupId, const std::string& memberId, Deadline deadline, std::int32_t inMs);
    void clearDeadline(const std::string& groupId, const std::string& memberId, Deadline deadline);
    void dropMemberRuntime(const std::string& groupId, const std::string& memberId);
    void dropRuntime(const std::string& groupId);

    // consumer_members_assignment.cpp
    /// True if the member's subscription changed. `mayDescribe` is null for a classic member, which resolves nothing.
    bool updateMember(const std::string& groupId, const std::string& memberId, const MemberMetadata& metadata,
                      const TopicFilter* mayDescribe);
    /// True if any regular expression now matches other topics.
    bool resolveRegexes(const std::string& groupId, const std::string& ownRegex, const TopicFilter& mayDescribe);
    void dropUnusedRegexes(const std::string& groupId);
    [[nodiscard]] std::int64_t metadataHash(const ConsumerGroup& group) const;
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
    Seams m_seams;
    std::unordered_map<std::string, Runtime> m_runtimes;
};

} // namespace broker::groups
