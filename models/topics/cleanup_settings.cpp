#include "models/topics/cleanup_settings.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

struct WholeCleanupSetting {
    QStringView name;
    std::int64_t broker::storage::LogConfig::* member;
    bool mayBeNegative = false; ///< A negative value means no limit.
};

constexpr auto kWholeCleanupSettings = std::to_array<WholeCleanupSetting>({
    {u"min.compaction.lag.ms", &CleanupSettings::minCompactionLagMs},
    {u"max.compaction.lag.ms", &CleanupSettings::maxCompactionLagMs},
    {u"delete.retention.ms", &CleanupSettings::deleteRetentionMs},
    {u"segment.ms", &CleanupSettings::segmentMs},
    {u"segment.bytes", &CleanupSettings::segmentBytes},
    {u"retention.ms", &CleanupSettings::retentionMs, true},
    {u"retention.bytes", &CleanupSettings::retentionBytes, true},
    {u"segment.jitter.ms", &CleanupSettings::segmentJitterMs},
});

} // namespace

CleanupSettings CleanupSettings::of(const SettingValues& values) {
    return CleanupSettings().with(values);
}

CleanupSettings CleanupSettings::with(const SettingValues& values) const {
    CleanupSettings settings = *this;
    if (const auto policy = values.constFind(u"cleanup.policy"_s); policy != values.cend()) {
        settings.compact = policy->contains(u"compact");
        settings.deleteOld = policy->contains(u"delete");
    }
    bool isNumber = false;
    const double ratio = values.value(u"min.cleanable.dirty.ratio"_s).toDouble(&isNumber);
    if (isNumber && ratio >= 0 && ratio <= 1)
        settings.minCleanableDirtyRatio = ratio;
    for (const auto& setting : kWholeCleanupSettings) {
        const qint64 value = values.value(setting.name.toString()).toLongLong(&isNumber);
        if (isNumber && (value >= 0 || setting.mayBeNegative))
            settings.*setting.member = value;
    }
    return settings;
}

QStringList CleanupSettings::names() {
    QStringList all{u"cleanup.policy"_s, u"min.cleanable.dirty.ratio"_s};
    for (const auto& setting : kWholeCleanupSettings)
        all.append(setting.name.toString());
    return all;
}

bool CleanupSettings::hasRetentionLimit() const {
    return deletesByAge(*this) || deletesBySize(*this);
}

bool CleanupSettings::operator==(const CleanupSettings& other) const {
    const auto isSame = [&](const WholeCleanupSetting& each) { return this->*each.member == other.*each.member; };
    return compact == other.compact && deleteOld == other.deleteOld &&
           minCleanableDirtyRatio == other.minCleanableDirtyRatio && std::ranges::all_of(kWholeCleanupSettings, isSame);
}

std::optional<double> largestPartitionBytes(const CleanupSettings& settings, double bytesPerSecond) {
    const auto writtenIn = [bytesPerSecond](qint64 ms) { return bytesPerSecond * static_cast<double>(ms) / 1000; };
    const double segment = std::min(static_cast<double>(settings.segmentBytes), writtenIn(rollAfterMs(settings)));
    std::optional<double> largest;
    if (deletesBySize(settings))
        largest = static_cast<double>(deletedAtLogBytes(settings, static_cast<std::uint64_t>(segment)));
    if (deletesByAge(settings)) {
        const double byAge = writtenIn(settings.retentionMs) + segment;
        largest = std::min(byAge, largest.value_or(byAge));
    }
    return largest;
}

qint64 earliestDeletionMs(const CleanupSettings& settings, const Retained& message, double bytesPerSecond,
                          qint64 nowMs) {
    // A message goes soonest if it is the last and newest of its segment.
    const qint64 byAge = message.timestampMs < 0 ? kNeverMs : expiresAtMs(settings, message.timestampMs);
    qint64 bySize = kNeverMs;
    if (deletesBySize(settings)) {
        constexpr double kLongestMs = 1e18;
        const double room = static_cast<double>(deletedAtLogBytes(settings, 0)) - message.bytesAfter;
        if (room <= 0)
            bySize = nowMs;
        else if (bytesPerSecond > 0 && room / bytesPerSecond * 1000 < kLongestMs)
            bySize = nowMs + static_cast<qint64>(room / bytesPerSecond * 1000);
    }
    return std::max(nowMs, std::min(byAge, bySize));
}

qint64 firstTimeWhen(qint64 fromMs, qint64 toMs, const std::function<bool(qint64)>& isMet) {
    if (!isMet(toMs))
        return kNeverMs;
    while (fromMs < toMs) {
        const qint64 middle = fromMs + (toMs - fromMs) / 2;
        if (isMet(middle))
            toMs = middle;
        else
            fromMs = middle + 1;
    }
    return toMs;
}

} // namespace models::topics
