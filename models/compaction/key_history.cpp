#include "models/compaction/key_history.h"

#include "models/wire/record_copy.h"

namespace models::compaction {

void KeyHistoryGatherer::take(const wire::ScanBatch& batch) {
    // A message is kept whole or not at all, because masking its key may depend on its value.
    constexpr std::size_t kMessageBytesMax = 32'000;
    wire::RecordCursor cursor(batch);
    for (wire::RawRecord record; cursor.next(record);) {
        if (!record.hasKey() || record.key.size() > kMessageBytesMax)
            continue;
        auto found = m_keys.find(record.key);
        if (found == m_keys.end() && m_keys.size() < m_keysMax)
            found = m_keys.emplace(record.key, KeyHistory()).first;
        if (found == m_keys.end() || !found->second)
            continue;
        if (record.body.size() > kMessageBytesMax) {
            found->second.reset();
            continue;
        }
        KeyHistory& history = *found->second;
        if (++history.count > KeyHistory::kOldest + KeyHistory::kNewest)
            history.records.removeAt(KeyHistory::kOldest);
        history.records.append(wire::recordOf(batch, record));
    }
}

QList<KeyHistory> KeyHistoryGatherer::finish() const {
    QList<KeyHistory> repeated;
    for (const auto& [key, history] : m_keys)
        if (history && history->count > 1)
            repeated.append(*history);
    return repeated;
}

} // namespace models::compaction
