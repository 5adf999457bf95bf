// Where the protocols meet: a group ID belongs to one kind of group, and its offsets stay when that changes.
#include "embedded-broker/groups/group_shard.h"
#include "embedded-broker/groups/member_answers.h"
#include "embedded-broker/groups/reconciliation.h"

#include <algorithm>

namespace broker::groups {
namespace {

GroupError wrongEpoch(const ConsumerMember& member) {
    return member.metadata.classic ? GroupError::IllegalGeneration : GroupError::StaleMemberEpoch;
}

} // namespace

void GroupShard::join(JoinRequest request, JoinReply reply) {
    if (GroupKind* kind = m_store.kindOf(request.groupId)) {
        const bool givesWay = kind->keepsOffsets() && kind->state(request.groupId) == GroupState::Empty;
        if (const auto error = m_members.validateJoin(request, !givesWay); error != GroupError::None)
            return reply(joinError(error, request.memberId));
        if (!givesWay && kind == m_consumers)
            return m_consumers->classicJoin(request, std::move(reply));
        if (!givesWay)
            return reply(joinError(GroupError::InconsistentGroupProtocol, request.memberId));
        kind->deleteGroup(request.groupId, [](GroupError) {});
    }
    m_members.join(std::move(request), std::move(reply));
}

void GroupShard::sync(SyncRequest request, SyncReply reply) {
    if (m_consumers->has(request.groupId))
        return m_consumers->classicSync(request, std::move(reply));
    m_members.sync(std::move(request), std::move(reply));
}

GroupError GroupShard::heartbeat(const std::string& groupId, std::int32_t generationId, const MemberIdentity& member) {
    if (m_consumers->has(groupId))
        return m_consumers->classicHeartbeat(groupId, generationId, member);
    return m_members.heartbeat(groupId, generationId, member.memberId, member.groupInstanceId);
}

LeaveResult GroupShard::leave(const std::string& groupId, const std::vector<MemberIdentity>& members) {
    return m_consumers->has(groupId) ? m_consumers->classicLeave(groupId, members) : m_members.leave(groupId, members);
}

void GroupShard::replaceClassic(ClassicGroup group) {
    ClassicGroup& slot = obtain(group.groupId()).group;
    ClassicGroup old = std::exchange(slot, std::move(group));
    m_members.resign(old, GroupError::RebalanceInProgress);
    m_members.start(slot);
}

void GroupShard::writeClassic(const std::string& groupId, GroupRecord record, WriteDone done) {
    if (!m_store.isWriting(groupId))
        return write({std::move(record)}, std::move(done));
    m_store.stage(std::move(record)); // it must not overtake the end of the group that had the ID
    m_store.flush(groupId, std::move(done));
}

GroupError ConsumerMembers::checkCommitter(const CommitRequest& request, bool transactional) const {
    const ConsumerGroup& group = groupOf(request.groupId);
    const std::int32_t epoch = request.generationId;
    if (epoch < 0 && group.members().empty())
        return GroupError::None;
    if (transactional && epoch == -1 && request.memberId.empty() && !request.groupInstanceId)
        return GroupError::None; // producers from before KIP-447 name no member
    const ConsumerMember* member = group.member(request.memberId);
    if (!member)
        return GroupError::UnknownMemberId;
    if (!transactional && !member->metadata.classic && !request.knowsMemberEpochs)
        return GroupError::UnsupportedVersion;
    // A commit may cross the heartbeat that bumps the epoch. That is harmless for partitions that have not moved.
    const auto unmoved = [&](const CommitRequest::Item& item) {
        const auto topic = m_seams.cluster.topic(item.tp.topic);
        return item.error != GroupError::None ||
               (topic && ownedSince(member->current, {topic->id, item.tp.partition}, epoch));
    };
    if (epoch == member->current.epoch ||
        (epoch < member->current.epoch && std::ranges::all_of(request.items, unmoved)))
        return GroupError::None;
    return request.knowsMemberEpochs ? wrongEpoch(*member) : GroupError::IllegalGeneration;
}

GroupError ConsumerMembers::checkFetcher(const std::string& groupId, const std::optional<std::string>& memberId,
                                         std::int32_t epoch) const {
    const ConsumerGroup* group = findCommitted(groupId);
    if (!group || (!memberId && epoch < 0))
        return GroupError::None;
    const ConsumerMember* member = group->member(memberId.value_or(""));
    if (!member)
        return GroupError::UnknownMemberId;
    return epoch == member->current.epoch ? GroupError::None : wrongEpoch(*member);
}

GroupError GroupShard::checkFetcher(const std::string& groupId, const std::optional<std::string>& memberId,
                                    std::int32_t epoch) const {
    for (const auto& each : m_kinds)
        if (const auto error = each->checkFetcher(groupId, memberId, epoch); error != GroupError::None)
            return error;
    return GroupError::None;
}

} // namespace broker::groups
