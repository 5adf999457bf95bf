#pragma once
// Reads a partition of __consumer_offsets from the newest end backwards. Kafka only reads forwards, so each step
// estimates how many offsets fit into a fetch.

#include "models/past/period.h"
#include "models/wire/group_records.h"
#include "models/wire/offsets_topic.h"

namespace models::past {

class OffsetsWalk {
public:
    OffsetsWalk(std::shared_ptr<wire::OffsetsTopic> topic, wire::GroupRecordFilter filter);

    /// Lets what has been read end at `offset`. It keeps earlier records if they reach that far.
    void endAt(qint64 offset);
    /// Reads back to `offset`, unless it meets a gap or the budget ends.
    Result<void> readWholeTo(qint64 offset, Budget& budget);
    /// Reads about so many more bytes, also beyond a gap, but nothing before `offset`. Returns false if it could not.
    Result<bool> step(qint64 offset, qint64 bytes, Budget& budget);

    [[nodiscard]] const wire::GroupRecords& found() const { return m_found; }
    [[nodiscard]] bool hasGap() const { return m_found.wholeFrom > m_found.from; }
    /// An estimate for so many offsets.
    [[nodiscard]] qint64 bytesOf(qint64 offsets) const;

private:
    static constexpr qint64 kFetchBytesMax = 16 << 20;

    std::shared_ptr<wire::OffsetsTopic> m_topic;
    wire::GroupRecordFilter m_filter;
    wire::GroupRecords m_found;
    double m_bytesPerOffset = 100;
    qint64 m_fetchBytesMax = kFetchBytesMax; ///< It shrinks while a quota holds fetches back.
    qint64 m_stepBytes = 2 << 20;
};

/// The partition in which Apache Kafka keeps the group.
int offsetsPartitionOf(const QString& group, qsizetype partitionCount);

struct SettledRecords {
    /// Without markers. A commit in a transaction has the offset and the time of its marker, and is left out if the
    /// transaction was aborted or is still open.
    QList<wire::GroupRecord> records = {};
    /// The offsets of the markers that commit a transaction which began before the first record.
    QList<qint64> looseMarkers = {};
};
SettledRecords settleTransactions(const QList<wire::GroupRecord>& records);

} // namespace models::past
