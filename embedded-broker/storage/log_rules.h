#pragma once
// Kafka's rules for rolling, retention and compaction, as pure functions of a topic's settings. The broker acts on
// them, and the workbench predicts with them, so the two cannot disagree.

#include "embedded-broker/storage/log_config.h"

namespace broker::storage {

/// The time of something that does not happen.
inline constexpr WallMs kNeverMs = std::numeric_limits<WallMs>::max();

/// Adds a span that is not negative to a time. The result is kNeverMs if it would overflow.
[[nodiscard]] WallMs laterBy(WallMs time, std::int64_t spanMs);

// Only an append rolls the active segment.

/// Whether a batch no longer fits into the active segment.
[[nodiscard]] bool rollsBySize(const LogConfig& config, std::uint64_t segmentBytes, std::uint64_t batchBytes);
/// Whether a batch that is `waitedMs` newer than the first batch of the active segment starts a new segment.
[[nodiscard]] bool rollsByAge(const LogConfig& config, std::int64_t waitedMs, std::int64_t jitterMs);
/// segment.ms, or max.compaction.lag.ms if the log is compacted and that is shorter.
[[nodiscard]] std::int64_t rollAfterMs(const LogConfig& config);
/// Each segment has its own jitter, which is below this limit, or zero.
[[nodiscard]] std::int64_t jitterLimitMs(const LogConfig& config);

// Retention deletes whole segments, oldest first, and stops at the first one that it must keep. It also deletes the
// active segment.

[[nodiscard]] bool deletesByAge(const LogConfig& config);
[[nodiscard]] bool deletesBySize(const LogConfig& config);
/// From when a segment is deleted whose largest timestamp is `newestMs`.
[[nodiscard]] WallMs expiresAtMs(const LogConfig& config, WallMs newestMs);
/// From which size of the log its oldest segment is deleted. Without a limit, it is the largest number.
[[nodiscard]] std::uint64_t deletedAtLogBytes(const LogConfig& config, std::uint64_t oldestSegmentBytes);

// The cleaner compacts closed segments below the last stable offset, and stops at the first dirty one that is too
// young.

/// From when a segment whose largest timestamp is `newestMs` is old enough to be compacted.
[[nodiscard]] WallMs cleanableAtMs(const LogConfig& config, WallMs newestMs);
/// From when a closed, dirty segment whose first batch has the timestamp `firstMs` makes its log overdue.
[[nodiscard]] WallMs overdueAtMs(const LogConfig& config, WallMs firstMs);
/// `dirtyBytes` are those that could be compacted now.
[[nodiscard]] double dirtyRatioOf(std::uint64_t cleanBytes, std::uint64_t dirtyBytes);
[[nodiscard]] bool isDueForCleaning(const LogConfig& config, std::uint64_t cleanBytes, std::uint64_t dirtyBytes,
                                    bool overdue);

} // namespace broker::storage
