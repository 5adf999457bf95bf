#pragma once
// Inside models/past: what the source files of topic_log.h share.

#include "models/past/topic_log.h"

namespace models::past {

/// Timestamps that lie further ahead are not explained by ordinary differences between clocks.
inline constexpr qint64 kClockSkewMs = 60'000;

/// What Kafka would answer for this time, if the log has or implies it. Unlike endAt(), it ignores future timestamps.
std::optional<Lookup> lookupAt(const TopicLog& log, int partition, qint64 timeMs);
/// Before this time, a lookup may miss deleted messages. It is the largest number if no time is safe.
qint64 retainedFromMs(const TopicLog& log, int partition);
/// Whether a lookup for this time may reach into tiered storage.
bool isInTieredStorage(const PartitionFacts& facts, qint64 timeMs);
/// Whether compaction may have removed messages, by the settings or by the samples.
bool mayBeCompacted(const TopicLog& log);
/// Keeps fewer lookups the older they are, once there are more than `lookupsMax`.
void thinLookups(PartitionLog& log, qint64 nowMs, qsizetype lookupsMax);
/// Describes the topics, and empties the logs of those that were recreated, truncated or rewound.
Result<QHash<QString, Result<TopicFacts>>> describeAndCompare(OffsetReader& reader, TopicLogs& logs,
                                                              const QStringList& topics, Budget& budget);
/// Asks for those of these times of each partition that the logs do not imply. It checks nothing.
Result<void> lookUpTimes(OffsetReader& reader, TopicLogs& logs,
                         const QMap<client::TopicPartition, QList<qint64>>& timesMs, Budget& budget);
/// Looks for doubts about the steps between these times, which are sorted, and samples where that settles them.
Result<void> checkEnds(OffsetReader& reader, TopicLogs& logs,
                       const QHash<client::TopicPartition, QList<qint64>>& timesMs, Budget& budget);

} // namespace models::past
