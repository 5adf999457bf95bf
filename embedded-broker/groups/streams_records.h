#pragma once
// How streams groups are stored in __consumer_offsets: Kafka's StreamsGroup* records (key types 17 and 19 to 23).

#include "embedded-broker/groups/group_records.h"
#include "embedded-broker/groups/streams_group.h"

#include <unordered_map>

namespace broker::groups {

using StreamsGroupMap = std::unordered_map<std::string, StreamsGroup>;

GroupRecord streamsEpochRecord(const std::string& groupId, std::int32_t epoch, const EpochBasis& basis);
GroupRecord streamsTopologyRecord(const std::string& groupId, const StreamsTopology& topology);
GroupRecord streamsAssignmentEpochRecord(const std::string& groupId, std::int32_t epoch, WallMs assignedAt);
GroupRecord streamsMemberRecord(const std::string& groupId, const std::string& memberId,
                                const StreamsMemberMetadata& metadata);
GroupRecord streamsTargetRecord(const std::string& groupId, const std::string& memberId, const TaskSet& target);
GroupRecord streamsCurrentRecord(const std::string& groupId, const std::string& memberId, const CurrentTasks& current);

/// Keep the order of these tombstones: Apache Kafka fails to load the partition otherwise.
std::vector<GroupRecord> streamsMemberTombstones(const std::string& groupId, const std::string& memberId);
/// For a group without members.
std::vector<GroupRecord> streamsGroupTombstones(const std::string& groupId);
/// Removes all members and moves the group to `epoch`. The lab's rewind appends these to a stopped log.
std::vector<GroupRecord> emptyStreamsGroupRecords(const std::string& groupId, const StreamsGroup& group,
                                                  std::int32_t epoch);

/// The only way in which streams groups change, live and at load alike. False for a record of another kind.
Result<bool> applyStreamsRecord(StreamsGroupMap& groups, const GroupRecord& record);

} // namespace broker::groups
