#include "embedded-broker/storage/log_rules.h"

#include <algorithm>

namespace broker::storage {

WallMs laterBy(WallMs time, std::int64_t spanMs) {
    return spanMs > kNeverMs - std::max<WallMs>(time, 0) ? kNeverMs : time + spanMs;
}

bool rollsBySize(const LogConfig& config, std::uint64_t segmentBytes, std::uint64_t batchBytes) {
    return segmentBytes + batchBytes > static_cast<std::uint64_t>(config.segmentBytes);
}

bool rollsByAge(const LogConfig& config, std::int64_t waitedMs, std::int64_t jitterMs) {
    return waitedMs > rollAfterMs(config) - jitterMs;
}

std::int64_t rollAfterMs(const LogConfig& config) {
    return config.compact && config.maxCompactionLagMs > 0 ? std::min(config.segmentMs, config.maxCompactionLagMs)
                                                           : config.segmentMs;
}

std::int64_t jitterLimitMs(const LogConfig& config) {
    return std::min(config.segmentJitterMs, rollAfterMs(config));
}

bool deletesByAge(const LogConfig& config) {
    return config.deleteOld && config.retentionMs >= 0;
}

bool deletesBySize(const LogConfig& config) {
    return config.deleteOld && config.retentionBytes >= 0;
}

WallMs expiresAtMs(const LogConfig& config, WallMs newestMs) {
    return deletesByAge(config) ? laterBy(laterBy(newestMs, config.retentionMs), 1) : kNeverMs;
}

std::uint64_t deletedAtLogBytes(const LogConfig& config, std::uint64_t oldestSegmentBytes) {
    return deletesBySize(config) ? static_cast<std::uint64_t>(config.retentionBytes) + oldestSegmentBytes
                                 : std::numeric_limits<std::uint64_t>::max();
}

WallMs cleanableAtMs(const LogConfig& config, WallMs newestMs) {
    // Without a lag, even a segment with timestamps in the future is compacted.
    return config.minCompactionLagMs > 0 ? laterBy(newestMs, config.minCompactionLagMs) : 0;
}

WallMs overdueAtMs(const LogConfig& config, WallMs firstMs) {
    return laterBy(laterBy(firstMs, std::max<std::int64_t>(config.maxCompactionLagMs, 0)), 1);
}

double dirtyRatioOf(std::uint64_t cleanBytes, std::uint64_t dirtyBytes) {
    const auto all = cleanBytes + dirtyBytes;
    return all == 0 ? 0 : static_cast<double>(dirtyBytes) / static_cast<double>(all);
}

bool isDueForCleaning(const LogConfig& config, std::uint64_t cleanBytes, std::uint64_t dirtyBytes, bool overdue) {
    return (overdue && dirtyBytes > 0) || dirtyRatioOf(cleanBytes, dirtyBytes) > config.minCleanableDirtyRatio;
}

} // namespace broker::storage
