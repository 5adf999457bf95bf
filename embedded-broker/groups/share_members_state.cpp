// Creates, resets and deletes the state of share groups at the share coordinator.
#include "embedded-broker/groups/share_members.h"

#include <algorithm>

namespace broker::groups {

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

/// What fails here is tried again with the next heartbeat. A topic that is new to the group gets no start offsets, so
/// share.auto.offset.reset decides. Partitions that were added to a known topic are read from their beginning.
void ShareMembers::initializeSubscribedTopics(const std::string& groupId) {
    const ShareGroup& group = groupOf(groupId);
    StartOffsets missing;
    for (const auto& name : group.subscribedTopics()) {
        const auto topic = m_seams.cluster.topic(name);
        if (!topic)
            continue;
        const auto first = group.index.initialized.lower_bound({topic->id, 0});
        const bool known = first != group.index.initialized.end() && first->topicId == topic->id;
        for (PartitionIndex index = 0; index < topic->partitions; ++index)
            if (const TopicIdPartition partition{topic->id, index};
                !group.index.initialized.contains(partition) && !m_initializing.contains({groupId, partition}))
                missing.emplace(partition, known ? 0 : kNoOffset);
    }
    if (!missing.empty())
        initializeState(groupId, missing, [](const GroupResult<PartitionErrors>&) {});
}

void ShareMembers::alterOffsets(const std::string& groupId, const StartOffsets& offsets, StateReply reply) {
    const ShareGroup* group = find(groupId);
    if (!group && isOfAnotherKind(groupId))
        return reply(notFound(groupId));
    if (group && !group->members.empty())
        return reply(refusal(GroupError::NonEmptyGroup, "The group has members. Stop them first."));
    if (offsets.empty())
        return reply(PartitionErrors());
    if (!group)
        m_seams.store.stage(shareEpochRecord(groupId, ShareGroup().epoch, 0));
    initializeState(groupId, offsets, std::move(reply));
}

void ShareMembers::initializeState(const std::string& groupId, const StartOffsets& offsets, StateReply reply) {
    ShareStateIndex index = groupOf(groupId).index;
    // An earlier attempt may still arrive, for example from a coordinator that was paused, and would erase the group's
    // progress. The share coordinator refuses it only if this attempt has a higher epoch.
    if (std::ranges::any_of(offsets, [&index](const auto& each) { return index.initializing.contains(each.first); })) {
        const ShareGroup& group = groupOf(groupId);
        m_seams.store.stage(shareEpochRecord(groupId, group.epoch + 1, group.metadataHash));
        if (group.members.empty())
            m_seams.store.stage(shareAssignmentEpochRecord(groupId, group.epoch, 0));
        else
            recordRebalance(groupId, group.epoch, {RebalanceCause::Metadata});
    }
    for (const auto& [partition, offset] : offsets) {
        m_initializing.insert({groupId, partition});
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
        for (const auto& [partition, offset] : offsets)
            m_initializing.erase(m_initializing.find({groupId, partition}));
        if (!result)
            return reply(std::move(result));
        markInitialized(groupId, offsets, *result);
        flushAndReply(groupId, std::move(*result), std::move(reply));
    };
    m_seams.store.flush(groupId, [this, alive = m_alive, groupId, offsets, epoch = groupOf(groupId).epoch,
                                  finish = std::move(finish)](GroupError error) mutable {
        if (!*alive || error != GroupError::None)
            return finish(refusal(error));
        m_states.initialize(groupId, epoch, offsets, std::move(finish));
    });
}

void ShareMembers::markInitialized(const std::string& groupId, const StartOffsets& offsets,
                                   const PartitionErrors& errors) {
    if (!has(groupId))
        return;
    ShareStateIndex index = groupOf(groupId).index;
    // A new topic succeeds as a whole, or the retry would take its other partitions for added ones.
    const auto failed = [&errors](const TopicIdPartition& partition, Offset offset) {
        const auto first = errors.lower_bound({partition.topicId, 0});
        return errors.contains(partition) ||
               (offset == kNoOffset && first != errors.end() && first->first.topicId == partition.topicId);
    };
    // A partition that has left `initializing` meanwhile is being deleted.
    for (const auto& [partition, offset] : offsets)
        if (!failed(partition, offset) && index.initializing.erase(partition) > 0)
            index.initialized.insert(partition);
    stageIndex(groupId, index);
}

void ShareMembers::deleteOffsets(const std::string& groupId, const std::set<Uuid>& topics, StateReply reply) {
    const ShareGroup* group = find(groupId);
    if (!group)
        return reply(notFound(groupId));
    if (!group->members.empty())
        return reply(refusal(GroupError::NonEmptyGroup, "The group has members. Stop them first."));
    std::set<Uuid> known;
    PartitionErrors unknown;
    for (const Uuid& topic : topics) {
        if (group->index.topicNames.contains(topic))
            known.insert(topic);
        else
            unknown.emplace(TopicIdPartition{topic, 0}, GroupError::UnknownTopicOrPartition);
    }
    removeState(groupId, known,
                [unknown = std::move(unknown), reply = std::move(reply)](GroupResult<PartitionErrors> result) mutable {
                    if (result)
                        result->merge(unknown);
                    reply(std::move(result));
                });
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
        if (!result || !has(groupId))
            return reply(std::move(result));
        auto removed = topics;
        for (const auto& [partition, error] : *result)
            removed.erase(partition.topicId);
        ShareStateIndex next = groupOf(groupId).index;
        std::erase_if(next.deleting, [&removed](const Uuid& topicId) { return removed.contains(topicId); });
        stageIndex(groupId, next);
        flushAndReply(groupId, std::move(*result), std::move(reply));
    };
    m_seams.store.flush(groupId, [this, alive = m_alive, groupId, partitions = std::move(partitions),
                                  finish = std::move(finish)](GroupError error) mutable {
        if (!*alive || error != GroupError::None)
            return finish(refusal(error));
        m_states.remove(groupId, partitions, std::move(finish));
    });
}

void ShareMembers::deleteGroup(const std::string& groupId, WriteDone done) {
    std::set<Uuid> topics;
    for (const auto& [topicId, name] : groupOf(groupId).index.topicNames)
        topics.insert(topicId);
    removeState(
        groupId, topics,
        [this, alive = m_alive, groupId, done = std::move(done)](const GroupResult<PartitionErrors>& result) mutable {
            if (!*alive)
                return done(GroupError::NotCoordinator);
            if (!result || !result->empty())
                return done(result ? result->begin()->second : result.error().error);
            const ShareGroup* group = find(groupId);
            if (!group)
                return done(GroupError::GroupIdNotFound);
            const ShareStateIndex& index = group->index;
            if (!group->members.empty() || !index.initializing.empty() || !index.initialized.empty() ||
                !index.deleting.empty())
                return done(GroupError::NonEmptyGroup); // It was used again in the meantime.
            m_deadlines.dropGroup(groupId);
            m_seams.store.stage(shareGroupTombstones(groupId));
            m_seams.store.flush(groupId, std::move(done));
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
