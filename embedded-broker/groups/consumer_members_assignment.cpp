// What a heartbeat sets in motion: subscription -> group epoch -> target assignment -> the member's own assignment.
#include "embedded-broker/base/log.h"
#include "embedded-broker/base/timeline.h"
#include "embedded-broker/groups/assignors.h"
#include "embedded-broker/groups/consumer_members.h"
#include "embedded-broker/groups/reconciliation.h"

#include <algorithm>

namespace broker::groups {

bool ConsumerMembers::updateMember(const std::string& groupId, const std::string& memberId,
                                   const MemberMetadata& metadata, const TopicFilter* mayDescribe) {
    const ConsumerGroup& group = groupOf(groupId);
    const ConsumerMember* known = group.member(memberId);
    const MemberMetadata none;
    const MemberMetadata& before = known ? known->metadata : none;
    const bool topicsChanged = before.topics != metadata.topics;
    const bool regexChanged = before.regex != metadata.regex;
    // A member's first regular expression, if it is new to the group, counts once it matches a topic.
    bool bump =
        topicsChanged || (regexChanged && (!before.regex.empty() || group.regexTopics.contains(metadata.regex)));
    const auto& assignors = m_config.consumer.assignors;
    const auto oldAssignor =
        before.assignor == metadata.assignor ? std::nullopt : std::optional(group.assignor(assignors));
    if (!known || before != metadata)
        m_seams.store.stage(memberMetadataRecord(groupId, memberId, metadata));
    const bool assignorChanged = oldAssignor && *oldAssignor != group.assignor(assignors);
    bump |= assignorChanged;
    if (regexChanged)
        dropUnusedRegexes(groupId);
    if (mayDescribe)
        bump |= resolveRegexes(groupId, metadata.regex, *mayDescribe);
    if (bump)
        recordTrigger(groupId, memberId,
                      !known                                             ? RebalanceCause::Joined
                      : topicsChanged || regexChanged || assignorChanged ? RebalanceCause::Subscription
                                                                         : RebalanceCause::Metadata);
    updateGroupEpoch(groupId, bump);
    return topicsChanged || regexChanged;
}

bool ConsumerMembers::resolveRegexes(const std::string& groupId, const std::string& ownRegex,
                                     const TopicFilter& mayDescribe) {
    constexpr Duration kShortestInterval = seconds(1); // each pass reads the names of all topics
    const ConsumerGroup& group = groupOf(groupId);
    Runtime& runtime = m_runtimes[groupId];
    const Offset version = m_seams.cluster.version();
    const Instant now = m_seams.scheduler.now();
    std::set<std::string> regexes;
    if (!runtime.regexVersion ||
        (runtime.regexVersion != version && now >= runtime.regexResolvedAt + kShortestInterval)) {
        regexes = group.subscribedRegexes();
        runtime.regexVersion = version;
        runtime.regexResolvedAt = now;
    } else if (!ownRegex.empty() && !group.regexTopics.contains(ownRegex)) {
        regexes.insert(ownRegex);
    }
    bool changed = false;
    for (const auto& regex : regexes) {
        const auto topics = matchingTopics(regex, m_seams.cluster, mayDescribe);
        const bool known = group.regexTopics.contains(regex);
        if (known && group.regexTopics.at(regex) == topics)
            continue;
        changed |= known || !topics.empty();
        m_seams.store.stage(regexRecord(groupId, regex, topics, version, m_seams.scheduler.wallNow()));
    }
    return changed;
}

void ConsumerMembers::dropUnusedRegexes(const std::string& groupId) {
    const auto used = groupOf(groupId).subscribedRegexes();
    std::vector<GroupRecord> tombstones;
    for (const auto& [regex, topics] : groupOf(groupId).regexTopics)
        if (!used.contains(regex))
            tombstones.push_back(regexTombstone(groupId, regex));
    m_seams.store.stage(std::move(tombstones));
}

void ConsumerMembers::updateGroupEpoch(const std::string& groupId, bool membersChanged) {
    const Offset version = m_seams.cluster.version();
    if (std::exchange(m_runtimes[groupId].hashVersion, version) == version && !membersChanged)
        return;
    const ConsumerGroup& group = groupOf(groupId);
    const auto hash = hashOfTopics(group.subscribedTopics());
    if (!membersChanged && hash == group.metadataHash)
        return;
    if (!membersChanged)
        recordRebalance(groupId, group.epoch + 1, {RebalanceCause::Metadata});
    m_seams.store.stage(groupEpochRecord(groupId, group.epoch + 1, hash));
}

void ConsumerMembers::updateTargets(const std::string& groupId) {
    const ConsumerGroup& group = groupOf(groupId);
    if (group.assignmentEpoch >= group.epoch)
        return;
    // The last assignment may seem to lie in the future, if another broker's clock dated it.
    const WallMs now = m_seams.scheduler.wallNow();
    if (group.assignedAt != 0 && now >= group.assignedAt &&
        now < group.assignedAt + m_seams.cluster.timings(groupId).assignmentIntervalMs)
        return;

    // Static members come first, by instance id, so that their ranges survive restarts.
    std::map<std::pair<bool, std::string>, std::string> order;
    for (const auto& [memberId, member] : group.members())
        order.emplace(std::pair(!member.metadata.instanceId, member.metadata.instanceId.value_or(memberId)), memberId);
    AssignorInput input;
    for (const auto& [rank, memberId] : order) {
        const ConsumerMember& member = *group.member(memberId);
        for (const auto& name : group.subscribedTopics(member.metadata)) {
            if (const auto facts = m_seams.cluster.topic(name)) {
                auto& topic = input.topics[facts->id];
                topic.partitions = facts->partitions;
                topic.subscribers.push_back(input.previous.size());
            }
        }
        input.previous.push_back(member.target);
    }
    if (std::exchange(m_runtimes[groupId].rotatesTargets, false) && !input.previous.empty())
        std::ranges::rotate(input.previous, input.previous.begin() + 1);
    const auto targets =
        group.assignor(m_config.consumer.assignors) == "range" ? assignRanges(input) : assignUniformly(input);
    for (std::size_t i = 0; const auto& [rank, memberId] : order) {
        if (targets[i] != group.member(memberId)->target)
            m_seams.store.stage(targetAssignmentRecord(groupId, memberId, targets[i]));
        ++i;
    }
    m_seams.store.stage(assignmentEpochRecord(groupId, group.epoch, now));
    log::info("groups", "group {} is at assignment epoch {} with {} members", groupId, group.epoch, order.size());
}

bool ConsumerMembers::reconcile(const std::string& groupId, const std::string& memberId,
                                const std::optional<PartitionSet>& owned, bool subscriptionChanged) {
    const ConsumerGroup& group = groupOf(groupId);
    const ConsumerMember& member = *group.member(memberId);
    if (!subscriptionChanged && member.current.state == MemberState::Stable &&
        member.current.epoch == group.assignmentEpoch)
        return false;
    std::set<Uuid> subscribed;
    for (const auto& name : group.subscribedTopics(member.metadata))
        if (const auto topic = m_seams.cluster.topic(name))
            subscribed.insert(topic->id);
    const CurrentAssignment next = nextAssignment(group, member, subscribed, owned);
    if (next == member.current)
        return false;
    if (next.state == MemberState::UnrevokedPartitions && !member.metadata.classic)
        m_deadlines.set(groupId, memberId, Deadline::Revocation, member.metadata.rebalanceTimeoutMs);
    else
        m_deadlines.clear(groupId, memberId, Deadline::Revocation);
    const bool changed = next.assigned != member.current.assigned;
    m_seams.store.stage(currentAssignmentRecord(groupId, memberId, next));
    if (timeline::isWanted() && group.state() == GroupState::Stable &&
        std::exchange(m_runtimes[groupId].stableEpoch, group.epoch) != group.epoch)
        recordStable(groupId, group.epoch, group.members().size());
    return changed;
}

} // namespace broker::groups
