// What a shard stores: records, committed offsets, descriptions. Membership is in group_shard.cpp.
#include "embedded-broker/groups/group_shard.h"

#include "embedded-broker/base/log.h"

#include <algorithm>
#include <utility>

namespace broker::groups {

namespace {
constexpr Duration kForgetBackoff = seconds(1);

/// As Java counts, and with it offset.metadata.max.bytes: in UTF-16 units.
std::int64_t lengthOf(std::string_view metadata) {
    std::int64_t length = 0;
    for (const unsigned char c : metadata)
        length += (c & 0xC0U) == 0x80 ? 0 : c >= 0xF0 ? 2 : 1;
    return length;
}
} // namespace

// ---------------------------------------------------------------------------------------------------------------------
// Records

void GroupShard::apply(const GroupRecord& record, Offset at, ProducerId producer) {
    auto entry = parseRecord(record.key, record.value);
    if (!entry) // we wrote it ourselves
        return;
    // Live, membership is already what the record says; only offsets change when they are committed.
    if (auto* offset = std::get_if<OffsetEntry>(&*entry))
        apply(std::move(*offset), at, producer);
}

Result<void> GroupShard::replay(const OffsetsLogItem& item) {
    if (item.endedByCommit) {
        applyEnd(item.producer, *item.endedByCommit);
        return {};
    }
    auto entry = TRY(parseRecord(item.key, item.value));
    if (auto* offset = std::get_if<OffsetEntry>(&entry))
        apply(std::move(*offset), item.offset, item.producer);
    else if (const auto* group = std::get_if<GroupEntry>(&entry))
        apply(*group);
    else
        TRY(m_store.replay({item.key, item.value}));
    return {};
}

void GroupShard::apply(OffsetEntry entry, Offset at, ProducerId producer) {
    if (!entry.committed) {
        forgetOpen(entry.group, entry.tp);
        if (Entry* found = find(entry.group))
            found->offsets.erase(entry.tp);
        return;
    }
    entry.committed->recordOffset = at;
    if (producer == kNoProducerId) {
        obtain(entry.group).offsets[entry.tp] = std::move(*entry.committed);
        return;
    }
    obtain(entry.group);
    if (m_open[producer][entry.group].insert_or_assign(entry.tp, std::move(*entry.committed)).second)
        hold(entry.group, entry.tp);
}

void GroupShard::apply(const GroupEntry& entry) {
    m_store.replayClassic(entry.group);
    if (!entry.value) {
        // Offsets that were committed before the tombstone have tombstones of their own.
        if (Entry* found = find(entry.group); found && found->offsets.empty() && found->unstable.empty())
            m_groups.erase(entry.group);
        else if (found)
            found->group = ClassicGroup(entry.group, m_scheduler.wallNow());
        return;
    }
    Entry& target = obtain(entry.group);
    ClassicGroup fresh(entry.group, entry.value->stateTimestamp >= 0 ? entry.value->stateTimestamp : m_scheduler.wallNow());
    for (const auto& stored : entry.value->members) {
        ClassicMember member;
        member.memberId = stored.memberId;
        member.groupInstanceId = stored.groupInstanceId;
        member.clientId = stored.clientId;
        member.clientHost = stored.clientHost;
        member.rebalanceTimeoutMs = stored.rebalanceTimeoutMs >= 0 ? stored.rebalanceTimeoutMs : stored.sessionTimeoutMs;
        member.sessionTimeoutMs = stored.sessionTimeoutMs;
        member.protocolType = entry.value->protocolType;
        member.protocols.push_back({entry.value->protocol.value_or(""), stored.subscription});
        member.assignment = stored.assignment;
        fresh.add(std::move(member));
    }
    fresh.restore(entry.value->generation, entry.value->protocolType, entry.value->protocol, entry.value->leader.value_or(""),
        fresh.stateSince());
    target.group = std::move(fresh);
}

// ---------------------------------------------------------------------------------------------------------------------
// Offsets

/// Who may commit for the group now. `entry` is the group, made where a simple consumer commits for the first time.
GroupError GroupShard::checkCommitter(const CommitRequest& request, Entry*& entry, bool transactional) {
    if (transactional && request.groupId.empty() && request.generationId >= 0)
        return GroupError::InvalidGroupId;
    if (const GroupKind* kind = m_store.kindOf(request.groupId)) {
        const GroupError error = kind->checkCommitter(request, transactional);
        if (error == GroupError::None)
            entry = &obtain(request.groupId);
        return error;
    }
    entry = find(request.groupId);
    if (!entry) {
        // Consumers that assign themselves commit without being members (generation -1).
        if (request.generationId >= 0)
            return request.unknownGroup;
        entry = &obtain(request.groupId);
    }
    ClassicGroup& group = entry->group;
    const bool asMember = request.generationId >= 0 || !request.memberId.empty() || request.groupInstanceId;
    if (request.generationId < 0 && group.isIn(GroupState::Empty)) {
        // a simple consumer
    } else if (asMember) {
        if (const auto error = group.validateMember(request.memberId, request.groupInstanceId); error != GroupError::None)
            return error;
        if (request.generationId != group.generation())
            return GroupError::IllegalGeneration;
    } else if (!transactional && !group.isIn(GroupState::Empty)) {
        return GroupError::UnknownMemberId; // a producer of before KIP-447 does not know the member it commits for
    }
    if (!transactional && group.isIn(GroupState::CompletingRebalance))
        return GroupError::RebalanceInProgress;
    return GroupError::None;
}

/// What is to be written; one error an item, in their order.
std::vector<GroupRecord> GroupShard::recordsOf(const CommitRequest& request, std::vector<GroupError>& errors) const {
    std::vector<GroupRecord> records;
    errors.reserve(request.items.size());
    for (const auto& item : request.items) {
        GroupError error = item.error;
        if (error == GroupError::None && lengthOf(item.committed.metadata) > m_config.offsetMetadataMaxBytes)
            error = GroupError::OffsetMetadataTooLarge;
        if (error == GroupError::None)
            records.push_back(offsetCommitRecord(request.groupId, item.tp, item.committed));
        errors.push_back(error);
    }
    return records;
}

WriteDone GroupShard::answering(std::vector<GroupError> errors, CommitReply reply) {
    return [errors = std::move(errors), reply = std::move(reply)](GroupError error) mutable {
        std::ranges::replace(errors, GroupError::None, error);
        reply(std::move(errors));
    };
}

void GroupShard::commit(CommitRequest request, CommitReply reply) {
    Entry* entry = nullptr;
    if (const auto error = checkCommitter(request, entry, false); error != GroupError::None)
        return reply(std::vector<GroupError>(request.items.size(), error));
    const ClassicGroup& group = entry->group;
    if (ClassicMember* member = entry->group.member(request.memberId);
        member && (group.isIn(GroupState::Stable) || group.isIn(GroupState::PreparingRebalance)))
        m_members.scheduleSession(entry->group, *member, member->sessionTimeoutMs);

    std::vector<GroupError> errors;
    auto records = recordsOf(request, errors);
    if (records.empty())
        return reply(std::move(errors));
    const auto items = std::make_shared<const std::vector<CommitRequest::Item>>(std::move(request.items));
    entry->inFlight.push_back(items);
    append({std::move(records), std::nullopt, std::nullopt}, answering(std::move(errors), std::move(reply)),
           [this, groupId = request.groupId, items] {
               if (Entry* current = find(groupId))
                   std::erase(current->inFlight, items);
           });
}

const OffsetMap* GroupShard::offsets(const std::string& groupId) const {
    const Entry* entry = find(groupId);
    return entry ? &entry->offsets : nullptr;
}

std::set<TopicPartition> GroupShard::partitionsWithPendingOffsets(const Entry& entry) {
    std::set<TopicPartition> all;
    for (const auto& items : entry.inFlight)
        for (const auto& item : *items)
            if (item.error == GroupError::None)
                all.insert(item.tp);
    for (const auto& [tp, transactions] : entry.unstable)
        all.insert(tp);
    return all;
}

void GroupShard::deleteGroup(const std::string& groupId, Function<void(GroupError)> reply) {
    GroupKind* kind = m_store.kindOf(groupId);
    if (kind && kind->state(groupId) != GroupState::Empty)
        return reply(GroupError::NonEmptyGroup);
    if (kind && !kind->keepsOffsets())
        return kind->deleteGroup(groupId, std::move(reply));
    Entry* entry = kind ? &obtain(groupId) : find(groupId);
    if (!entry)
        return reply(GroupError::GroupIdNotFound);
    if (!entry->group.isIn(GroupState::Empty))
        return reply(GroupError::NonEmptyGroup);
    std::vector<GroupRecord> records;
    for (const auto& [tp, committed] : entry->offsets)
        records.push_back(offsetTombstone(groupId, tp));
    for (const auto& tp : partitionsWithPendingOffsets(*entry))
        if (!entry->offsets.contains(tp))
            records.push_back(offsetTombstone(groupId, tp));
    // The reply waits for two writes: of the offsets and of the group.
    const auto outcome = std::make_shared<std::optional<GroupError>>();
    const auto done = [this, alive = m_alive, groupId, outcome,
                       reply = std::make_shared<WriteDone>(std::move(reply))](GroupError error) {
        const auto other = std::exchange(*outcome, error);
        if (!other)
            return;
        if (error == GroupError::None)
            error = *other;
        if (error == GroupError::None && *alive)
            eraseIfUnused(groupId);
        (*reply)(error);
    };
    writeAll(std::move(records), done);
    if (kind)
        kind->deleteGroup(groupId, done);
    else
        writeClassic(groupId, groupTombstone(groupId), done);
}

void GroupShard::deleteOffsets(const std::string& groupId, std::vector<TopicPartition> items,
                               Function<void(GroupError, std::vector<GroupError>)> reply) {
    const GroupKind* kind = m_store.kindOf(groupId);
    Entry* entry = !kind ? find(groupId) : kind->keepsOffsets() ? &obtain(groupId) : nullptr;
    if (!entry)
        return reply(GroupError::GroupIdNotFound, {});
    const ClassicGroup& group = entry->group;
    if (!group.isIn(GroupState::Empty) && !group.usesConsumerProtocol())
        return reply(GroupError::NonEmptyGroup, {});
    std::vector<GroupError> errors;
    std::vector<GroupRecord> records;
    const auto subscribed = kind ? kind->topicsInUse(groupId) : group.subscribedTopics();
    const auto coming = partitionsWithPendingOffsets(*entry);
    for (const auto& tp : items) {
        if (!subscribed || subscribed->contains(tp.topic)) {
            errors.push_back(GroupError::GroupSubscribedToTopic);
            continue;
        }
        if (entry->offsets.contains(tp) || coming.contains(tp))
            records.push_back(offsetTombstone(groupId, tp));
        errors.push_back(GroupError::None);
    }
    if (records.empty())
        return reply(GroupError::None, std::move(errors));
    writeAll(std::move(records), [errors = std::move(errors), reply = std::move(reply)](GroupError error) mutable {
        reply(error, std::move(errors));
    });
}

void GroupShard::topicsDeleted(const std::function<bool(const std::string& topic, const Uuid& id)>& deleted) {
    // A tombstone would also remove the offset of an open transaction, which may belong to a new topic of that name.
    std::set<std::pair<std::string, TopicPartition>> spared;
    for (const auto& [producer, groups] : m_open)
        for (const auto& [id, open] : groups)
            for (const auto& [tp, committed] : open)
                if (!deleted(tp.topic, committed.topicId))
                    spared.emplace(id, tp);
    std::vector<Orphan> orphans;
    for (const auto& [id, entry] : m_groups) {
        for (const auto& [tp, committed] : entry->offsets)
            if (deleted(tp.topic, committed.topicId) && !spared.contains({id, tp}))
                orphans.push_back({id, tp, committed.recordOffset});
        for (const auto& tp : partitionsWithPendingOffsets(*entry))
            if (deleted(tp.topic, Uuid{}) && !entry->offsets.contains(tp) && !spared.contains({id, tp}))
                orphans.push_back({id, tp, kNoOffset});
    }
    forget(std::move(orphans));
    for (const auto& each : m_kinds)
        each->topicsDeleted(deleted);
}

void GroupShard::forget(std::vector<Orphan> orphans) {
    if (orphans.empty())
        return;
    std::vector<GroupRecord> records;
    records.reserve(orphans.size());
    for (const auto& orphan : orphans)
        records.push_back(offsetTombstone(orphan.groupId, orphan.tp));
    writeAll(std::move(records), [this, alive = m_alive, orphans = std::move(orphans)](GroupError error) mutable {
        if (error == GroupError::None || !*alive) // who leads the partition next finds them when it has loaded
            return;
        log::warning("groups", "__consumer_offsets-{}: offsets of deleted topics could not be removed; will retry",
                     m_partition);
        m_scheduler.after(kForgetBackoff, [this, alive, orphans = std::move(orphans)]() mutable {
            if (!*alive)
                return;
            // What was committed since then, or is about to be, stays: it may belong to a new topic with that name.
            std::map<std::string, std::set<TopicPartition>> pending;
            for (const auto& [id, entry] : m_groups)
                pending[id] = partitionsWithPendingOffsets(*entry);
            std::erase_if(orphans, [&](const Orphan& orphan) {
                const Entry* entry = find(orphan.groupId);
                if (!entry)
                    return true;
                const bool recreated = m_cluster.topic(std::string_view(orphan.tp.topic)).has_value();
                if (pending.at(orphan.groupId).contains(orphan.tp))
                    return recreated;
                const auto found = entry->offsets.find(orphan.tp);
                return found == entry->offsets.end() ||
                       (recreated && found->second.recordOffset != orphan.recordOffset);
            });
            forget(std::move(orphans));
        });
    });
}

std::vector<TopicPartition> GroupShard::expiredOffsets(const Entry& entry) const {
    const ClassicGroup& group = entry.group;
    const bool empty = group.isIn(GroupState::Empty);
    if (!empty && !(group.usesConsumerProtocol() && group.isIn(GroupState::Stable)))
        return {};
    const WallMs now = m_scheduler.wallNow();
    const auto& clock = m_scheduler.dataClock();
    std::vector<TopicPartition> expired;
    for (const auto& [tp, committed] : entry.offsets) {
        // Offsets live while the group does; of a simple consumer each has its own time.
        const WallMs since = empty && group.protocolType() ? std::max(group.stateSince(), committed.commitTimestamp)
                                                           : committed.commitTimestamp;
        const auto agedByMs = committed.commitTimestamp - clock.aged(committed.commitTimestamp);
        if (committed.expireTimestamp >= 0 ? now + agedByMs >= committed.expireTimestamp
                                           : now - clock.aged(since) >= m_config.offsetsRetentionMs)
            expired.push_back(tp);
    }
    if (expired.empty())
        return expired;
    if (const GroupKind* kind = m_store.kindOf(group.groupId()); kind || !empty) {
        const auto subscribed = kind ? kind->topicsInUse(group.groupId()) : group.subscribedTopics();
        std::erase_if(expired, [&](const TopicPartition& tp) { return !subscribed || subscribed->contains(tp.topic); });
    }
    std::erase_if(expired, [coming = partitionsWithPendingOffsets(entry)](const TopicPartition& tp) {
        return coming.contains(tp);
    });
    return expired;
}

void GroupShard::expire(const std::shared_ptr<void>& held) {
    std::vector<GroupRecord> records;
    std::vector<std::string> empty;
    for (const auto& each : m_kinds)
        if (each->keepsOffsets())
            for (const auto& id : each->groupIds())
                obtain(id);
    for (const auto& [id, entry] : m_groups) {
        const ClassicGroup& group = entry->group;
        const auto expired = expiredOffsets(*entry);
        for (const auto& tp : expired)
            records.push_back(offsetTombstone(id, tp));
        const GroupKind* kind = m_store.kindOf(id);
        if (expired.size() == entry->offsets.size() && (kind ? kind->state(id) : group.state()) == GroupState::Empty &&
            entry->inFlight.empty() && entry->unstable.empty() && group.size() == 0 && !m_store.isWriting(id)) {
            if (!kind)
                records.push_back(groupTombstone(id));
            empty.push_back(id);
        }
    }
    writeAll(std::move(records), [this, alive = m_alive, empty, held](GroupError error) {
        if (error != GroupError::None || !*alive)
            return;
        for (const auto& id : empty)
            if (const Entry* entry = find(id); entry && entry->group.size() == 0)
                eraseIfUnused(id);
    });
    for (const auto& id : empty)
        if (GroupKind* kind = m_store.kindOf(id); kind && kind->keepsOffsets())
            kind->deleteGroup(id, [held](GroupError) {});
}

// ---------------------------------------------------------------------------------------------------------------------
// Descriptions

GroupDescription GroupShard::describe(const std::string& groupId) const {
    GroupDescription result;
    result.groupId = groupId;
    const Entry* entry = find(groupId);
    result.isOfAnotherKind = m_store.kindOf(groupId) != nullptr;
    if (!entry || result.isOfAnotherKind) {
        result.error = GroupError::GroupIdNotFound;
        return result;
    }
    const ClassicGroup& group = entry->group;
    result.state = group.state();
    result.protocolType = group.protocolType().value_or("");
    const bool stable = group.isIn(GroupState::Stable);
    if (stable)
        result.protocol = group.protocolName().value_or("");
    for (const auto& [id, member] : group.members()) {
        GroupDescription::Member each{id, member.groupInstanceId, member.clientId, member.clientHost, {}, {}};
        if (stable) {
            each.metadata = member.metadataFor(result.protocol);
            each.assignment = member.assignment;
        }
        result.members.push_back(std::move(each));
    }
    return result;
}

std::vector<GroupListing> GroupShard::list() const {
    std::vector<GroupListing> all;
    for (const auto& [id, entry] : m_groups)
        if (!m_store.kindOf(id))
            all.push_back({id, entry->group.protocolType().value_or(""), entry->group.state()});
    for (const auto& each : m_kinds)
        for (const auto& id : each->groupIds())
            all.push_back({id, std::string(each->type()), each->state(id), each->type()});
    return all;
}

} // namespace broker::groups
