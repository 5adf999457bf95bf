#pragma once
// Inside models/review: chooses a retention.bytes with which growing topics still fit their disks. Pure.

#include "models/review/topic_storage.h"
#include "models/topics/alter_config.h"

namespace models::review {

struct SizeLimit {
    const StoredTopic* topic = nullptr;
    qint64 retentionBytes = 0;
    qint64 segmentBytes = 0;

    /// What one replica of a partition can still gain.
    [[nodiscard]] double gainMax(const PartitionLog& log) const;
    /// For how long the busiest partition keeps a message. It is -1 if the growth is not known.
    [[nodiscard]] qint64 historyMs(const Facts& facts) const;
    /// It has only the settings that differ from the topic's, and may have none.
    [[nodiscard]] topics::AlterConfig change() const;
};

/// The bounds of one topic's retention.bytes.
struct LimitRange {
    const StoredTopic* topic = nullptr;
    qint64 leastBytes = 0;
    qint64 mostBytes = 0;
};

/// What one replica of a partition would gain without a limit.
using GainOf = std::function<double(const client::TopicPartition&)>;

/// The highest limits with which the topics together take at most `freeShare` of any disk's free space. It is empty
/// if even the lowest ones take more. The facts must have directories.
QList<SizeLimit> limitsThatFit(const Facts& facts, const QList<LimitRange>& ranges, double freeShare,
                               const GainOf& gainOf);

/// Shows each topic's largest partition beside its limit, and the history that fits into it.
PlainTable limitsTable(const Facts& facts, const QList<SizeLimit>& limits);

} // namespace models::review
