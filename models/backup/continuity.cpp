#include "models/backup/continuity.h"

#include "models/backup/batches.h"
#include "models/backup/place.h"
#include "models/backup/probes.h"

namespace models::backup {

namespace {

/// librdkafka hides markers, so it needs a few offsets to find a message.
constexpr qint64 kTipOffsets = 4;

/// librdkafka tells no leader epoch, and one of the two may have been read with it.
bool isSameMessage(const LastMessage& saved, const client::Record& record, int leaderEpoch) {
    const bool hasEpochs = saved.leaderEpoch >= 0 && leaderEpoch >= 0;
    return saved == lastMessageOf(record, hasEpochs ? leaderEpoch : saved.leaderEpoch, !saved.digest.isEmpty());
}

/// From the last saved message to the saved end, the log must have this one message and no other.
Result<void> compareLastMessages(wire::TopicScan& scan, const SavedTopic& saved, QMap<int, Continuity>& found) {
    Probe probe;
    for (auto each = found.begin(); each != found.end(); ++each)
        if (const auto& partition = saved.partitions[each.key()]; *each == Continuity::Same) {
            probe.ranges.append({each.key(), partition.last->offset, partition.end});
            *each = Continuity::Compacted;
        }
    probe.take = [&](const wire::ScanBatch& batch) -> Result<void> {
        for (const auto& record : TRY(recordsIn(batch)))
            found[batch.partition] = isSameMessage(*saved.partitions[batch.partition].last, record, batch.leaderEpoch)
                                         ? Continuity::Same
                                         : Continuity::Rewound;
        return {};
    };
    probe.skip = [&](int partition, qint64 first, qint64) {
        if (first <= saved.partitions[partition].last->offset)
            found[partition] = Continuity::Rewound;
    };
    return probe.run(scan, saved.name);
}

/// Compaction removes the oldest tombstone first. After that, the cluster has no trace of the key, and a backup must
/// not keep one.
Result<void> findTombstones(wire::TopicScan& scan, const SavedTopic& saved,
                            const QMap<int, wire::TopicScan::Span>& spans, QMap<int, Continuity>& found) {
    Probe probe;
    for (auto each = found.begin(); each != found.end(); ++each) {
        const auto& chunks = saved.partitions[each.key()].chunks;
        const qint64 begin = spans.value(each.key()).begin;
        const auto oldest =
            std::ranges::find_if(chunks, [begin](const Chunk& chunk) { return chunk.firstTombstone >= begin; });
        if (*each == Continuity::Same && oldest != chunks.end()) {
            probe.ranges.append({each.key(), oldest->firstTombstone, oldest->firstTombstone + 1});
            *each = Continuity::Compacted;
        }
    }
    probe.take = [&found](const wire::ScanBatch& batch) -> Result<void> {
        if (!TRY(recordsIn(batch)).isEmpty())
            found[batch.partition] = Continuity::Same;
        return {};
    };
    return probe.run(scan, saved.name);
}

} // namespace

LastMessage lastMessageOf(const client::Record& record, int leaderEpoch, bool withDigest) {
    const QByteArray digest =
        withDigest ? sha256Of(QByteArray(sha256Of(record.key.value_or("")) + sha256Of(record.value.value_or(""))))
                   : QByteArray();
    return {record.offset, leaderEpoch, record.timestampMs, QString::fromLatin1(digest.left(16))};
}

Result<void> readTips(wire::TopicScan& scan, SavedTopic& topic, const QList<qint64>& ends, bool withDigest) {
    Probe probe{.readCommitted = false, .takesMarkers = true};
    for (int i = 0; i < ends.size(); ++i)
        if (const qint64 start = topic.partitions.at(i).start; start < ends[i])
            probe.ranges.append({i, std::max(start, ends[i] - kTipOffsets), ends[i]});
    probe.take = [&](const wire::ScanBatch& batch) -> Result<void> {
        if (const auto records = TRY(recordsIn(batch)); !records.isEmpty())
            topic.partitions[batch.partition].tip = lastMessageOf(records.last(), batch.leaderEpoch, withDigest);
        return {};
    };
    return probe.run(scan, topic.name);
}

Result<QSet<int>> truncatedPartitions(wire::TopicScan& scan, const SavedTopic& saved,
                                      const QMap<int, wire::TopicScan::Span>& spans) {
    QSet<int> truncated;
    Probe probe{.readCommitted = false, .takesMarkers = true};
    for (int i = 0; i < saved.partitions.size(); ++i) {
        const SavedPartition& partition = saved.partitions[i];
        const auto span = spans.value(i);
        if (span.error)
            return std::unexpected(*span.error);
        const auto& tip = partition.tip;
        if (continuityOf(partition, span) == Continuity::Rewound || (tip && tip->offset >= span.end))
            truncated.insert(i);
        else if (tip && tip->offset >= span.begin)
            probe.ranges.append({i, tip->offset, tip->offset + 1});
    }
    probe.take = [&](const wire::ScanBatch& batch) -> Result<void> {
        for (const auto& record : TRY(recordsIn(batch)))
            if (!isSameMessage(*saved.partitions[batch.partition].tip, record, batch.leaderEpoch))
                truncated.insert(batch.partition);
        return {};
    };
    TRY(probe.run(scan, saved.name));
    return truncated;
}

Continuity continuityOf(const SavedPartition& saved, const wire::TopicScan::Span& span) {
    if (span.end < saved.end || span.begin < saved.start)
        return Continuity::Rewound;
    return saved.last && saved.last->offset >= span.begin ? Continuity::Same : Continuity::Unknown;
}

Result<QMap<int, Continuity>> continuityOf(wire::TopicScan& scan, const SavedTopic& saved,
                                           const QMap<int, wire::TopicScan::Span>& spans) {
    QMap<int, Continuity> found;
    for (int i = 0; i < saved.partitions.size(); ++i)
        if (const auto span = spans.constFind(i); span != spans.cend()) {
            if (span->error)
                return std::unexpected(*span->error);
            found.insert(i, continuityOf(saved.partitions[i], *span));
        }
    for (const int truncated : TRY(truncatedPartitions(scan, saved, spans)))
        if (found.contains(truncated))
            found[truncated] = Continuity::Rewound;
    TRY(compareLastMessages(scan, saved, found));
    TRY(findTombstones(scan, saved, spans, found));
    return found;
}

} // namespace models::backup
