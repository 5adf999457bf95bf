// Who is in a consumer group: joining, leaving and timeouts.
#include "embedded-broker/groups/consumer_members.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/reconciliation.h"

#include <fmt/format.h>

namespace broker::groups {
namespace {

GroupResult<void> requireMember(const ConsumerGroup& group, const ConsumerHeartbeat& request) {
    const GroupError error = group.validateMember(request.memberId, request.instanceId);
    if (error == GroupError::None)
        return {};
    return refusal(error, error == GroupError::FencedInstanceId ? "Another member has taken over this instance id."
                                                                : "The group has no such member.");
}

} // namespace

ConsumerMembers::ConsumerMembers(const Seams& seams)
    : StoredGroups(seams, applyConsumerRecord)
    , m_config(seams.config)
    , m_deadlines(seams.scheduler, std::bind_front(&ConsumerMembers::missedDeadline, this)) {}

void ConsumerMembers::adopt(const std::string& groupId) {
    const ConsumerGroup* group = find(groupId);
    if (!group)
        return dropRuntime(groupId);
    Runtime& runtime = m_runtimes[groupId];
    runtime.connections.clear();
    runtime.hashVersion.reset();
    runtime.regexVersion.reset();
    m_deadlines.keepMembers(groupId, [group](const std::string& id) { return group->member(id) != nullptr; });
    for (const auto& [memberId, member] : group->members()) {
        m_deadlines.ensure(groupId, memberId, Deadline::Session, sessionTimeoutMs(groupId, member));
        if (member.current.revoking.empty() || member.metadata.classic)
            m_deadlines.clear(groupId, memberId, Deadline::Revocation);
        else
            m_deadlines.ensure(groupId, memberId, Deadline::Revocation, member.metadata.rebalanceTimeoutMs);
    }
}

void ConsumerMembers::heartbeat(ConsumerHeartbeat request, ConsumerReply reply) {
    if (request.epoch != kJoinEpoch && !find(request.groupId))
        return reply(refusal(GroupError::GroupIdNotFound, "There is no consumer group with this id."));
    if (request.epoch == kJoinEpoch && request.memberId.empty())
        request.memberId = Uuid::random(m_seams.random).toString();
    auto result = request.epoch < kJoinEpoch ? leave(request) : serve(request);
    m_seams.store.flush(request.groupId,
                        [result = std::move(result), reply = std::move(reply)](GroupError error) mutable {
                            if (error != GroupError::None)
                                return reply(refusal(error));
                            reply(std::move(result));
                        });
}

GroupResult<ConsumerStatus> ConsumerMembers::serve(const ConsumerHeartbeat& request) {
    const std::string& groupId = request.groupId;
    const std::string& memberId = request.memberId;
    const ConsumerGroup* existing = find(groupId);
    TRY(existing ? admit(*existing, request) : createGroup(request));
    if (request.epoch == kJoinEpoch)
        replaceStaticMember(groupId, {memberId, request.instanceId});

    const ConsumerGroup& group = groupOf(groupId);
    const ConsumerMember* known = group.member(memberId);
    const bool subscriptionChanged = updateMember(
        groupId, memberId, updatedBy(known ? known->metadata : MemberMetadata{}, request), &request.mayDescribe);
    updateTargets(groupId);
    const bool assignmentChanged = reconcile(groupId, memberId, request.owned, subscriptionChanged);
    const ConsumerTimings timings = m_seams.cluster.timings(groupId);
    m_deadlines.set(groupId, memberId, Deadline::Session, timings.sessionTimeoutMs);

    const CurrentAssignment& current = group.member(memberId)->current;
    ConsumerStatus status{memberId, current.epoch, timings.heartbeatIntervalMs, std::nullopt};
    // Members send every field when they join and after an error, when they may have missed a response.
    const bool fullRequest = request.rebalanceTimeoutMs && (request.topics || request.regex) && request.owned;
    // librdkafka does not after a timeout: it only reconnects, and would never hear of a revocation that it missed.
    const bool reconnected =
        std::exchange(m_runtimes[groupId].connections[memberId], request.connection) != request.connection;
    if (fullRequest || (reconnected && !m_config.likeKafka) || assignmentChanged)
        status.assignment = withoutEpochs(current.assigned);
    return status;
}

GroupResult<void> ConsumerMembers::createGroup(const ConsumerHeartbeat& request) {
    if (m_seams.store.kindOf(request.groupId))
        return notFound(request.groupId);
    const ClassicGroup* classic = m_seams.findClassic(request.groupId);
    if (classic && !classic->members().empty())
        return upgrade(*classic, request);
    const ConsumerGroup empty;
    TRY(admit(empty, request));
    replaceEmptyClassic(request.groupId);
    m_seams.store.stage(groupEpochRecord(request.groupId, empty.epoch, empty.metadataHash));
    return {};
}

bool ConsumerMembers::hasRoom(const ConsumerGroup& group, const MemberIdentity& identity) const {
    return std::ssize(group.members()) < m_config.consumer.maxSize || group.member(identity.memberId) ||
           group.staticMemberId(identity.groupInstanceId);
}

GroupResult<void> ConsumerMembers::admit(const ConsumerGroup& group, const ConsumerHeartbeat& request) const {
    if (!hasRoom(group, {request.memberId, request.instanceId}))
        return refusal(GroupError::GroupMaxSizeReached,
                       fmt::format("The group is full: group.consumer.max.size is {}.", m_config.consumer.maxSize));
    if (request.epoch != kJoinEpoch) {
        TRY(requireMember(group, request));
        const CurrentAssignment& current = group.member(request.memberId)->current;
        if (!acceptsEpoch(current, request.epoch, request.owned))
            return refusal(GroupError::FencedMemberEpoch,
                           fmt::format("The member's epoch is {}, not {}. Give up all partitions and rejoin.",
                                       current.epoch, request.epoch));
    } else if (const auto holderId = group.staticMemberId(request.instanceId)) {
        const ConsumerMember& holder = *group.member(*holderId);
        // Classic static members leave without saying so.
        if (holder.current.epoch != kStaticLeaveEpoch && !holder.metadata.classic)
            return refusal(GroupError::UnreleasedInstanceId,
                           fmt::format("Member {:.200} still holds this instance id.", *holderId));
        if (*holderId != request.memberId && group.member(request.memberId))
            return refusal(GroupError::InvalidRequest,
                           "The member id and the instance id belong to different members.");
    }
    if (request.regex && !request.regex->empty() && !group.regexTopics.contains(*request.regex))
        if (const auto problem = regexProblem(*request.regex))
            return refusal(GroupError::InvalidRegularExpression,
                           fmt::format("Invalid regular expression: {:.200}", *problem));
    return {};
}

void ConsumerMembers::replaceStaticMember(const std::string& groupId, const MemberIdentity& identity) {
    const auto oldId = groupOf(groupId).staticMemberId(identity.groupInstanceId);
    if (!oldId)
        return;
    ConsumerMember member = *groupOf(groupId).member(*oldId);
    member.current.epoch = member.current.previousEpoch = kJoinEpoch;
    dropMemberRuntime(groupId, *oldId);
    m_seams.store.stage(memberTombstones(groupId, *oldId));
    m_seams.store.stage(memberRecords(groupId, identity.memberId, member));
}

GroupResult<ConsumerStatus> ConsumerMembers::leave(const ConsumerHeartbeat& request) {
    const ConsumerGroup& group = groupOf(request.groupId);
    TRY(requireMember(group, request));
    if (request.epoch == kStaticLeaveEpoch) {
        CurrentAssignment current = group.member(request.memberId)->current;
        current.epoch = kStaticLeaveEpoch;
        current.revoking.clear();
        for (auto& [partition, since] : current.assigned)
            since = kJoinEpoch; // its successor owns them from the start
        m_deadlines.clear(request.groupId, request.memberId, Deadline::Revocation);
        m_seams.store.stage(currentAssignmentRecord(request.groupId, request.memberId, current));
    } else {
        recordTrigger(request.groupId, request.memberId, RebalanceCause::Left);
        removeMembers(request.groupId, {request.memberId});
    }
    return ConsumerStatus{request.memberId, request.epoch, 0, std::nullopt};
}

void ConsumerMembers::removeMembers(const std::string& groupId, const std::set<std::string>& memberIds) {
    for (const auto& memberId : memberIds) {
        dropMemberRuntime(groupId, memberId);
        m_seams.store.stage(memberTombstones(groupId, memberId));
    }
    if (canDowngrade(groupOf(groupId)))
        return downgrade(groupId, true);
    dropUnusedRegexes(groupId);
    updateGroupEpoch(groupId, true);
    if (const ConsumerGroup& group = groupOf(groupId); group.members().empty()) // nothing is left to assign
        m_seams.store.stage(assignmentEpochRecord(groupId, group.epoch, 0));
}

void ConsumerMembers::recordTrigger(const std::string& groupId, const std::string& memberId, RebalanceCause cause,
                                    const std::string& reason) const {
    const ConsumerGroup& group = groupOf(groupId);
    const ConsumerMember* member = group.member(memberId);
    if (!member)
        return;
    if (cause == RebalanceCause::SessionTimeout && member->current.epoch == kStaticLeaveEpoch)
        cause = RebalanceCause::Left; // It closed properly, and its place was kept until now.
    recordRebalance(groupId, group.epoch + 1,
                    {cause, memberId, member->metadata.clientId, member->metadata.instanceId, reason});
}

void ConsumerMembers::deleteGroup(const std::string& groupId, WriteDone done) {
    dropRuntime(groupId);
    m_seams.store.stage(consumerGroupTombstones(groupId, groupOf(groupId)));
    m_seams.store.flush(groupId, std::move(done));
}

std::int32_t ConsumerMembers::sessionTimeoutMs(const std::string& groupId, const ConsumerMember& member) const {
    const auto& classic = member.metadata.classic;
    return classic ? classic->sessionTimeoutMs : m_seams.cluster.timings(groupId).sessionTimeoutMs;
}

void ConsumerMembers::renewSession(const std::string& groupId, const std::string& memberId) {
    m_deadlines.set(groupId, memberId, Deadline::Session,
                    sessionTimeoutMs(groupId, *groupOf(groupId).member(memberId)));
}

void ConsumerMembers::missedDeadline(const std::string& groupId, const std::string& memberId, Deadline deadline) {
    log::info("groups", "group {}: removing member {}: its {} timeout expired", groupId, memberId,
              deadline == Deadline::Session ? "session" : "rebalance");
    recordTrigger(groupId, memberId,
                  deadline == Deadline::Session ? RebalanceCause::SessionTimeout : RebalanceCause::PollTimeout);
    removeMembers(groupId, {memberId});
    m_seams.store.flush(groupId);
}

void ConsumerMembers::dropMemberRuntime(const std::string& groupId, const std::string& memberId) {
    m_runtimes[groupId].connections.erase(memberId);
    m_deadlines.dropMember(groupId, memberId);
}

void ConsumerMembers::dropRuntime(const std::string& groupId) {
    m_runtimes.erase(groupId);
    m_deadlines.dropGroup(groupId);
}

} // namespace broker::groups
