#include "embedded-broker/groups/group_store.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/group_kind.h"
#include "embedded-broker/groups/member_answers.h"

#include <algorithm>
#include <cassert>

namespace broker::groups {

Result<bool> GroupStore::replay(const GroupRecord& record) {
    for (GroupKind* kind : m_kinds)
        if (TRY(kind->applyCommitted(record)))
            return true;
    return false;
}

void GroupStore::replayClassic(const std::string& groupId) {
    for (GroupKind* kind : m_kinds)
        kind->supersede(groupId);
}

void GroupStore::start() {
    for (GroupKind* kind : m_kinds)
        kind->finishLoading();
    for (GroupKind* kind : m_kinds)
        for (const auto& groupId : kind->groupIds())
            kind->adopt(groupId);
}

GroupKind* GroupStore::kindOf(const std::string& groupId) const {
    const auto found = std::ranges::find_if(m_kinds, [&](const GroupKind* kind) { return kind->has(groupId); });
    return found == m_kinds.end() ? nullptr : *found;
}

void GroupStore::stage(GroupRecord record) {
    // Classic groups keep no committed state to return to.
    m_staged.reversible &= std::ranges::any_of(m_kinds, [&record](GroupKind* kind) {
        const auto applied = kind->applyStaged(record);
        assert(applied.has_value());
        return applied.value_or(false);
    });
    m_staged.bytes += record.key.size() + (record.value ? record.value->size() : 0);
    m_staged.records.push_back(std::move(record));
}

void GroupStore::stage(std::vector<GroupRecord> records) {
    for (auto& record : records)
        stage(std::move(record));
}

void GroupStore::flush(const std::string& groupId, WriteDone done) {
    constexpr std::size_t kMergedBytesMax = 32U << 10;
    Batch staged = std::exchange(m_staged, {});
    const bool idle = !isWriting(groupId);
    if (idle && staged.records.empty())
        return done(GroupError::None);
    auto& queue = m_queues[groupId];
    if (!staged.records.empty() && (queue.size() < 2 || queue.back().bytes + staged.bytes > kMergedBytesMax))
        queue.emplace_back();
    Batch& last = queue.back();
    std::ranges::move(staged.records, std::back_inserter(last.records));
    last.bytes += staged.bytes;
    last.reversible &= staged.reversible && kindOf(groupId) != nullptr; // a classic group may take a deleted group's id
    last.waiting.push_back(std::move(done));
    if (idle)
        writeFirst(groupId);
}

void GroupStore::writeFirst(const std::string& groupId) {
    m_seams.write(m_queues.at(groupId).front().records, [this, alive = m_alive, groupId](GroupError error) {
        if (!*alive)
            return;
        if (error == GroupError::None)
            committed(groupId);
        else
            failed(groupId, error);
    });
}

void GroupStore::committed(const std::string& groupId) {
    auto& queue = m_queues.at(groupId);
    Batch batch = std::move(queue.front());
    queue.pop_front();
    for (const auto& record : batch.records)
        (void)replay(record); // checked when it was staged
    if (queue.empty())
        m_queues.erase(groupId);
    else
        writeFirst(groupId);
    for (auto& done : batch.waiting)
        done(GroupError::None);
}

void GroupStore::failed(const std::string& groupId, GroupError error) {
    log::warning("groups", "group {}: could not write its state: {}", groupId, toString(error));
    auto queue = std::move(m_queues.extract(groupId).mapped());
    const bool refused = error == GroupError::NotEnoughReplicas || error == GroupError::InvalidCommitOffsetSize;
    if (refused && std::ranges::all_of(queue, &Batch::reversible)) {
        for (GroupKind* kind : m_kinds)
            if (kind->rollBack(groupId))
                kind->adopt(groupId);
    } else {
        std::exchange(m_seams.reload, {})();
    }
    // A batch that is too large is fatal only for the request that made it. The others retry.
    GroupError told = writeError(error);
    for (auto& batch : queue)
        for (auto& done : batch.waiting)
            done(std::exchange(told, GroupError::CoordinatorNotAvailable));
}

void GroupStore::resign() {
    *m_alive = false;
    for (auto& [groupId, queue] : std::exchange(m_queues, {}))
        for (auto& batch : queue)
            for (auto& done : batch.waiting)
                done(GroupError::NotCoordinator);
}

} // namespace broker::groups
