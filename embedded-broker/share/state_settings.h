#pragma once
// The settings that apply to one share group: its own, within the broker's limits, or else the broker's.

#include <cstdint>
#include <string>

namespace broker::share {

struct GroupSettings {
    enum class OffsetReset : std::uint8_t { Latest, Earliest, ByDuration };

    std::int32_t recordLockDurationMs = 30000;     ///< share.record.lock.duration.ms
    std::int32_t deliveryCountLimit = 5;           ///< share.delivery.count.limit
    std::int32_t maxRecordLocks = 2000;            ///< share.partition.max.record.locks
    OffsetReset offsetReset = OffsetReset::Latest; ///< share.auto.offset.reset
    std::int64_t resetDurationMs = 0;              ///< for ByDuration
    bool readCommitted = false;                    ///< share.isolation.level
    bool renewEnabled = true;                      ///< share.renew.acknowledge.enable
    /// errors.deadletterqueue.topic.name. Empty if the group has none, and while share.version is below 2.
    std::string deadLetterTopic = {};
    bool deadLetterCopiesRecord = false;   ///< errors.deadletterqueue.copy.record.enable
    bool deadLetterAutoCreate = false;     ///< the broker's errors.deadletterqueue.auto.create.topics.enable
    std::string deadLetterPrefix = "dlq."; ///< the broker's errors.deadletterqueue.topic.name.prefix
};

/// Loop thread only.
class SettingsSource {
public:
    virtual ~SettingsSource() = default;
    /// Cached until the cluster's configs or features change, so it can be called for every request.
    [[nodiscard]] virtual GroupSettings of(const std::string& groupId) const = 0;
};

} // namespace broker::share
