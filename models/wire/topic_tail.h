#pragma once
// Two small ways to use a TopicScan: visiting messages one by one, and finding the newest ones.

#include "models/base/time_range.h"
#include "models/wire/topic_scan.h"

#include <functional>

namespace models::wire {

struct Visited {
    ScanEnd end = ScanEnd::Finished;
    QList<ScanProblem> problems = {};
};

/// Calls of `visit` never overlap, and those of a partition come in order.
Result<Visited> visitRecords(TopicScan& scan, const QString& topic, const QList<ScanRange>& ranges,
                             const ScanOptions& options,
                             const std::function<void(const ScanBatch&, const RawRecord&)>& visit);

struct Tail {
    qint64 count = 0;
    bool ofEachPartition = false; ///< Otherwise the partitions are merged from their ends, by timestamp.
};

/// Moves the start of each range forward, so that the ranges hold only the newest messages within `times`. Offsets
/// cannot tell where those begin, because of transaction markers, aborted messages and compaction. So this reads
/// backwards in growing steps, and keeps an offset and a timestamp of each message.
Result<Visited> narrowToTail(TopicScan& scan, const QString& topic, QList<ScanRange>& ranges, const Tail& tail,
                             const TimeRange& times, ScanOptions options);

} // namespace models::wire
