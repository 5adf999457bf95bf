// Online migration. In a consumer group, a classic member is a follower whose generation is its member epoch: JoinGroup
// reconciles it, SyncGroup delivers the result, and Heartbeat tells it when to rejoin.
#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/consumer_members.h"
#include "embedded-broker/groups/group_migration.h"
#include "embedded-broker/groups/member_answers.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::groups {
namespace {

/// The classic members need a protocol in common for when the group is downgraded.
bool sharesProtocol(const ConsumerGroup& group, const std::vector<MemberProtocol>& protocols) {
    std::set<std::string_view> shared;
    for (const auto& candidate : protocols)
        shared.insert(candidate.name);
    for (const auto& [id, member] : group.members()) {
        if (!member.metadata.classic)
            continue;
        std::set<std::string_view> remaining;
        for (const auto& supported : member.metadata.classic->protocols)
            if (shared.contains(supported.name))
                remaining.insert(supported.name);
        shared = std::move(remaining);
    }
    return !shared.empty();
}

GroupError validateGeneration(const ConsumerGroup& group, const MemberIdentity& identity, std::int32_t generationId) {
    if (const auto error = group.validateMember(identity.memberId, identity.groupInstanceId); error != GroupError::None)
        return error;
    const ConsumerMember& member = *group.member(identity.memberId);
    if (!member.metadata.classic)
        return GroupError::UnknownMemberId;
    return generationId == member.current.epoch ? GroupError::None : GroupError::IllegalGeneration;
}

bool mustRejoin(const ConsumerGroup& group, const ConsumerMember& member) {
    if (member.current.epoch < group.assignmentEpoch || member.current.state == MemberState::UnrevokedPartitions)
        return true;
    return member.current.state == MemberState::UnreleasedPartitions &&
           std::ranges::all_of(member.target, [&](const auto& partition) {
               return member.current.assigned.contains(partition) || !group.isOwned(partition);
           });
}

} // namespace

GroupResult<void> ConsumerMembers::upgrade(const ClassicGroup& classic, const ConsumerHeartbeat& request) {
    const std::string& groupId = request.groupId;
    const auto impossible = [](std::string_view why) {
        return refusal(GroupError::GroupIdNotFound,
                       fmt::format("This classic group cannot be upgraded while it has members: {}.", why));
    };
    if (!m_config.consumer.onlineUpgrade)
        return impossible("group.consumer.migration.policy forbids it");
    if (std::ssize(classic.members()) > m_config.consumer.maxSize)
        return impossible("it is larger than group.consumer.max.size");
    const auto group = toConsumerGroup(classic, m_seams.cluster);
    if (!group)
        return impossible(group.error());
    TRY(admit(*group, request));

    log::info("groups", "group {} is upgraded to the consumer protocol", groupId);
    const bool wasRebalancing = !classic.isIn(GroupState::Stable); // then its assignment may be incomplete
    m_seams.replaceClassic(ClassicGroup(groupId, m_seams.scheduler.wallNow()));
    m_seams.store.stage(groupTombstone(groupId));
    m_seams.store.stage(
        groupEpochRecord(groupId, group->epoch + (wasRebalancing ? 1 : 0), hashOfTopics(group->subscribedTopics())));
    for (const auto& [memberId, member] : group->members())
        m_seams.store.stage(memberRecords(groupId, memberId, member));
    m_seams.store.stage(assignmentEpochRecord(groupId, group->assignmentEpoch, 0));
    adopt(groupId);
    return {};
}

bool ConsumerMembers::canDowngrade(const ConsumerGroup& group) const {
    return m_config.consumer.onlineDowngrade && !group.members().empty() && group.hasOnlyClassicMembers() &&
           std::ssize(group.members()) <= m_config.maxSize;
}

void ConsumerMembers::downgrade(const std::string& groupId, bool rebalance) {
    log::info("groups", "group {} is downgraded to the classic protocol", groupId);
    ClassicGroup classic =
        toClassicGroup(groupId, groupOf(groupId), m_seams.cluster, m_seams.scheduler.wallNow(), rebalance);
    dropRuntime(groupId);
    m_seams.store.stage(consumerGroupTombstones(groupId, groupOf(groupId)));
    m_seams.store.stage(groupMetadataRecord(classic));
    m_seams.replaceClassic(std::move(classic));
}

GroupError ConsumerMembers::admitClassic(const JoinRequest& request) const {
    const ConsumerGroup& group = groupOf(request.groupId);
    if (!m_config.consumer.onlineUpgrade && !m_config.consumer.onlineDowngrade)
        return GroupError::InconsistentGroupProtocol;
    if (!hasRoom(group, {request.memberId, request.groupInstanceId}))
        return GroupError::GroupMaxSizeReached;
    if (request.protocolType != kConsumerProtocolType || !sharesProtocol(group, request.protocols))
        return GroupError::InconsistentGroupProtocol;
    if (request.groupInstanceId && !request.memberId.empty())
        return group.validateMember(request.memberId, request.groupInstanceId);
    return GroupError::None;
}

void ConsumerMembers::classicJoin(const JoinRequest& request, JoinReply reply) {
    if (const auto error = admitClassic(request); error != GroupError::None)
        return reply(joinError(error, {}));
    const std::string& groupId = request.groupId;
    const bool isNew = request.memberId.empty();
    const std::string memberId = isNew ? Uuid::random(m_seams.random).toString() : request.memberId;
    if (isNew && request.requireKnownMemberId)
        return reply(joinError(GroupError::MemberIdRequired, memberId));
    const auto subscription = readSubscription(request.protocols.front().metadata, m_seams.cluster);
    if (!subscription)
        return reply(joinError(GroupError::UnknownServerError, {})); // as in Kafka
    if (isNew)
        replaceStaticMember(groupId, {memberId, request.groupInstanceId});

    const ConsumerGroup& group = groupOf(groupId);
    const ConsumerMember* known = group.member(memberId);
    MemberMetadata metadata = known ? known->metadata : MemberMetadata{};
    if (request.groupInstanceId)
        metadata.instanceId = request.groupInstanceId;
    if (subscription->rackId)
        metadata.rackId = subscription->rackId;
    metadata.clientId = request.clientId;
    metadata.clientHost = request.clientHost;
    metadata.topics = subscription->topics;
    metadata.regex.clear();
    metadata.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    metadata.classic = MemberMetadata::Classic{request.sessionTimeoutMs, request.protocols};
    const bool subscriptionChanged = updateMember(groupId, memberId, metadata, nullptr);
    const bool downgrading = canDowngrade(group); // it has replaced the last member of the consumer protocol
    if (!downgrading)
        updateTargets(groupId);
    reconcile(groupId, memberId, subscription->owned, subscriptionChanged);

    JoinResult result;
    result.memberId = memberId;
    result.generationId = group.member(memberId)->current.epoch;
    result.protocolType = kConsumerProtocolType;
    result.protocolName = request.protocols.front().name;
    if (downgrading) {
        downgrade(groupId, group.state() != GroupState::Stable);
        result.protocolName = m_seams.findClassic(groupId)->protocolName();
    } else {
        renewSession(groupId, memberId);
        m_deadlines.clear(groupId, memberId, Deadline::Join);
        m_deadlines.set(groupId, memberId, Deadline::Sync, request.rebalanceTimeoutMs);
    }
    m_seams.store.flush(groupId, [result = std::move(result), reply = std::move(reply)](GroupError error) mutable {
        reply(error == GroupError::None ? std::move(result) : joinError(error, {}));
    });
}

void ConsumerMembers::classicSync(const SyncRequest& request, SyncReply reply) {
    const auto refuse = [&](GroupError error) { reply(SyncResult{error, {}, {}, {}}); };
    const ConsumerGroup& group = groupOf(request.groupId);
    if (const auto error = validateGeneration(group, {request.memberId, request.groupInstanceId}, request.generationId);
        error != GroupError::None)
        return refuse(error);
    const ConsumerMember& member = *group.member(request.memberId);
    const auto& classic = *member.metadata.classic;
    if ((request.protocolType && request.protocolType != kConsumerProtocolType) ||
        (request.protocolName && request.protocolName != classic.protocols.front().name))
        return refuse(GroupError::InconsistentGroupProtocol);
    if (member.current.epoch < group.assignmentEpoch && member.current.state != MemberState::UnrevokedPartitions)
        return refuse(askToRejoin(request.groupId, request.memberId));
    renewSession(request.groupId, request.memberId);
    m_deadlines.clear(request.groupId, request.memberId, Deadline::Sync);
    SyncResult result{GroupError::None, request.protocolType, request.protocolName,
                      classicAssignment(classic, member.current.assigned, m_seams.cluster)};
    m_seams.store.flush(request.groupId,
                        [result = std::move(result), reply = std::move(reply)](GroupError error) mutable {
                            reply(error == GroupError::None ? std::move(result) : SyncResult{error, {}, {}, {}});
                        });
}

GroupError ConsumerMembers::classicHeartbeat(const std::string& groupId, std::int32_t generationId,
                                             const MemberIdentity& identity) {
    const ConsumerGroup& group = groupOf(groupId);
    if (const auto error = validateGeneration(group, identity, generationId); error != GroupError::None)
        return error;
    renewSession(groupId, identity.memberId);
    if (group.hasOnlyClassicMembers()) { // the policy forbids a downgrade, and nobody else would run the assignor
        updateGroupEpoch(groupId, false);
        updateTargets(groupId);
        m_seams.store.flush(groupId);
    }
    return mustRejoin(group, *group.member(identity.memberId)) ? askToRejoin(groupId, identity.memberId)
                                                               : GroupError::None;
}

GroupError ConsumerMembers::askToRejoin(const std::string& groupId, const std::string& memberId) {
    m_deadlines.ensure(groupId, memberId, Deadline::Join,
                       groupOf(groupId).member(memberId)->metadata.rebalanceTimeoutMs);
    return GroupError::RebalanceInProgress;
}

LeaveResult ConsumerMembers::classicLeave(const std::string& groupId, const std::vector<MemberIdentity>& members) {
    const ConsumerGroup& group = groupOf(groupId);
    LeaveResult result;
    std::set<std::string> leaving;
    for (const auto& identity : members) {
        const std::string memberId =
            identity.memberId.empty() ? group.staticMemberId(identity.groupInstanceId).value_or("") : identity.memberId;
        const GroupError error = group.validateMember(memberId, identity.groupInstanceId);
        if (error == GroupError::None && leaving.insert(memberId).second)
            recordTrigger(groupId, memberId, causeOfLeaving(identity.reason), identity.reason);
        result.members.emplace_back(identity, error);
    }
    if (!leaving.empty()) {
        removeMembers(groupId, leaving);
        m_seams.store.flush(groupId);
    }
    return result;
}

} // namespace broker::groups
