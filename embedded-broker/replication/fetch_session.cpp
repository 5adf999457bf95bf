#include "embedded-broker/replication/fetch_session.h"

#include <algorithm>
#include <limits>

namespace broker::replication {

void FetchSession::markChanged(const Key& key, Entry& entry) {
    if (std::exchange(entry.changed, true))
        return;
    ++m_updates;
    m_changed.push_back(key);
}

void FetchSession::want(const Key& key, const Want& want) {
    Entry& entry = m_entries[key];
    if (entry.want == want)
        return;
    m_wanted += entry.want ? 0 : 1;
    entry.want = want;
    markChanged(key, entry);
}

void FetchSession::forget(const Key& key) {
    const auto found = m_entries.find(key);
    if (found == m_entries.end() || !found->second.want)
        return;
    Entry& entry = found->second;
    entry.want.reset();
    --m_wanted;
    if (entry.inSession) // also while the first, full request is under way
        return markChanged(key, entry);
    m_updates -= entry.changed ? 1 : 0;
    m_entries.erase(found);
}

void FetchSession::write(protocol::FetchRequest& request, std::size_t additionsMax) {
    request.sessionId = m_id;
    request.sessionEpoch = m_epoch;
    const bool full = m_epoch == 0;
    if (full) {
        m_changed.clear();
        for (const auto& [key, entry] : m_entries)
            m_changed.push_back(key);
    } else {
        m_epoch = m_epoch == std::numeric_limits<std::int32_t>::max() ? 1 : m_epoch + 1;
    }
    std::ranges::sort(m_changed); // each topic is named once
    std::vector<Key> postponed;
    std::size_t additions = 0;
    for (const Key& key : m_changed) {
        const auto found = m_entries.find(key);
        if (found == m_entries.end() || (!std::exchange(found->second.changed, false) && !full))
            continue;
        if (const auto& want = found->second.want) {
            if (!found->second.inSession && ++additions > additionsMax) {
                postponed.push_back(key);
                continue;
            }
            if (request.topics.empty() || request.topics.back().topicId != key.first)
                request.topics.emplace_back().topicId = key.first;
            auto& partition = request.topics.back().partitions.emplace_back();
            partition.partition = key.second;
            partition.currentLeaderEpoch = want->currentLeaderEpoch;
            partition.fetchOffset = want->offset;
            partition.lastFetchedEpoch = want->lastFetchedEpoch;
            partition.logStartOffset = want->logStartOffset;
            partition.partitionMaxBytes = want->maxBytes;
            found->second.inSession = true;
            continue;
        }
        m_entries.erase(found);
        if (full)
            continue;
        if (request.forgottenTopicsData.empty() || request.forgottenTopicsData.back().topicId != key.first)
            request.forgottenTopicsData.emplace_back().topicId = key.first;
        request.forgottenTopicsData.back().partitions.push_back(key.second);
    }
    m_changed.clear();
    m_updates = 0;
    for (const Key& key : postponed)
        markChanged(key, m_entries.at(key));
}

void FetchSession::answered(std::int32_t sessionId) {
    if (m_epoch != 0)
        return;
    m_id = sessionId;
    m_epoch = sessionId == 0 ? 0 : 1;
}

void FetchSession::reset() {
    m_id = 0;
    m_epoch = 0;
    m_changed.clear();
    m_updates = 0;
    std::erase_if(m_entries, [](const auto& each) { return !each.second.want; });
    for (auto& [key, entry] : m_entries)
        entry.inSession = entry.changed = false;
}

} // namespace broker::replication
