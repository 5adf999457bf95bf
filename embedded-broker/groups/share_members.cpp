#include "embedded-broker/groups/share_members.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/share_assignor.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::groups {
namespace {

constexpr std::int32_t kShareSessionTimeoutMs = 45'000;
constexpr std::int32_t kShareHeartbeatIntervalMs = 5000;
constexpr std::int32_t kShareAssignmentIntervalMs = 1000;

bool hasUnassignedPartitions(const ShareGroup& group, const std::map<std::string, PartitionSet>& topics) {
    PartitionSet assigned;
    for (const auto& [id, member] : group.members)
        assigned.insert(member.target.begin(), member.target.end());
    return !std::ranges::all_of(topics, [&](const auto& topic) {
        return std::ranges::all_of(topic.second, [&](const auto& partition) { return assigned.contains(partition); });
    });
}

} // namespace

GroupResult<void> validate(const ShareHeartbeat& request) {
    const auto blank = [](const std::string& text) {
        return std::ranges::all_of(text, [](unsigned char c) { return c <= ' '; });
    };
    if (blank(request.memberId))
        return refusal(GroupError::InvalidRequest, "The member ID must not be empty.");
    if (blank(request.groupId))
        return refusal(GroupError::InvalidRequest, "The group ID must not be empty.");
    if (request.rackId && blank(*request.rackId))
        return refusal(GroupError::InvalidRequest, "The rack ID must not be empty.");
    if (request.epoch == kJoinEpoch && (!request.topics || request.topics->empty()))
        return refusal(GroupError::InvalidRequest, "A member that joins must subscribe to a topic.");
    if (request.epoch < kLeaveEpoch)
        return refusal(GroupError::InvalidRequest, "The member epoch must not be below -1.");
    return {};
}

ShareMembers::ShareMembers(const Seams& seams, std::int32_t maxSize, ShareStateLink& states)
    : StoredGroups(seams, applyShareRecord)
    , m_maxSize(maxSize)
    , m_states(states)
    , m_deadlines(seams.scheduler, [this](const std::string& groupId, const std::string& memberId, Deadline) {
        log::info("groups", "group {}: removing member {}: its session timeout expired", groupId, memberId);
        removeMember(groupId, memberId, RebalanceCause::SessionTimeout);
        m_seams.store.flush(groupId);
    }) {}

std::int32_t ShareMembers::setting(const std::string& groupId, const char* name, std::int32_t otherwise) const {
    return static_cast<std::int32_t>(m_seams.cluster.groupNumber(groupId, name).value_or(otherwise));
}

void ShareMembers::adopt(const std::string& groupId) {
    for (auto each = m_connections.lower_bound({groupId, {}});
         each != m_connections.end() && each->first.first == groupId;)
        each = m_connections.erase(each);
    const ShareGroup* group = find(groupId);
    if (!group)
        return m_deadlines.dropGroup(groupId);
    m_deadlines.keepMembers(groupId, [group](const std::string& id) { return group->members.contains(id); });
    for (const auto& [memberId, member] : group->members)
        m_deadlines.ensure(groupId, memberId, Deadline::Session,
                           setting(groupId, "share.session.timeout.ms", kShareSessionTimeoutMs));
}

void ShareMembers::renewSession(const std::string& groupId, const std::string& memberId) {
    m_deadlines.set(groupId, memberId, Deadline::Session,
                    setting(groupId, "share.session.timeout.ms", kShareSessionTimeoutMs));
}

void ShareMembers::heartbeat(const ShareHeartbeat& request, ConsumerReply reply) {
    GroupResult<ConsumerStatus> result = ConsumerStatus{request.memberId, kLeaveEpoch, 0, std::nullopt};
    if (const auto admitted = admit(request); !admitted)
        result = std::unexpected(admitted.error());
    else if (request.epoch == kLeaveEpoch)
        removeMember(request.groupId, request.memberId, RebalanceCause::Left);
    else
        result = serve(request);
    const bool served = result && request.epoch != kLeaveEpoch;
    m_seams.store.flush(request.groupId,
                        [result = std::move(result), reply = std::move(reply)](GroupError error) mutable {
                            if (error != GroupError::None)
                                result = refusal(error);
                            reply(std::move(result));
                        });
    if (served)
        initializeSubscribedTopics(request.groupId);
}

GroupResult<void> ShareMembers::admit(const ShareHeartbeat& request) const {
    const ShareGroup* group = find(request.groupId);
    if (!group) {
        if (request.epoch != kJoinEpoch)
            return notFoundForMember(request.groupId, request.epoch);
        return isOfAnotherKind(request.groupId) ? notFound(request.groupId) : GroupResult<void>();
    }
    const auto member = group->members.find(request.memberId);
    if (member == group->members.end()) {
        if (request.epoch != kLeaveEpoch && std::ssize(group->members) >= m_maxSize)
            return refusal(GroupError::GroupMaxSizeReached,
                           fmt::format("The group has {} members, as many as group.share.max.size allows.", m_maxSize));
        if (request.epoch != kJoinEpoch)
            return refusal(GroupError::UnknownMemberId, "The group has no such member.");
        return {};
    }
    // The previous epoch is accepted, because the response that raised it may have been lost.
    const ShareAssignment& current = member->second.current;
    if (request.epoch > kJoinEpoch && request.epoch != current.epoch && request.epoch != current.previousEpoch)
        return refusal(
            GroupError::FencedMemberEpoch,
            fmt::format("The member's epoch is {}, not {}. It must join again.", current.epoch, request.epoch));
    return {};
}

ConsumerStatus ShareMembers::serve(const ShareHeartbeat& request) {
    const std::string& groupId = request.groupId;
    const std::string& memberId = request.memberId;
    if (!has(groupId))
        m_seams.store.stage(shareEpochRecord(groupId, ShareGroup().epoch, 0));
    const ShareGroup& group = groupOf(groupId);

    const bool joins = !group.members.contains(memberId);
    const ShareSubscription before = joins ? ShareSubscription() : group.members.at(memberId).subscription;
    const ShareSubscription after{request.rackId ? request.rackId : before.rackId, request.clientId, request.clientHost,
                                  request.topics.value_or(before.topics)};
    if (joins || after != before)
        m_seams.store.stage(shareSubscriptionRecord(groupId, memberId, after));

    const bool subscriptionChanged = after.topics != before.topics;
    const auto topics = assignable(groupId);
    const std::int32_t oldEpoch = group.epoch;
    if (subscriptionChanged)
        raiseEpoch(groupId,
                   {joins ? RebalanceCause::Joined : RebalanceCause::Subscription, memberId, request.clientId});
    else if (hashOfTopics(group.subscribedTopics()) != group.metadataHash ||
             (group.assignmentEpoch >= group.epoch && hasUnassignedPartitions(group, topics)))
        raiseEpoch(groupId, {RebalanceCause::Metadata});
    updateTargets(groupId, topics);
    const bool assignmentChanged = reconcile(groupId, memberId, group.epoch != oldEpoch);
    renewSession(groupId, memberId);

    const ShareAssignment& current = group.members.at(memberId).current;
    ConsumerStatus status{memberId, current.epoch,
                          setting(groupId, "share.heartbeat.interval.ms", kShareHeartbeatIntervalMs), std::nullopt};
    // A member that has reconnected may have missed a response.
    const bool reconnected =
        std::exchange(m_connections[{groupId, memberId}], request.connection) != request.connection;
    if (request.topics || assignmentChanged || (reconnected && !m_seams.config.likeKafka))
        status.assignment = current.partitions;
    return status;
}

std::map<std::string, PartitionSet> ShareMembers::assignable(const std::string& groupId) const {
    const ShareGroup& group = groupOf(groupId);
    std::map<std::string, PartitionSet> topics;
    const PartitionSet& ready = group.index.initialized;
    for (const auto& name : group.subscribedTopics())
        if (const auto topic = m_seams.cluster.topic(name))
            topics[name].insert(ready.lower_bound({topic->id, 0}), ready.lower_bound({topic->id, topic->partitions}));
    if (const auto changes = m_changes.find(groupId); changes != m_changes.end())
        for (auto& [name, partitions] : topics)
            std::erase_if(partitions, [&](const auto& each) { return changes->second->partitions.contains(each); });
    return topics;
}

void ShareMembers::raiseEpoch(const std::string& groupId, const RebalanceTrigger& trigger) {
    const ShareGroup& group = groupOf(groupId);
    recordRebalance(groupId, group.epoch + 1, trigger);
    m_seams.store.stage(shareEpochRecord(groupId, group.epoch + 1, hashOfTopics(group.subscribedTopics())));
}

void ShareMembers::updateTargets(const std::string& groupId, const std::map<std::string, PartitionSet>& topics) {
    const ShareGroup& group = groupOf(groupId);
    if (group.assignmentEpoch >= group.epoch)
        return;
    // The last assignment may seem to lie in the future, if another broker's clock dated it.
    const WallMs now = m_seams.scheduler.wallNow();
    if (group.assignedAt != 0 && now >= group.assignedAt &&
        now - group.assignedAt < setting(groupId, "share.assignment.interval.ms", kShareAssignmentIntervalMs))
        return;
    for (const auto& [memberId, target] : assignShares(group.members, topics))
        if (target != group.members.at(memberId).target)
            m_seams.store.stage(shareTargetRecord(groupId, memberId, target));
    m_seams.store.stage(shareAssignmentEpochRecord(groupId, group.epoch, now));
    recordStable(groupId, group.epoch, group.members.size());
}

bool ShareMembers::reconcile(const std::string& groupId, const std::string& memberId, bool epochRaised) {
    const ShareGroup& group = groupOf(groupId);
    const ShareMember& member = group.members.at(memberId);
    if (member.current.epoch == group.assignmentEpoch && !epochRaised)
        return false;
    ShareAssignment next = member.current;
    if (next.epoch != group.assignmentEpoch)
        next = {group.assignmentEpoch, member.current.epoch, member.target};
    std::erase_if(next.partitions, [&](const TopicIdPartition& partition) {
        const auto topic = m_seams.cluster.topic(partition.topicId);
        return !topic || !member.subscription.topics.contains(std::string(topic->name));
    });
    const bool changed = next.partitions != member.current.partitions;
    if (next != member.current)
        m_seams.store.stage(shareCurrentRecord(groupId, memberId, next));
    return changed;
}

void ShareMembers::removeMember(const std::string& groupId, const std::string& memberId, RebalanceCause cause) {
    const ShareGroup& group = groupOf(groupId);
    const RebalanceTrigger trigger{cause, memberId, group.members.at(memberId).subscription.clientId};
    m_deadlines.dropMember(groupId, memberId);
    m_connections.erase({groupId, memberId});
    m_seams.store.stage(shareMemberTombstones(groupId, trigger.memberId));
    raiseEpoch(groupId, trigger);
    if (group.members.empty())
        m_seams.store.stage(shareAssignmentEpochRecord(groupId, group.epoch, 0));
}

GroupError ShareMembers::checkFetcher(const std::string& groupId, const std::optional<std::string>&,
                                      std::int32_t) const {
    return findCommitted(groupId) ? GroupError::GroupIdNotFound : GroupError::None;
}

std::vector<MemberNames> ShareMembers::members(const std::string& groupId) const {
    std::vector<MemberNames> names;
    names.reserve(groupOf(groupId).members.size());
    for (const auto& [id, member] : groupOf(groupId).members)
        names.push_back({id, std::nullopt, member.subscription.clientId});
    return names;
}

void ShareMembers::disturb(const std::string& groupId, const std::string& evictedMemberId) {
    if (evictedMemberId.empty())
        raiseEpoch(groupId, {RebalanceCause::Fault});
    else
        removeMember(groupId, evictedMemberId, RebalanceCause::Fault);
}

} // namespace broker::groups
