// What the lab does to groups of both protocols: forced rebalances, evictions, and a coordinator that seems to load.
#include "embedded-broker/groups/group_coordinator.h"

namespace broker::groups {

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
    std::vector<MemberNames> names;
    if (const ConsumerGroup* group = m_store.find(groupId)) {
        for (const auto& [id, member] : group->members())
            names.push_back({id, member.metadata.instanceId, member.metadata.clientId});
    } else if (const Entry* entry = find(groupId)) {
        for (const auto& [id, member] : entry->group.members())
            names.push_back({id, member.groupInstanceId, member.clientId});
    } else {
        return refusal(GroupError::GroupIdNotFound);
    }
    return names;
}

void GroupShard::disturb(const std::string& groupId, const std::string& evictedMemberId, WriteDone done) {
    const auto lacksMember = [&evictedMemberId](const auto& group) {
        return evictedMemberId.empty() ? group.members().empty() : !group.members().contains(evictedMemberId);
    };
    if (const ConsumerGroup* group = m_store.find(groupId)) {
        if (lacksMember(*group))
            return done(GroupError::UnknownMemberId);
        m_consumers.disturb(groupId, evictedMemberId);
        return m_store.flush(groupId, std::move(done));
    }
    Entry* entry = find(groupId);
    if (!entry || lacksMember(entry->group))
        return done(GroupError::UnknownMemberId);
    done(m_members.disturb(entry->group, evictedMemberId));
}

void GroupShard::keepAlive(const std::string& groupId, const std::string& memberId) {
    if (const ConsumerGroup* group = m_store.find(groupId)) {
        if (group->member(memberId))
            m_consumers.renewSession(groupId, memberId);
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
