#pragma once
// One share group (KIP-932), exactly as its records in __consumer_offsets describe it, and those records. Pure.
//
// Members never have to give a partition up before another gets it, so each takes its target assignment with its next
// heartbeat. A partition is assigned only after the share coordinator has initialized its state.

#include "embedded-broker/groups/consumer_group.h"
#include "embedded-broker/groups/group_records.h"

#include <unordered_map>

namespace broker::groups {

struct ShareSubscription {
    std::optional<std::string> rackId;
    std::string clientId;
    std::string clientHost;
    std::set<std::string> topics;
    bool operator==(const ShareSubscription&) const = default;
};

struct ShareAssignment {
    std::int32_t epoch = kJoinEpoch;
    std::int32_t previousEpoch = -1;
    PartitionSet partitions;
    bool operator==(const ShareAssignment&) const = default;
};

struct ShareMember {
    ShareSubscription subscription;
    ShareAssignment current;
    PartitionSet target;
    bool operator==(const ShareMember&) const = default;
};

/// For which partitions the share coordinator has, or may have, state of the group.
struct ShareStateIndex {
    PartitionSet initializing;
    PartitionSet initialized;
    std::set<Uuid> deleting;
    std::map<Uuid, std::string> topicNames; ///< of all topics above
    bool operator==(const ShareStateIndex&) const = default;

    /// Forgets the topic's partitions and whether it is being deleted. Its name stays until the index is stored.
    void eraseTopic(const Uuid& topicId);
};

struct ShareGroup {
    std::int32_t epoch = 1;
    std::int64_t metadataHash = 0;
    std::int32_t assignmentEpoch = 1;
    WallMs assignedAt = 0; ///< 0 = unknown
    std::map<std::string, ShareMember> members;
    ShareStateIndex index;
    bool operator==(const ShareGroup&) const = default;

    [[nodiscard]] GroupState state() const { return members.empty() ? GroupState::Empty : GroupState::Stable; }
    [[nodiscard]] std::set<std::string> subscribedTopics() const;
};
using ShareGroupMap = std::unordered_map<std::string, ShareGroup>;

[[nodiscard]] GroupRecord shareEpochRecord(const std::string& groupId, std::int32_t epoch, std::int64_t metadataHash);
[[nodiscard]] GroupRecord shareAssignmentEpochRecord(const std::string& groupId, std::int32_t epoch, WallMs assignedAt);
[[nodiscard]] GroupRecord shareIndexRecord(const std::string& groupId, const ShareStateIndex& index);
[[nodiscard]] GroupRecord shareSubscriptionRecord(const std::string& groupId, const std::string& memberId,
                                                  const ShareSubscription& subscription);
[[nodiscard]] GroupRecord shareTargetRecord(const std::string& groupId, const std::string& memberId,
                                            const PartitionSet& target);
[[nodiscard]] GroupRecord shareCurrentRecord(const std::string& groupId, const std::string& memberId,
                                             const ShareAssignment& current);
/// Tombstones come in the order that Apache Kafka insists on when it loads them.
[[nodiscard]] std::vector<GroupRecord> shareMemberTombstones(const std::string& groupId, const std::string& memberId);
/// For a group without members.
[[nodiscard]] std::vector<GroupRecord> shareGroupTombstones(const std::string& groupId);

/// False for a record of another kind of group.
Result<bool> applyShareRecord(ShareGroupMap& groups, const GroupRecord& record);

} // namespace broker::groups
