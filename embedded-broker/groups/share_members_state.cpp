// Creates, resets and deletes the state of share groups at the share coordinator.
//
// A call to the share coordinator can arrive at any later time: from a coordinator that was paused, or after the group
// was deleted and created again. Epochs cannot fence it, because they start again with each group. A change therefore
// takes three steps:
//   1. It reads the revisions of the states.
//   2. It commits a record of the group. That proves that no other coordinator had taken over when they were read.
//   3. It replaces or deletes each state only if that still has the revision.
// No member is assigned the partitions meanwhile. Whatever the group does afterwards changes the revision.
#include "embedded-broker/groups/share_members.h"

#include <algorithm>

namespace broker::groups {
namespace {

/// A client can store any state epoch. The group's epoch follows it only as far as it can still rise afterwards.
constexpr std::int32_t kStateEpochMax = 1 << 30;

} // namespace

void ShareMembers::stageIndex(const std::string& groupId, const ShareStateIndex& index) {
    if (index != groupOf(groupId).index)
        m_seams.store.stage(shareIndexRecord(groupId, index));
}

void ShareMembers::flushAndReply(const std::string& groupId, PartitionErrors errors, StateReply reply) {
    m_seams.store.flush(groupId, [errors = std::move(errors), reply = std::move(reply)](GroupError error) mutable {
        if (error != GroupError::None)
            return reply(refusal(error));
        reply(std::move(errors));
    });
}

void ShareMembers::enqueue(const std::string& groupId, StateChange change, StateReply reply) {
    const auto [slot, idle] = m_changes.try_emplace(groupId, std::make_shared<StateChanges>());
    slot->second->waiting.emplace_back(std::move(change), std::move(reply));
    if (idle)
        startNextChange(groupId);
}

void ShareMembers::startNextChange(const std::string& groupId) {
    const auto changes = m_changes.at(groupId);
    if (changes->waiting.empty()) {
        m_changes.erase(groupId);
        return;
    }
    auto next = std::move(changes->waiting.front());
    changes->waiting.pop_front();
    next.first([this, alive = m_alive, groupId, changes,
                reply = std::move(next.second)](GroupResult<PartitionErrors> result) mutable {
        changes->partitions.clear();
        // After these errors the shard may have resigned, and can then write nothing more.
        const GroupError error = !*alive  ? GroupError::NotCoordinator
                                 : result ? GroupError::None
                                          : result.error().error;
        reply(std::move(result));
        if (*alive && error != GroupError::NotCoordinator && error != GroupError::CoordinatorNotAvailable)
            return startNextChange(groupId);
        if (*alive)
            m_changes.erase(groupId);
        for (auto& waiting : changes->waiting)
            waiting.second(refusal(GroupError::CoordinatorNotAvailable));
    });
}

GroupResult<void> ShareMembers::checkEmpty(const std::string& groupId) const {
    const ShareGroup* group = find(groupId);
    if (!group)
        return notFound(groupId);
    if (!group->members.empty())
        return refusal(GroupError::NonEmptyGroup, "The group has members. Stop them first.");
    return {};
}

/// The group epoch becomes the state epoch. The record is written even if the epoch stays.
void ShareMembers::stageStateEpoch(const std::string& groupId, std::int32_t atLeast) {
    const ShareGroup& group = groupOf(groupId);
    const bool rises = atLeast > group.epoch;
    m_seams.store.stage(shareEpochRecord(groupId, std::max(group.epoch, atLeast), group.metadataHash));
    if (rises && group.members.empty())
        m_seams.store.stage(shareAssignmentEpochRecord(groupId, group.epoch, 0));
    else if (rises)
        recordRebalance(groupId, group.epoch, {RebalanceCause::Metadata});
}

void ShareMembers::replaceState(const std::string& groupId, const PartitionSet& partitions,
                                std::optional<StartOffsets> offsets, StateReply reply) {
    m_changes.at(groupId)->partitions = partitions;
    auto inspected = [this, alive = m_alive, groupId, offsets = std::move(offsets)](
                         StateRevisions states, PartitionErrors errors, StateReply done) mutable {
        if (!*alive)
            return done(refusal(GroupError::NotCoordinator));
        if (states.empty())
            return done(std::move(errors));
        // A new state gets a higher epoch than the old one, which fences the partition's leader.
        std::int32_t epoch = 0;
        for (const auto& [partition, state] : states)
            epoch = std::max(epoch, std::min(state.stateEpoch, kStateEpochMax) + 1);
        stageStateEpoch(groupId, offsets ? epoch : 0);
        m_seams.store.flush(groupId, [this, alive, groupId, offsets = std::move(offsets), states = std::move(states),
                                      errors = std::move(errors), stateEpoch = groupOf(groupId).epoch,
                                      done = std::move(done)](GroupError error) mutable {
            if (!*alive || error != GroupError::None)
                return done(refusal(*alive ? error : GroupError::NotCoordinator));
            auto finish = [errors = std::move(errors), done = std::move(done)](PartitionErrors more) mutable {
                more.merge(errors);
                done(std::move(more));
            };
            if (offsets)
                m_states.initialize(groupId, stateEpoch, *offsets, states, std::move(finish));
            else
                m_states.remove(groupId, states, std::move(finish));
        });
    };
    m_seams.store.flush(groupId, [this, alive = m_alive, groupId, partitions, inspected = std::move(inspected),
                                  reply = std::move(reply)](GroupError error) mutable {
        if (!*alive || error != GroupError::None)
            return reply(refusal(*alive ? error : GroupError::NotCoordinator));
        m_states.inspect(groupId, partitions,
                         [inspected = std::move(inspected), reply = std::move(reply)](StateRevisions states,
                                                                                      PartitionErrors errors) mutable {
                             inspected(std::move(states), std::move(errors), std::move(reply));
                         });
    });
}

/// What fails here is tried again with the next heartbeat. A topic that is new to the group gets no start offsets, so
/// share.auto.offset.reset decides. Partitions that were added to a known topic are read from their beginning.
void ShareMembers::initializeSubscribedTopics(const std::string& groupId) {
    if (!has(groupId) || m_changes.contains(groupId))
        return;
    const ShareGroup& group = groupOf(groupId);
    StartOffsets missing;
    for (const auto& name : group.subscribedTopics()) {
        const auto topic = m_seams.cluster.topic(name);
        if (!topic)
            continue;
        const auto first = group.index.initialized.lower_bound({topic->id, 0});
        const bool known = first != group.index.initialized.end() && first->topicId == topic->id;
        for (PartitionIndex index = 0; index < topic->partitions; ++index)
            if (const TopicIdPartition partition{topic->id, index}; !group.index.initialized.contains(partition))
                missing.emplace(partition, known ? 0 : kNoOffset);
    }
    if (!missing.empty())
        enqueue(
            groupId, [this, groupId, missing](StateReply done) { initializeState(groupId, missing, std::move(done)); },
            [](const GroupResult<PartitionErrors>&) {});
}

void ShareMembers::alterOffsets(const std::string& groupId, const StartOffsets& offsets, StateReply reply) {
    auto change = [this, groupId, offsets](StateReply done) {
        const bool creates = !has(groupId) && !isOfAnotherKind(groupId);
        if (const auto empty = checkEmpty(groupId); !empty && !creates)
            return done(std::unexpected(empty.error()));
        if (offsets.empty())
            return done(PartitionErrors());
        if (creates)
            m_seams.store.stage(shareEpochRecord(groupId, ShareGroup().epoch, 0));
        initializeState(groupId, offsets, std::move(done));
    };
    enqueue(groupId, std::move(change), std::move(reply));
}

void ShareMembers::initializeState(const std::string& groupId, const StartOffsets& offsets, StateReply reply) {
    ShareStateIndex index = groupOf(groupId).index;
    PartitionSet partitions;
    for (const auto& [partition, offset] : offsets) {
        partitions.insert(partition);
        index.initializing.insert(partition);
        index.deleting.erase(partition.topicId);
        if (const auto [name, added] = index.topicNames.try_emplace(partition.topicId); added)
            name->second = m_seams.cluster.topic(partition.topicId).value_or(TopicFacts()).name;
    }
    stageIndex(groupId, index);

    auto finish = [this, alive = m_alive, groupId, offsets,
                   reply = std::move(reply)](GroupResult<PartitionErrors> result) mutable {
        if (!*alive)
            return reply(refusal(GroupError::NotCoordinator));
        if (!result)
            return reply(std::move(result));
        markInitialized(groupId, offsets, *result);
        flushAndReply(groupId, std::move(*result), std::move(reply));
    };
    replaceState(groupId, partitions, offsets, std::move(finish));
}

void ShareMembers::markInitialized(const std::string& groupId, const StartOffsets& offsets,
                                   const PartitionErrors& errors) {
    ShareStateIndex index = groupOf(groupId).index;
    // A new topic succeeds as a whole, or the retry would take its other partitions for added ones.
    const auto failed = [&errors](const TopicIdPartition& partition, Offset offset) {
        const auto first = errors.lower_bound({partition.topicId, 0});
        return errors.contains(partition) ||
               (offset == kNoOffset && first != errors.end() && first->first.topicId == partition.topicId);
    };
    // A partition that has left `initializing` meanwhile belongs to a deleted topic.
    for (const auto& [partition, offset] : offsets)
        if (!failed(partition, offset) && index.initializing.erase(partition) > 0)
            index.initialized.insert(partition);
    stageIndex(groupId, index);
}

void ShareMembers::deleteOffsets(const std::string& groupId, const std::set<Uuid>& topics, StateReply reply) {
    auto change = [this, groupId, topics](StateReply done) {
        if (const auto empty = checkEmpty(groupId); !empty)
            return done(std::unexpected(empty.error()));
        std::set<Uuid> known;
        PartitionErrors unknown;
        for (const Uuid& topic : topics) {
            if (groupOf(groupId).index.topicNames.contains(topic))
                known.insert(topic);
            else
                unknown.emplace(TopicIdPartition{topic, 0}, GroupError::UnknownTopicOrPartition);
        }
        removeState(
            groupId, known,
            [unknown = std::move(unknown), done = std::move(done)](GroupResult<PartitionErrors> result) mutable {
                if (result)
                    result->merge(unknown);
                done(std::move(result));
            });
    };
    enqueue(groupId, std::move(change), std::move(reply));
}

void ShareMembers::removeState(const std::string& groupId, const std::set<Uuid>& topics, StateReply reply) {
    ShareStateIndex index = groupOf(groupId).index;
    PartitionSet partitions;
    for (const Uuid& topicId : topics) {
        index.eraseTopic(topicId);
        index.deleting.insert(topicId);
        const auto topic = m_seams.cluster.topic(topicId); // The state of a deleted topic is removed without asking.
        for (PartitionIndex each = 0; topic && each < topic->partitions; ++each)
            partitions.insert({topicId, each});
    }
    stageIndex(groupId, index);

    auto finish = [this, alive = m_alive, groupId, topics,
                   reply = std::move(reply)](GroupResult<PartitionErrors> result) mutable {
        if (!*alive)
            return reply(refusal(GroupError::NotCoordinator));
        if (!result)
            return reply(std::move(result));
        auto removed = topics;
        for (const auto& [partition, error] : *result)
            removed.erase(partition.topicId);
        ShareStateIndex next = groupOf(groupId).index;
        std::erase_if(next.deleting, [&removed](const Uuid& topicId) { return removed.contains(topicId); });
        stageIndex(groupId, next);
        flushAndReply(groupId, std::move(*result), std::move(reply));
    };
    replaceState(groupId, partitions, std::nullopt, std::move(finish));
}

void ShareMembers::deleteGroup(const std::string& groupId, WriteDone done) {
    auto change = [this, groupId](StateReply reply) {
        if (const auto empty = checkEmpty(groupId); !empty)
            return reply(std::unexpected(empty.error()));
        std::set<Uuid> topics;
        for (const auto& [topicId, name] : groupOf(groupId).index.topicNames)
            topics.insert(topicId);
        auto finish = [this, alive = m_alive, groupId,
                       reply = std::move(reply)](GroupResult<PartitionErrors> result) mutable {
            if (!*alive)
                return reply(refusal(GroupError::NotCoordinator));
            if (!result || !result->empty())
                return reply(std::move(result));
            if (const auto empty = checkEmpty(groupId); !empty) // A member has joined in the meantime.
                return reply(std::unexpected(empty.error()));
            m_deadlines.dropGroup(groupId);
            m_seams.store.stage(shareGroupTombstones(groupId));
            flushAndReply(groupId, {}, std::move(reply));
        };
        removeState(groupId, topics, std::move(finish));
    };
    enqueue(groupId, std::move(change), [done = std::move(done)](const GroupResult<PartitionErrors>& result) mutable {
        if (!result)
            return done(result.error().error);
        done(result->empty() ? GroupError::None : result->begin()->second);
    });
}

void ShareMembers::topicsDeleted(const std::function<bool(const std::string& topic, const Uuid& id)>& deleted) {
    for (const auto& groupId : groupIds()) {
        ShareStateIndex index = groupOf(groupId).index;
        for (const auto& [topicId, name] : index.topicNames)
            if (deleted(name, topicId) && !m_seams.cluster.topic(topicId))
                index.eraseTopic(topicId);
        stageIndex(groupId, index);
        m_seams.store.flush(groupId);
    }
}

} // namespace broker::groups
