#pragma once
// The simple assignor of share groups. Pure.

#include "embedded-broker/groups/share_group.h"

namespace broker::groups {

/// The new target of every member. `topics` has the partitions that can be assigned, by topic name.
///
/// Every partition goes to as few subscribers of its topic as it takes to give each of them one. Members keep their
/// partitions where the balance allows it. If all have the same subscription, the balance is across topics.
[[nodiscard]] std::map<std::string, PartitionSet> assignShares(const std::map<std::string, ShareMember>& members,
                                                               const std::map<std::string, PartitionSet>& topics);

} // namespace broker::groups
