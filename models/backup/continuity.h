#pragma once
// Finds out from a partition's log, and not from its settings, whether the cluster still has what a point has saved.

#include "models/backup/point.h"
#include "models/wire/topic_scan.h"

namespace models::backup {

enum class Continuity {
    Unknown,   ///< The point names no last message, or that one has expired.
    Same,      ///< The log continues the saved one.
    Compacted, ///< The last saved message or the oldest saved tombstone is gone.
    Rewound,   ///< The saved offsets are gone or hold other messages, or deleted ones are back.
};

/// Without `withDigest`, it reveals nothing of the key and the value.
LastMessage lastMessageOf(const client::Record& record, int leaderEpoch, bool withDigest);

/// Gives each partition the tip that lies before its entry in `ends`, unless compaction has removed that. It blocks.
Result<void> readTips(wire::TopicScan& scan, SavedTopic& topic, const QList<qint64>& ends, bool withDigest);
/// The partitions whose log ends before their tip, or has something else there. It blocks.
Result<QSet<int>> truncatedPartitions(wire::TopicScan& scan, const SavedTopic& saved,
                                      const QMap<int, wire::TopicScan::Span>& spans);

/// What the offsets alone say. `span` ends before the first open transaction.
Continuity continuityOf(const SavedPartition& saved, const wire::TopicScan::Span& span);
/// It judges each saved partition that has a span, and reads about one batch of it. It blocks.
Result<QMap<int, Continuity>> continuityOf(wire::TopicScan& scan, const SavedTopic& saved,
                                           const QMap<int, wire::TopicScan::Span>& spans);

} // namespace models::backup
