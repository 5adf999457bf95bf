#include "models/past/offsets_walk.h"

#include "embedded-broker/base/java_hash.h"
#include "models/past/text.h"

#include <QSet>

namespace models::past {

OffsetsWalk::OffsetsWalk(std::shared_ptr<wire::OffsetsTopic> topic, wire::GroupRecordFilter filter)
    : m_topic(std::move(topic))
    , m_filter(std::move(filter)) {}

void OffsetsWalk::endAt(qint64 offset) {
    if (offset < m_found.wholeFrom || offset > m_found.to) {
        m_found = wire::GroupRecords::emptyAt(offset);
        return;
    }
    m_found.to = offset;
    if (m_found.wholeFrom == offset)
        m_found.wholeFromMs = -1;
    m_found.records.removeIf([offset](const wire::GroupRecord& record) { return record.offset >= offset; });
    m_found.records.squeeze();
}

qint64 OffsetsWalk::bytesOf(qint64 offsets) const {
    constexpr double kBytesMax = 1e15;
    return static_cast<qint64>(std::min(static_cast<double>(offsets) * m_bytesPerOffset, kBytesMax));
}

Result<void> OffsetsWalk::readWholeTo(qint64 offset, Budget& budget) {
    constexpr qint64 kStepBytesMax = 12 << 20;
    while (!hasGap()) {
        if (!TRY(step(offset, m_stepBytes, budget)))
            break;
        m_stepBytes = std::min(m_stepBytes * 4, kStepBytesMax);
    }
    return {};
}

Result<bool> OffsetsWalk::step(qint64 offset, qint64 bytes, Budget& budget) {
    constexpr qint64 kSpareBytes = 16 << 10; // A fetch begins and ends with whole batches.
    constexpr qint64 kSpareShare = 32;       // A little too much costs less than another round trip.
    constexpr qint64 kOffsetsForEstimate = 100;
    constexpr int kEmptyFetchesMax = 8;
    const auto isSpent = [&budget] { return budget.left().requests == 0 || budget.left().bytes == 0; };
    const qint64 end = m_found.from;
    if (offset >= end || m_found.readableFrom >= 0 || budget.left().bytes < 2 * kSpareBytes)
        return false;
    // A step that the budget cuts short is lost, so the last ones leave room for a wrong estimate.
    bytes = std::min(bytes, budget.left().bytes * 3 / 4);
    const auto emptyStep = [&] {
        const double count = static_cast<double>(std::min(bytes, m_fetchBytesMax)) / m_bytesPerOffset;
        return wire::GroupRecords::emptyAt(std::max(offset, end - std::max<qint64>(1, static_cast<qint64>(count))));
    };
    auto older = emptyStep();
    qint64 usedBytes = 0;
    bool wasThrottled = false;
    for (int emptyFetches = 0; older.to < end;) {
        if (isSpent())
            return false;
        const qint64 from = older.to;
        const qint64 expected = bytesOf(end - from);
        const qint64 asked =
            std::min({expected + expected / kSpareShare + kSpareBytes, m_fetchBytesMax, budget.left().bytes});
        ++budget.spent.requests;
        TRY(m_topic->fetch(m_filter.partition, from, asked, [&](std::string_view batches) {
            budget.spent.bytes += std::ssize(batches);
            usedBytes += wire::scanGroupRecords(batches, m_filter, end, older);
        }));
        emptyFetches = older.to == from ? emptyFetches + 1 : 0;
        if (emptyFetches == kEmptyFetchesMax)
            return fail(ErrorCode::TimedOut, {}, Text::tr("the broker returns no records of __consumer_offsets"));
        // Kafka returns nothing for a fetch that would exceed a quota, so a smaller one may pass.
        if (emptyFetches > 0) {
            wasThrottled = true;
            m_fetchBytesMax = std::max(asked / 4, kSpareBytes);
            if (older.to == older.from)
                older = emptyStep();
        }
        if (const qint64 offsets = older.to - older.from; offsets >= kOffsetsForEstimate)
            m_bytesPerOffset = std::max(0.01, static_cast<double>(usedBytes) / static_cast<double>(offsets));
    }
    if (!wasThrottled)
        m_fetchBytesMax = std::min(2 * m_fetchBytesMax, kFetchBytesMax);
    m_found.prepend(std::move(older));
    return true;
}

int offsetsPartitionOf(const QString& group, qsizetype partitionCount) {
    return broker::partitionOfId(group.toStdString(), static_cast<int>(partitionCount));
}

SettledRecords settleTransactions(const QList<wire::GroupRecord>& records) {
    using Kind = wire::GroupRecord::Kind;
    SettledRecords settled;
    QHash<qint64, QList<wire::GroupRecord>> open; // By producer.
    QSet<qint64> seenProducers;
    QHash<std::pair<QString, client::TopicPartition>, qint64> lastWritten;
    // Kafka keeps the commit that was written last, even if an earlier one's transaction ends after it.
    const auto isLatest = [&lastWritten](const wire::GroupRecord& commit) {
        auto& last = lastWritten[{commit.group, commit.partition}];
        last = std::max(last, commit.offset);
        return last == commit.offset;
    };
    for (const auto& record : records) {
        if (record.producerId < 0) {
            if (record.kind != Kind::Commit || isLatest(record))
                settled.records.append(record);
            continue;
        }
        if (record.kind == Kind::Commit) {
            open[record.producerId].append(record);
        } else if (record.kind == Kind::AbortMarker) {
            open.remove(record.producerId);
        } else if (record.kind == Kind::CommitMarker) {
            if (!seenProducers.contains(record.producerId))
                settled.looseMarkers.append(record.offset);
            for (auto& commit : open.take(record.producerId)) {
                if (!isLatest(commit))
                    continue;
                commit.offset = record.offset;
                commit.timeMs = record.timeMs;
                settled.records.append(std::move(commit));
            }
        }
        seenProducers.insert(record.producerId);
    }
    return settled;
}

} // namespace models::past
