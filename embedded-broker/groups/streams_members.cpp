// Who is in a streams group: joining, leaving and timeouts.
#include "embedded-broker/groups/streams_members.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/streams_records.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::groups {
namespace {

constexpr std::int32_t kStreamsSessionMs = 45'000;

GroupResult<const StreamsMember*> senderIn(const StreamsGroup& group, const StreamsHeartbeat& request) {
    const auto holderId = group.staticMemberId(request.instanceId);
    if (holderId && *holderId != request.memberId)
        return refusal(GroupError::FencedInstanceId, "Another member has taken over this instance ID.");
    const StreamsMember* member = group.member(request.memberId);
    if (!member || (request.instanceId && !holderId))
        return refusal(GroupError::UnknownMemberId, "The group has no such member.");
    return member;
}

/// A member that missed a response is one epoch behind. That is harmless if it has no task that it should not have.
bool acceptsTaskEpoch(const CurrentTasks& current, std::int32_t epoch, const std::optional<TaskSet>& owned) {
    return epoch == current.epoch ||
           (epoch < current.epoch && epoch == current.previousEpoch && owned &&
            std::ranges::all_of(*owned, [&current](const RoleTask& task) { return current.assigned.contains(task); }));
}

void takeTaskOffsets(const std::optional<std::vector<StreamsHeartbeat::TaskOffset>>& reported,
                     std::map<TaskId, Offset>& offsets) {
    if (!reported)
        return;
    offsets.clear();
    for (const auto& each : *reported)
        offsets[{each.subtopologyId, each.partition}] = each.offset;
}

} // namespace

std::unique_ptr<GroupKind> makeStreamsMembers(const GroupKind::Seams& seams) {
    return std::make_unique<StreamsMembers>(seams);
}

StreamsMembers::StreamsMembers(const Seams& seams)
    : StoredGroups(seams, applyStreamsRecord)
    , m_deadlines(seams.scheduler, std::bind_front(&StreamsMembers::missedDeadline, this)) {}

std::int32_t StreamsMembers::setting(const std::string& groupId, const char* name, std::int32_t fallback) const {
    return static_cast<std::int32_t>(m_seams.cluster.groupNumber(groupId, name).value_or(fallback));
}

void StreamsMembers::adopt(const std::string& groupId) {
    const StreamsGroup* group = find(groupId);
    if (!group)
        return dropRuntime(groupId);
    Runtime& runtime = m_runtimes[groupId];
    runtime.planned = {};
    if (group->members().empty())
        runtime.shutdownRequester.reset();
    std::erase_if(runtime.members, [group](const auto& each) { return !group->member(each.first); });
    m_deadlines.keepMembers(groupId, [group](const std::string& id) { return group->member(id) != nullptr; });
    const std::int32_t sessionMs = setting(groupId, "streams.session.timeout.ms", kStreamsSessionMs);
    for (const auto& [memberId, member] : group->members()) {
        runtime.members[memberId].connection.reset();
        m_deadlines.ensure(groupId, memberId, Deadline::Session, sessionMs);
        if (member.current.revoking.empty())
            m_deadlines.clear(groupId, memberId, Deadline::Revocation);
        else
            m_deadlines.ensure(groupId, memberId, Deadline::Revocation, member.metadata.rebalanceTimeoutMs);
    }
}

void StreamsMembers::heartbeat(const StreamsHeartbeat& request, const StreamsSender& sender, StreamsReply reply) {
    if (!has(request.groupId)) {
        const ClassicGroup* classic = m_seams.findClassic(request.groupId);
        if (request.memberEpoch != kJoinEpoch || m_seams.store.kindOf(request.groupId) ||
            (classic && !classic->isIn(GroupState::Empty)))
            return reply(notFoundForMember(request.groupId, request.memberEpoch));
    }
    auto result = request.memberEpoch < kJoinEpoch ? leave(request) : serve(request, sender);
    m_seams.store.flush(request.groupId,
                        [result = std::move(result), reply = std::move(reply)](GroupError error) mutable {
                            if (error != GroupError::None)
                                return reply(refusal(error));
                            reply(std::move(result));
                        });
}

GroupResult<StreamsAnswer> StreamsMembers::serve(const StreamsHeartbeat& request, const StreamsSender& sender) {
    const std::string& groupId = request.groupId;
    const std::string& memberId = request.memberId;
    const bool joins = request.memberEpoch == kJoinEpoch;
    const bool isNewGroup = !has(groupId);
    const auto owned = ownedTasks(request);
    const auto sent = topologyOf(request);

    // Nothing changes until the request has passed all checks.
    const StreamsGroup none;
    const StreamsGroup& before = isNewGroup ? none : groupOf(groupId);
    TRY(admit(before, request, owned));
    const auto& stored = before.topology();
    if (!stored && !sent)
        return refusal(GroupError::UnknownMemberId, "The group has no topology. Rejoin it.");
    if (stored && sent && sent->epoch >= stored->epoch && *sent != *stored)
        return refusal(GroupError::InvalidRequest,
                       "The topology of a streams group cannot change. Stop the application and delete its group.");
    auto planned = TRY(planFor(groupId, stored ? *stored : *sent));
    TRY(checkReportedTasks(request, *planned.plan));

    if (isNewGroup)
        replaceEmptyClassic(groupId);
    if (!stored)
        m_seams.store.stage(streamsTopologyRecord(groupId, *sent));
    const StreamsGroup& group = groupOf(groupId);
    Runtime& runtime = m_runtimes[groupId];
    runtime.planned = std::move(planned);
    if (const Instant now = m_seams.scheduler.now(); group.members().empty() && now >= runtime.delayedUntil)
        runtime.delayedUntil = now + milliseconds(setting(groupId, "streams.initial.rebalance.delay.ms", 0));
    const bool replacesOnlyMember = joins && group.members().size() == 1 && group.staticMemberId(request.instanceId);
    if (joins)
        replaceStaticMember(request);
    MemberRuntime& own = runtime.members[memberId];
    takeTaskOffsets(request.taskOffsets, own.offsets);
    takeTaskOffsets(request.taskEndOffsets, own.endOffsets);
    const StreamsMember* known = group.member(memberId);
    const auto oldEndpoint = known ? known->metadata.endpoint : std::nullopt;
    updateMember(request, sender);
    const auto delay = updateTargets(groupId);
    const bool tasksChanged = reconcile(groupId, memberId, owned);
    renewSession(groupId, memberId);
    if (request.shutdownApplication && !runtime.shutdownRequester)
        runtime.shutdownRequester = memberId;

    const StreamsMember& member = *group.member(memberId);
    StreamsAnswer answer{{}, runtime.planned.plan, nullptr};
    auto& response = answer.response;
    response.memberId = memberId;
    response.memberEpoch = member.current.epoch;
    response.heartbeatIntervalMs = setting(groupId, "streams.heartbeat.interval.ms", 5000);
    response.taskOffsetIntervalMs = setting(groupId, "streams.task.offset.interval.ms", 60'000);
    response.acceptableRecoveryLag =
        m_seams.cluster.groupNumber(groupId, "streams.acceptable.recovery.lag").value_or(10'000);
    for (auto& status : statusesOf(request, sender, delay))
        response.status->push_back({static_cast<std::int8_t>(status.code), std::move(status.detail), {}});
    if (replacesOnlyMember) // As in Kafka, this ends a shutdown, like the departure of the last member.
        runtime.shutdownRequester.reset();
    // A member on a new connection may have missed a response, and has no way to ask for its tasks again.
    const bool mayHaveMissed =
        std::exchange(own.connection, sender.connection) != sender.connection && !joins && !m_seams.config.likeKafka;
    if (joins || tasksChanged || mayHaveMissed) {
        const TaskSet tasks = tasksOf(member.current.assigned);
        listTasks(tasks, TaskRole::Active, response.activeTasks.emplace());
        listTasks(tasks, TaskRole::Standby, response.standbyTasks.emplace());
        listTasks(tasks, TaskRole::Warmup, response.warmupTasks.emplace());
    }
    const bool endpointsChanged = member.metadata.endpoint != oldEndpoint || (tasksChanged && member.metadata.endpoint);
    if (runtime.endpointEpoch + (endpointsChanged ? 1 : 0) != request.endpointInformationEpoch || mayHaveMissed)
        listEndpoints(groupId, response);
    if (endpointsChanged && !isNewGroup) // As in Kafka, a group's first response has endpoint epoch 0.
        ++runtime.endpointEpoch;
    response.endpointInformationEpoch = runtime.endpointEpoch;
    if (!answer.plan->missing.empty()) {
        if (!runtime.creation)
            runtime.creation = std::make_shared<InternalTopicCreation>();
        answer.creation = runtime.creation;
    }
    return answer;
}

GroupResult<void> StreamsMembers::admit(const StreamsGroup& group, const StreamsHeartbeat& request,
                                        const std::optional<TaskSet>& owned) const {
    if (request.memberEpoch != kJoinEpoch) {
        const StreamsMember* member = TRY(senderIn(group, request));
        if (!acceptsTaskEpoch(member->current, request.memberEpoch, owned))
            return refusal(GroupError::FencedMemberEpoch,
                           fmt::format("The member's epoch is {}, not {}. Give up all tasks and rejoin.",
                                       member->current.epoch, request.memberEpoch));
    } else if (const auto holderId = group.staticMemberId(request.instanceId)) {
        if (group.member(*holderId)->current.epoch != kStaticLeaveEpoch)
            return refusal(GroupError::UnreleasedInstanceId,
                           fmt::format("Member {:.255} still holds this instance ID.", *holderId));
        if (*holderId != request.memberId && group.member(request.memberId))
            return refusal(GroupError::InvalidRequest,
                           "The member ID and the instance ID belong to different members.");
    } else if (const auto most = m_seams.config.streams.maxSize;
               std::ssize(group.members()) >= most && !group.member(request.memberId)) {
        return refusal(GroupError::GroupMaxSizeReached,
                       fmt::format("The group is full: group.streams.max.size is {}.", most));
    }
    return {};
}

void StreamsMembers::replaceStaticMember(const StreamsHeartbeat& request) {
    const std::string& groupId = request.groupId;
    const auto oldId = groupOf(groupId).staticMemberId(request.instanceId);
    if (!oldId)
        return;
    StreamsMember member = *groupOf(groupId).member(*oldId);
    member.current.epoch = member.current.previousEpoch = kJoinEpoch;
    dropMemberRuntime(groupId, *oldId);
    m_seams.store.stage(streamsMemberTombstones(groupId, *oldId));
    m_seams.store.stage(streamsMemberRecord(groupId, request.memberId, member.metadata));
    m_seams.store.stage(streamsTargetRecord(groupId, request.memberId, member.target));
    m_seams.store.stage(streamsCurrentRecord(groupId, request.memberId, member.current));
}

GroupResult<StreamsAnswer> StreamsMembers::leave(const StreamsHeartbeat& request) {
    const std::string& groupId = request.groupId;
    const StreamsGroup& group = groupOf(groupId);
    // Even a member that has just been removed may stop the application.
    if (auto& requester = m_runtimes[groupId].shutdownRequester;
        request.shutdownApplication && !requester && !group.members().empty())
        requester = request.memberId;
    const StreamsMember* member = TRY(senderIn(group, request));
    if (request.memberEpoch == kStaticLeaveEpoch) {
        CurrentTasks current = member->current;
        current.epoch = kStaticLeaveEpoch;
        current.revoking.clear();
        for (auto& [task, since] : current.assigned)
            since = kJoinEpoch; // its successor owns them from the start
        m_deadlines.clear(groupId, request.memberId, Deadline::Revocation);
        m_seams.store.stage(streamsCurrentRecord(groupId, request.memberId, current));
    } else {
        removeMember(groupId, request.memberId, RebalanceCause::Left);
    }
    StreamsAnswer answer;
    answer.response.memberId = request.memberId;
    answer.response.memberEpoch = request.memberEpoch;
    return answer;
}

void StreamsMembers::removeMember(const std::string& groupId, const std::string& memberId, RebalanceCause cause) {
    const StreamsGroup& group = groupOf(groupId);
    const StreamsMember& member = *group.member(memberId);
    if (cause == RebalanceCause::SessionTimeout && member.current.epoch == kStaticLeaveEpoch)
        cause = RebalanceCause::Left; // It closed properly, and its place was kept until now.
    recordRebalance(groupId, group.epoch + 1, {cause, memberId, member.metadata.clientId, member.metadata.instanceId});
    dropMemberRuntime(groupId, memberId);
    if (group.members().size() == 1) {
        m_runtimes[groupId].shutdownRequester.reset();
        return m_seams.store.stage(emptyStreamsGroupRecords(groupId, group, group.epoch + 1));
    }
    m_seams.store.stage(streamsMemberTombstones(groupId, memberId));
    m_seams.store.stage(streamsEpochRecord(groupId, group.epoch + 1, group.basis));
}

void StreamsMembers::missedDeadline(const std::string& groupId, const std::string& memberId, Deadline deadline) {
    log::info("groups", "group {}: removing member {}: its {} timeout expired", groupId, memberId,
              deadline == Deadline::Session ? "session" : "rebalance");
    removeMember(groupId, memberId,
                 deadline == Deadline::Session ? RebalanceCause::SessionTimeout : RebalanceCause::PollTimeout);
    m_seams.store.flush(groupId);
}

void StreamsMembers::renewSession(const std::string& groupId, const std::string& memberId) {
    m_deadlines.set(groupId, memberId, Deadline::Session,
                    setting(groupId, "streams.session.timeout.ms", kStreamsSessionMs));
}

void StreamsMembers::disturb(const std::string& groupId, const std::string& evictedMemberId) {
    if (!evictedMemberId.empty())
        return removeMember(groupId, evictedMemberId, RebalanceCause::Fault);
    const StreamsGroup& group = groupOf(groupId);
    recordRebalance(groupId, group.epoch + 1, {RebalanceCause::Fault});
    m_runtimes[groupId].rotatesTargets = true;
    m_seams.store.stage(streamsEpochRecord(groupId, group.epoch + 1, group.basis));
}

void StreamsMembers::deleteGroup(const std::string& groupId, WriteDone done) {
    dropRuntime(groupId);
    m_seams.store.stage(streamsGroupTombstones(groupId));
    m_seams.store.flush(groupId, std::move(done));
}

void StreamsMembers::dropMemberRuntime(const std::string& groupId, const std::string& memberId) {
    m_runtimes[groupId].members.erase(memberId);
    m_deadlines.dropMember(groupId, memberId);
}

void StreamsMembers::dropRuntime(const std::string& groupId) {
    m_runtimes.erase(groupId);
    m_deadlines.dropGroup(groupId);
}

} // namespace broker::groups
