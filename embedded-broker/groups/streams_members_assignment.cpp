// What a heartbeat sets in motion: topology and members -> group epoch -> target assignment -> the member's own tasks.
#include "embedded-broker/base/log.h"
#include "embedded-broker/base/timeline.h"
#include "embedded-broker/groups/streams_assignor.h"
#include "embedded-broker/groups/streams_members.h"
#include "embedded-broker/groups/streams_records.h"

#include <algorithm>
#include <charconv>
#include <tuple>

namespace broker::groups {
namespace {

/// A static member that comes back with a new client ID or host does not disturb the others.
bool affectsAssignment(const StreamsMemberMetadata& before, const StreamsMemberMetadata& after) {
    return std::tie(before.topologyEpoch, before.rackId, before.tags, before.processId) !=
           std::tie(after.topologyEpoch, after.rackId, after.tags, after.processId);
}

std::map<TaskId, TaskClaim> claimsOf(const StreamsMember& member, const std::map<TaskId, Offset>& reported) {
    std::map<TaskId, TaskClaim> claims;
    const auto claim = [&claims](const TaskId& id, TaskClaim strength) {
        TaskClaim& best = claims.emplace(id, strength).first->second;
        best = std::min(best, strength);
    };
    for (const auto& [task, since] : member.current.assigned)
        claim(task.id, task.role != TaskRole::Active  ? TaskClaim::HasCopy
                       : member.target.contains(task) ? TaskClaim::RunsAndKeeps
                                                      : TaskClaim::Runs);
    for (const auto& task : member.target)
        claim(task.id, task.role == TaskRole::Active ? TaskClaim::Promised : TaskClaim::HasCopy);
    for (const auto& [id, offset] : reported)
        claim(id, TaskClaim::HasFiles);
    return claims;
}

std::size_t standbysOf(const EpochBasis& basis) {
    std::size_t count = 0;
    if (const auto text = basis.config.find(kStandbyReplicasKey); text != basis.config.end())
        std::from_chars(text->second.data(), text->second.data() + text->second.size(), count);
    return count;
}

} // namespace

GroupResult<StreamsMembers::PlannedTopology> StreamsMembers::planFor(const std::string& groupId,
                                                                     const StreamsTopology& topology) const {
    const auto runtime = m_runtimes.find(groupId);
    PlannedTopology planned = runtime == m_runtimes.end() ? PlannedTopology{} : runtime->second.planned;
    const Offset version = m_seams.cluster.version();
    if (std::exchange(planned.version, version) == version && planned.plan)
        return planned;
    const std::int64_t hash = hashOfTopics(requiredTopics(topology));
    if (std::exchange(planned.metadataHash, hash) != hash || !planned.plan)
        planned.plan = std::make_shared<const TopologyPlan>(TRY(planTopology(topology, m_seams.cluster)));
    return planned;
}

void StreamsMembers::updateMember(const StreamsHeartbeat& request, const StreamsSender& sender) {
    const std::string& groupId = request.groupId;
    const StreamsGroup& group = groupOf(groupId);
    const StreamsMember* known = group.member(request.memberId);
    const StreamsMemberMetadata before = known ? known->metadata : StreamsMemberMetadata{};
    const StreamsMemberMetadata after = updatedBy(before, request, sender);
    const bool memberCounts = !known || (request.instanceId ? affectsAssignment(before, after) : before != after);
    if (!known || before != after)
        m_seams.store.stage(streamsMemberRecord(groupId, request.memberId, after));

    const PlannedTopology& planned = m_runtimes[groupId].planned;
    const auto standbys =
        std::min(setting(groupId, "streams.num.standby.replicas", 0), m_seams.config.streams.maxStandbyReplicas);
    EpochBasis basis{planned.metadataHash,
                     planned.plan->obstacle ? -1 : group.topology()->epoch,
                     {{kStandbyReplicasKey, std::to_string(standbys)}}};
    for (const auto& tag : m_seams.cluster.groupList(groupId, "streams.rack.aware.assignment.tags")) {
        std::string& tags = basis.config[kRackTagsKey];
        tags += tags.empty() ? tag : "," + tag;
    }
    if (!memberCounts && basis == group.basis)
        return;
    if (memberCounts)
        recordRebalance(groupId, group.epoch + 1,
                        {known ? RebalanceCause::Rejoined : RebalanceCause::Joined, request.memberId, after.clientId,
                         after.instanceId});
    else
        recordRebalance(groupId, group.epoch + 1,
                        {basis.config == group.basis.config ? RebalanceCause::Metadata : RebalanceCause::Settings});
    m_seams.store.stage(streamsEpochRecord(groupId, group.epoch + 1, basis));
}

std::optional<StreamsStatus> StreamsMembers::updateTargets(const std::string& groupId) {
    const StreamsGroup& group = groupOf(groupId);
    Runtime& runtime = m_runtimes[groupId];
    if (m_seams.scheduler.now() < runtime.delayedUntil)
        return StreamsStatus{StreamsStatusCode::AssignmentDelayed,
                             "The group waits for more members (streams.initial.rebalance.delay.ms)."};
    if (group.assignmentEpoch >= group.epoch)
        return std::nullopt;
    // The last assignment may seem to lie in the future, if another broker's clock dated it.
    const WallMs now = m_seams.scheduler.wallNow();
    if (group.assignedAt != 0 && now >= group.assignedAt &&
        now < group.assignedAt + setting(groupId, "streams.assignment.interval.ms", 0))
        return StreamsStatus{StreamsStatusCode::AssignmentDelayed,
                             "The last assignment is too recent (streams.assignment.interval.ms)."};

    std::vector<TaskCandidate> candidates;
    candidates.reserve(group.members().size());
    for (const auto& [memberId, member] : group.members())
        candidates.push_back({member.metadata.processId, claimsOf(member, runtime.members[memberId].offsets)});
    if (std::exchange(runtime.rotatesTargets, false))
        for (std::size_t i = 1; i < candidates.size(); ++i)
            candidates[i - 1].claims.swap(candidates[i].claims);
    const auto targets = assignTasks(runtime.planned.plan->tasks, candidates, standbysOf(group.basis));
    for (std::size_t i = 0; const auto& [memberId, member] : group.members()) {
        if (targets[i] != member.target)
            m_seams.store.stage(streamsTargetRecord(groupId, memberId, targets[i]));
        ++i;
    }
    m_seams.store.stage(streamsAssignmentEpochRecord(groupId, group.epoch, now));
    log::info("groups", "group {} is at assignment epoch {} with {} members", groupId, group.epoch, targets.size());
    return std::nullopt;
}

bool StreamsMembers::reconcile(const std::string& groupId, const std::string& memberId,
                               const std::optional<TaskSet>& owned) {
    const StreamsGroup& group = groupOf(groupId);
    const StreamsMember& member = *group.member(memberId);
    if (member.current.state == StreamsMemberState::Stable && member.current.epoch == group.assignmentEpoch)
        return false;
    const CurrentTasks next = nextTasks(group, member, owned);
    if (next == member.current)
        return false;
    if (next.state == StreamsMemberState::UnrevokedTasks)
        m_deadlines.set(groupId, memberId, Deadline::Revocation, member.metadata.rebalanceTimeoutMs);
    else
        m_deadlines.clear(groupId, memberId, Deadline::Revocation);
    const bool changed = next.assigned != member.current.assigned;
    m_seams.store.stage(streamsCurrentRecord(groupId, memberId, next));
    if (timeline::isWanted() && group.state() == GroupState::Stable &&
        std::exchange(m_runtimes[groupId].stableEpoch, group.epoch) != group.epoch)
        recordStable(groupId, group.epoch, group.members().size());
    return changed;
}

} // namespace broker::groups
