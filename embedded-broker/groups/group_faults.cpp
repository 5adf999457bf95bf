// What the lab does to groups of all kinds: forced rebalances, evictions, and a coordinator that seems to load.
#include "embedded-broker/groups/group_coordinator.h"

#include <algorithm>

namespace broker::groups {
namespace {

bool namesMember(const std::vector<MemberNames>& names, const std::string& memberId) {
    return std::ranges::find(names, memberId, &MemberNames::memberId) != names.end();
}

} // namespace

std::pair<GroupShard*, GroupError> GroupCoordinator::shardServing(const std::string& groupId, std::string_view clientId,
                                                                  const std::string& memberId) const {
    const auto found = shardOf(groupId);
    if (!m_seemsLoading || !found.first || !m_seemsLoading(groupId, clientId))
        return found;
    found.first->keepAlive(groupId, memberId); // No session runs out while a coordinator really loads.
    return {nullptr, GroupError::CoordinatorLoadInProgress};
}

GroupResult<std::vector<MemberNames>> GroupCoordinator::members(const std::string& groupId) const {
    const auto [shard, error] = shardOf(groupId);
    if (!shard)
        return refusal(error);
    return shard->members(groupId);
}

void GroupCoordinator::disturb(const std::string& groupId, const std::string& evictedMemberId, WriteDone done) {
    const auto [shard, error] = shardOf(groupId);
    if (!shard)
        return done(error);
    shard->disturb(groupId, evictedMemberId, std::move(done));
}

GroupResult<std::vector<MemberNames>> GroupShard::members(const std::string& groupId) const {
    if (const GroupKind* kind = m_store.kindOf(groupId))
        return kind->members(groupId);
    const Entry* entry = find(groupId);
    if (!entry)
        return refusal(GroupError::GroupIdNotFound);
    std::vector<MemberNames> names;
    names.reserve(entry->group.members().size());
    for (const auto& [id, member] : entry->group.members())
        names.push_back({id, member.groupInstanceId, member.clientId});
    return names;
}

void GroupShard::disturb(const std::string& groupId, const std::string& evictedMemberId, WriteDone done) {
    const auto names = members(groupId);
    if (!names || names->empty() || (!evictedMemberId.empty() && !namesMember(*names, evictedMemberId)))
        return done(GroupError::UnknownMemberId);
    if (GroupKind* kind = m_store.kindOf(groupId)) {
        kind->disturb(groupId, evictedMemberId);
        return m_store.flush(groupId, std::move(done));
    }
    done(m_members.disturb(find(groupId)->group, evictedMemberId));
}

void GroupShard::keepAlive(const std::string& groupId, const std::string& memberId) {
    if (GroupKind* kind = m_store.kindOf(groupId)) {
        if (namesMember(kind->members(groupId), memberId))
            kind->renewSession(groupId, memberId);
    } else if (Entry* entry = find(groupId)) {
        if (ClassicMember* member = entry->group.member(memberId); member && !member->isNew)
            m_members.scheduleSession(entry->group, *member, member->sessionTimeoutMs);
    }
}

GroupError GroupMembers::disturb(ClassicGroup& group, const std::string& evictedMemberId) {
    if (!evictedMemberId.empty()) {
        removeMember(group, evictedMemberId, GroupError::UnknownMemberId, RebalanceCause::Fault);
        memberGone(group);
    } else if (group.canRebalance()) {
        recordRebalance(group.groupId(), group.generation() + 1, {RebalanceCause::Fault});
        prepareRebalance(group);
    } else {
        return GroupError::RebalanceInProgress;
    }
    return GroupError::None;
}

std::vector<MemberNames> ConsumerMembers::members(const std::string& groupId) const {
    std::vector<MemberNames> names;
    names.reserve(groupOf(groupId).members().size());
    for (const auto& [id, member] : groupOf(groupId).members())
        names.push_back({id, member.metadata.instanceId, member.metadata.clientId});
    return names;
}

void ConsumerMembers::disturb(const std::string& groupId, const std::string& evictedMemberId) {
    if (!evictedMemberId.empty()) {
        recordTrigger(groupId, evictedMemberId, RebalanceCause::Fault);
        return removeMembers(groupId, {evictedMemberId});
    }
    recordRebalance(groupId, groupOf(groupId).epoch + 1, {RebalanceCause::Fault});
    m_runtimes[groupId].rotatesTargets = true;
    updateGroupEpoch(groupId, true);
}

} // namespace broker::groups
