#pragma once
// Inside models/review: what the checks of disks and waste know about a topic's size and its writes. Pure.

#include "models/review/checks.h"
#include "models/topics/cleanup_settings.h"

#include <array>

namespace models::review {

inline constexpr qint64 kStorageDayMs = 86'400'000;
/// The ages at which the ends of partitions are looked up.
inline constexpr std::array kPastDays = {1, 3, 7, 14};
/// The days of writes from which growth is estimated.
inline constexpr int kGrowthDays = 7;
/// A topic is idle after five weeks without a write. A monthly job pauses for less.
inline constexpr int kIdleDays = 35;
/// Less than this is never called skewed.
inline constexpr qint64 kSkewBytesMin = 1'000'000;

struct StoredTopic {
    QString name;
    const client::TopicState* state = nullptr; ///< It points into the facts.
    topics::CleanupSettings cleanup = {};
    bool isTiered = false;
    /// It is tiered and has a local retention, so its offsets say nothing about its size on the brokers.
    bool isPartlyRemote = false;
    /// Kafka, a registry, Connect, Streams or Debezium manages it, so people should leave its settings alone.
    bool isManaged = false;
    QList<std::pair<client::TopicPartition, PartitionLog>> logs = {};
    qint64 bytes = 0; ///< On all replicas, as far as they were reported.
    qint64 largestPartitionBytes = 0;
    Figure lastWriteMs = {};

    /// Whether the size of each partition was reported.
    [[nodiscard]] bool hasSize() const;
    /// The sum of the partitions' end offsets.
    [[nodiscard]] qint64 ends() const;
    /// A retention time of decades does not count.
    [[nodiscard]] bool hasRetention() const;
    [[nodiscard]] bool isIdle(qint64 nowMs) const;
};

/// The topics whose settings are known, the largest first.
QList<StoredTopic> storedTopics(const Facts& facts);
/// The largest topics that are still written, and that the brokers do not compress.
QList<StoredTopic> compressionCandidates(const Facts& facts, const QList<StoredTopic>& topics);

/// How many of a partition's offsets were written in the last `days`, which is one of kPastDays.
qint64 offsetsWrittenIn(const Facts& facts, const client::TopicPartition& partition, int days);
/// Their share of the size of one replica.
double bytesWrittenIn(const Facts& facts, const client::TopicPartition& partition, int days);
/// The bytes that one replica is expected to receive each day. It is 0 after two days without a write, and where
/// growthCompleteness() doubts the timestamps.
double bytesPerDayOf(const Facts& facts, const client::TopicPartition& partition);
/// AtLeast if the offsets and timestamps of a partition cannot tell how fast it grows.
Certainty growthCompleteness(const Facts& facts, const StoredTopic& topic);

/// AtLeast if a broker did not report its log directories.
Certainty directoryCompleteness(const Facts& facts);
/// "+26 GB"
PlainCell gainCell(double bytes);

/// The checks of check_skew.cpp, which diskChecks() includes.
QList<Check> skewChecks();
/// The check of check_leaders.cpp, which skewChecks() includes.
Check leaderCheck();

} // namespace models::review
