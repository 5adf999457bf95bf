#include "embedded-broker/groups/streams_group.h"

#include <algorithm>

namespace broker::groups {

const StreamsMember* StreamsGroup::member(const std::string& memberId) const {
    const auto found = m_members.find(memberId);
    return found == m_members.end() ? nullptr : &found->second;
}

std::optional<std::string> StreamsGroup::staticMemberId(const std::optional<std::string>& instanceId) const {
    const auto found = instanceId ? m_staticMembers.find(*instanceId) : m_staticMembers.end();
    return found == m_staticMembers.end() ? std::nullopt : std::optional(found->second);
}

GroupState StreamsGroup::state() const {
    if (m_members.empty())
        return GroupState::Empty;
    if (!m_topology || m_topology->epoch != basis.validatedTopologyEpoch)
        return GroupState::NotReady;
    if (epoch > assignmentEpoch)
        return GroupState::Assigning;
    const bool reconciled = std::ranges::all_of(m_members, [this](const auto& each) {
        return each.second.current.state == StreamsMemberState::Stable && each.second.current.epoch == assignmentEpoch;
    });
    return reconciled ? GroupState::Stable : GroupState::Reconciling;
}

std::vector<const StreamsMember*> StreamsGroup::holders(const RoleTask& task) const {
    std::vector<const StreamsMember*> found;
    for (auto each = m_holders.lower_bound({task, {}}); each != m_holders.end() && each->first == task; ++each)
        found.push_back(member(each->second));
    return found;
}

void StreamsGroup::setTopology(std::optional<StreamsTopology> topology) {
    m_topology = std::move(topology);
    m_readers.clear();
    if (!m_topology)
        return;
    normalize(*m_topology);
    for (const auto& subtopology : m_topology->subtopologies)
        for (const auto& name : inputTopics(subtopology))
            m_readers[name] = subtopology.subtopologyId;
}

void StreamsGroup::setMetadata(const std::string& memberId, StreamsMemberMetadata metadata) {
    StreamsMemberMetadata& stored = m_members[memberId].metadata;
    if (stored.instanceId && staticMemberId(stored.instanceId) == memberId)
        m_staticMembers.erase(*stored.instanceId);
    stored = std::move(metadata);
    if (stored.instanceId)
        m_staticMembers[*stored.instanceId] = memberId;
}

void StreamsGroup::setCurrent(const std::string& memberId, CurrentTasks current) {
    CurrentTasks& stored = m_members[memberId].current;
    for (const auto* tasks : {&stored.assigned, &stored.revoking})
        for (const auto& [task, since] : *tasks)
            m_holders.erase({task, memberId});
    stored = std::move(current);
    for (const auto* tasks : {&stored.assigned, &stored.revoking})
        for (const auto& [task, since] : *tasks)
            m_holders.emplace(task, memberId);
}

void StreamsGroup::setTarget(const std::string& memberId, TaskSet target) {
    m_members[memberId].target = std::move(target);
}

void StreamsGroup::remove(const std::string& memberId) {
    setMetadata(memberId, {});
    setCurrent(memberId, {});
    m_members.erase(memberId);
}

namespace {

/// Whether the member must wait before it can have the task in that role.
bool isUnreleased(const StreamsGroup& group, const StreamsMember& member, const RoleTask& wanted) {
    for (const TaskRole role : {TaskRole::Active, TaskRole::Standby, TaskRole::Warmup}) {
        const RoleTask held{role, wanted.id};
        if (member.current.assigned.contains(held) && !(role == TaskRole::Active && wanted.role == TaskRole::Warmup))
            continue; // A thread changes the role of its own task in place.
        for (const StreamsMember* holder : group.holders(held))
            if ((role == TaskRole::Active && wanted.role == TaskRole::Active) ||
                holder->metadata.processId == member.metadata.processId)
                return true;
    }
    return false;
}

/// The role in which the member has the task, if any.
std::optional<TaskRole> assignedRole(const CurrentTasks& current, const TaskId& id) {
    for (const TaskRole role : {TaskRole::Active, TaskRole::Standby, TaskRole::Warmup})
        if (current.assigned.contains({role, id}))
            return role;
    return std::nullopt;
}

} // namespace

CurrentTasks nextTasks(const StreamsGroup& group, const StreamsMember& member, const std::optional<TaskSet>& owned) {
    const CurrentTasks& current = member.current;
    const auto mayStillOwn = [&owned](const TaskEpochs& tasks) {
        return !owned || std::ranges::any_of(tasks, [&owned](const auto& each) { return owned->contains(each.first); });
    };
    const bool wasRevoking = current.state == StreamsMemberState::UnrevokedTasks;
    if (wasRevoking ? mayStillOwn(current.revoking)
                    : current.state == StreamsMemberState::Stable && current.epoch == group.assignmentEpoch)
        return current;

    CurrentTasks next;
    next.previousEpoch = current.epoch;
    for (const auto& each : current.assigned) {
        // A copy of the state stays until the member gets the active task.
        const bool awaitsPromotion = member.target.contains({TaskRole::Active, each.first.id});
        (awaitsPromotion || member.target.contains(each.first) ? next.assigned : next.revoking).insert(each);
    }
    TaskSet granted;
    bool waits = false;
    for (const auto& task : member.target) {
        if (current.assigned.contains(task))
            continue;
        if (isUnreleased(group, member, task)) {
            waits = true;
        } else if (const auto role = assignedRole(current, task.id); role && task.role != TaskRole::Active) {
            // The member keeps the state that it has, without closing the task in between.
            next.assigned.emplace(task, 0);
            if (*role != TaskRole::Active)
                next.revoking.erase({*role, task.id});
        } else {
            granted.insert(task);
        }
    }
    if (!next.revoking.empty() && mayStillOwn(next.revoking)) {
        next.epoch = current.epoch + (wasRevoking ? 1 : 0);
        next.state = StreamsMemberState::UnrevokedTasks;
        return next;
    }
    next.revoking.clear();
    next.epoch = group.assignmentEpoch;
    next.state = waits ? StreamsMemberState::UnreleasedTasks : StreamsMemberState::Stable;
    for (const auto& task : granted) {
        next.assigned.erase({TaskRole::Standby, task.id});
        next.assigned.erase({TaskRole::Warmup, task.id});
        next.assigned.emplace(task, task.role == TaskRole::Active ? next.epoch : 0);
    }
    return next;
}

} // namespace broker::groups
