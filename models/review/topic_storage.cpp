#include "models/review/topic_storage.h"

#include "models/base/names.h"
#include "models/changes/name_patterns.h"
#include "models/review/text.h"

#include <QRegularExpression>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

bool isManagedTopic(const client::TopicState& topic) {
    // Debezium needs its whole schema history, and neither compacts it nor reads it with a lasting group.
    static const QRegularExpression schemaHistory(u"schema[-_.]?(?:history|changes)|dbhistory"_s);
    return topic.internal || isInternalTopic(topic.name) || changes::hasStreamsSuffix(topic.name) ||
           topic.name.contains(schemaHistory);
}

topics::CleanupSettings storedCleanupOf(const Settings& settings) {
    static const QStringList names = topics::CleanupSettings::names();
    topics::SettingValues values;
    for (const auto& name : names) // An empty cleanup.policy is valid, and keeps everything.
        if (const auto value = settings.entries.value(name).value)
            values.insert(name, *value);
    return topics::CleanupSettings::of(values);
}

/// Without one, the brokers keep as much as remote storage does.
bool hasLocalRetention(const Settings& settings) {
    return settings.number(u"local.retention.ms"_s).value_or(-1) >= 0 ||
           settings.number(u"local.retention.bytes"_s).value_or(-1) >= 0;
}

} // namespace

bool StoredTopic::hasSize() const {
    return std::ranges::none_of(logs, [](const auto& log) { return log.second.bytes < 0; });
}

qint64 StoredTopic::ends() const {
    qint64 sum = 0;
    for (const auto& [partition, log] : logs)
        sum += log.end;
    return sum;
}

bool StoredTopic::hasRetention() const {
    constexpr qint64 kForEverMs = kStorageDayMs * 365 * 50;
    return deletesBySize(cleanup) || (deletesByAge(cleanup) && cleanup.retentionMs < kForEverMs);
}

bool StoredTopic::isIdle(qint64 nowMs) const {
    return lastWriteMs.certainty.isExact() && lastWriteMs.value > 0 &&
           nowMs - lastWriteMs.value >= kIdleDays * kStorageDayMs;
}

QList<StoredTopic> storedTopics(const Facts& facts) {
    QList<StoredTopic> all;
    for (const auto& state : facts.metadata.topics) {
        const auto* settings = facts.settingsOf(state.name);
        if (settings == nullptr)
            continue;
        const bool isTiered = settings->text(u"remote.storage.enable"_s) == u"true";
        StoredTopic topic{.name = state.name,
                          .state = &state,
                          .cleanup = storedCleanupOf(*settings),
                          .isTiered = isTiered,
                          .isPartlyRemote = isTiered && hasLocalRetention(*settings),
                          .isManaged = isManagedTopic(state),
                          .lastWriteMs = facts.uses.value(state.name).lastWriteMs};
        for (const auto& each : state.partitions) {
            const client::TopicPartition partition{state.name, each.partition};
            const auto log = facts.logs.value(partition);
            topic.logs.append({partition, log});
            topic.bytes += std::max<qint64>(log.bytes, 0) * each.replicas.size();
            topic.largestPartitionBytes = std::max(topic.largestPartitionBytes, log.bytes);
        }
        all.append(topic);
    }
    std::ranges::stable_sort(all, std::greater(), &StoredTopic::bytes);
    return all;
}

QList<StoredTopic> compressionCandidates(const Facts& facts, const QList<StoredTopic>& topics) {
    constexpr qsizetype kSampledMax = 50;
    constexpr qint64 kBytesMin = 10'000'000;
    constexpr qint64 kPartsOfCluster = 1000; // A topic that is smaller than one such part does not matter.
    qint64 clusterBytes = 0;
    for (const auto& topic : topics)
        clusterBytes += topic.bytes;
    QList<StoredTopic> candidates;
    for (const auto& topic : topics) {
        if (candidates.size() == kSampledMax || topic.bytes < std::max(kBytesMin, clusterBytes / kPartsOfCluster))
            break;
        const QString codec = facts.settingsOf(topic.name)->text(u"compression.type"_s);
        if ((codec == u"producer" || codec == u"uncompressed") && !topic.isManaged && !topic.isIdle(facts.nowMs))
            candidates.append(topic);
    }
    return candidates;
}

qint64 offsetsWrittenIn(const Facts& facts, const client::TopicPartition& partition, int days) {
    const auto log = facts.logs.value(partition);
    const qint64 offsets = log.end - log.start;
    const qint64 timeMs = facts.nowMs - days * kStorageDayMs;
    if (offsets <= 0 || log.oldestMs <= 0 || (log.newestMs >= 0 && log.newestMs < timeMs))
        return 0;
    if (const qint64 end = facts.storage.pastEnds.value(partition).value(days, -1); end >= 0)
        return std::clamp<qint64>(log.end - end, 0, offsets);
    if (log.oldestMs >= timeMs)
        return offsets;
    // Without a lookup, the messages are taken to be spread evenly.
    const qint64 newestMs = log.newestMs < 0 ? facts.nowMs : log.newestMs;
    return std::llround(static_cast<double>(offsets) * static_cast<double>(newestMs - timeMs) /
                        static_cast<double>(newestMs - log.oldestMs));
}

double bytesWrittenIn(const Facts& facts, const client::TopicPartition& partition, int days) {
    const auto log = facts.logs.value(partition);
    const qint64 written = offsetsWrittenIn(facts, partition, days);
    if (written == 0 || log.bytes <= 0)
        return 0;
    return static_cast<double>(log.bytes) * static_cast<double>(written) / static_cast<double>(log.end - log.start);
}

double bytesPerDayOf(const Facts& facts, const client::TopicPartition& partition) {
    constexpr qint64 kQuietMs = 2 * kStorageDayMs;
    constexpr qint64 kBurstMs = 3'600'000;
    constexpr double kSurge = 1.5; // A working day has less than this times the mean of its week.
    const auto log = facts.logs.value(partition);
    if ((log.newestMs >= 0 && facts.nowMs - log.newestMs > kQuietMs) ||
        !topics::whyNoTimeOfWrite(log.newestMs, facts.nowMs).isEmpty())
        return 0;
    const double ageDays = static_cast<double>(facts.nowMs - log.oldestMs) / kStorageDayMs;
    // Messages that span less than an hour, or less than the silence since, may be one import. They count as the
    // writes of a whole day.
    const qint64 newestMs = log.newestMs < 0 ? facts.nowMs : std::min(log.newestMs, facts.nowMs);
    const bool isBurst = newestMs - log.oldestMs < std::max(kBurstMs, facts.nowMs - newestMs);
    const double days = std::clamp<double>(ageDays, isBurst ? 1 : 0, kGrowthDays);
    const double mean = bytesWrittenIn(facts, partition, kGrowthDays) / days;
    const double lastDay = bytesWrittenIn(facts, partition, 1);
    return lastDay > kSurge * mean ? lastDay : mean;
}

Certainty growthCompleteness(const Facts& facts, const StoredTopic& topic) {
    if (topic.isPartlyRemote)
        return Certainty::atLeast(Text::tr("%1 uses tiered storage").arg(topic.name));
    for (const auto& [partition, log] : topic.logs)
        if (const QString why = topics::whyNoTimeOfWrite(log.newestMs, facts.nowMs); !why.isEmpty())
            return Certainty::atLeast(Text::tr("in %1, %2").arg(topic.name, why));
    return {};
}

Certainty directoryCompleteness(const Facts& facts) {
    for (const auto& broker : facts.metadata.brokers)
        if (!facts.directories || !facts.directories->contains(broker.id))
            return Certainty::atLeast(Text::tr("broker %1 did not report its disks").arg(broker.id));
    return {};
}

PlainCell gainCell(double bytes) {
    return {u'+' + format::bytes(std::llround(bytes)), std::round(bytes)};
}

} // namespace models::review
