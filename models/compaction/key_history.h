#pragma once
// The messages of a few keys, as examples of what compaction removes. They are originals, so whoever shows them masks
// them first.

#include "models/client/kafka_types.h"
#include "models/wire/record_cursor.h"

#include <map>

namespace models::compaction {

struct KeyHistory {
    static constexpr int kOldest = 2;
    static constexpr int kNewest = 3;
    qint64 count = 0;
    QList<client::Record> records; ///< The oldest and the newest of them, in the order of their offsets.
};

/// Follows the first keys of one partition, in bounded memory. One thread at a time.
class KeyHistoryGatherer {
public:
    explicit KeyHistoryGatherer(std::size_t keysMax)
        : m_keysMax(keysMax) {}
    void take(const wire::ScanBatch& batch);
    /// Those with more than one message.
    [[nodiscard]] QList<KeyHistory> finish() const;

private:
    std::size_t m_keysMax;
    std::map<std::string, std::optional<KeyHistory>, std::less<>> m_keys; ///< Empty if a message was too large.
};

} // namespace models::compaction
