#pragma once
// The settings that decide when a topic's messages are removed, and the limits that follow from them without reading
// any message. They are the broker's own settings, so the functions of log_rules.h take them. Pure.

#include "embedded-broker/storage/log_rules.h"

#include <QHash>
#include <QStringList>
#include <functional>
#include <optional>

namespace models::topics {

/// Values by the names of settings.
using SettingValues = QHash<QString, QString>;

using broker::storage::kNeverMs;

/// Only the members that names() lists are read from a cluster.
struct CleanupSettings : broker::storage::LogConfig {
    /// A setting that is missing or invalid has Kafka's default.
    static CleanupSettings of(const SettingValues& values);
    /// A setting that is missing or invalid keeps its value.
    [[nodiscard]] CleanupSettings with(const SettingValues& values) const;
    /// In the order in which they are shown.
    static QStringList names();

    /// Whether retention deletes messages by age or by size.
    [[nodiscard]] bool hasRetentionLimit() const;
    [[nodiscard]] bool hasCompactionDeadline() const { return maxCompactionLagMs != kNeverMs; }
    bool operator==(const CleanupSettings& other) const;
};

/// How large one replica of a partition can get at a steady write rate: what retention keeps, and one more segment.
/// It is empty if retention sets no limit. Compaction and tiered storage may keep the partition smaller.
std::optional<double> largestPartitionBytes(const CleanupSettings& settings, double bytesPerSecond);

/// What retention looks at in one message or segment.
struct Retained {
    qint64 timestampMs = -1; ///< If it is unknown, only retention by size counts.
    double bytesAfter = 0;   ///< What the partition holds after it.
};

/// The earliest time at which retention can delete a message, if the partition grows by at most `bytesPerSecond`. It
/// holds wherever the segments begin, and also when writes stop. It is `nowMs` for a message that is already beyond a
/// limit, and kNeverMs for one that stays.
qint64 earliestDeletionMs(const CleanupSettings& settings, const Retained& message, double bytesPerSecond,
                          qint64 nowMs);

/// The first time in [fromMs, toMs] at which a condition is met that stays met from then on, or kNeverMs.
qint64 firstTimeWhen(qint64 fromMs, qint64 toMs, const std::function<bool(qint64)>& isMet);

} // namespace models::topics
