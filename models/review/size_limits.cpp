#include "models/review/size_limits.h"

#include "models/review/disk_forecast.h"
#include "models/review/text.h"

#include <ranges>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

qint64 roundedUpSize(qint64 bytes) {
    constexpr qint64 kMebibyte = 1 << 20;
    constexpr qint64 kGibibyte = 1 << 30;
    const qint64 unit = bytes > 32 * kGibibyte ? kGibibyte : kMebibyte;
    return std::max<qint64>(1, (bytes + unit - 1) / unit) * unit;
}

/// Retention deletes whole segments, so they must be smaller than the limit. But Kafka refuses a batch that is larger
/// than a segment.
SizeLimit sizeLimitOf(const Facts& facts, const StoredTopic& topic, qint64 bytes) {
    constexpr qint64 kSegmentsPerPartition = 8;
    const auto& cleanup = topic.cleanup;
    qint64 limit = roundedUpSize(bytes);
    if (deletesBySize(cleanup))
        limit = std::min<qint64>(limit, cleanup.retentionBytes);
    const qint64 batchBytes =
        facts.settingsOf(topic.name)->number(u"max.message.bytes"_s).value_or(cleanup.maxMessageBytes);
    const qint64 segmentBytes = roundedUpSize(std::max(limit / kSegmentsPerPartition, batchBytes));
    return {&topic, limit, std::min<qint64>(segmentBytes, cleanup.segmentBytes)};
}

bool limitsFit(const QList<SizeLimit>& limits, const QList<Volume>& volumes, double freeShare, const GainOf& gainOf) {
    QHash<client::TopicPartition, double> gains;
    for (const auto& limit : limits)
        for (const auto& [partition, log] : limit.topic->logs)
            gains.insert(partition, std::min(limit.gainMax(log), gainOf(partition)));
    return std::ranges::all_of(volumes, [&](const Volume& volume) {
        double gain = 0;
        for (const auto& replica : volume.replicas)
            gain += gains.value(replica);
        return gain <= freeShare * static_cast<double>(volume.usableBytes);
    });
}

} // namespace

double SizeLimit::gainMax(const PartitionLog& log) const {
    // A segment goes only once the rest of the partition has reached the limit, and those that exist stay as large as
    // the present segment.bytes has let them become.
    const qint64 largestSegment = std::max(segmentBytes, std::min<qint64>(log.bytes, topic->cleanup.segmentBytes));
    return static_cast<double>(std::max<qint64>(0, retentionBytes + largestSegment - log.bytes));
}

qint64 SizeLimit::historyMs(const Facts& facts) const {
    double perDay = 0;
    for (const auto& [partition, log] : topic->logs)
        perDay = std::max(perDay, bytesPerDayOf(facts, partition));
    if (perDay < 1)
        return -1;
    constexpr double kDaysMax = 1e9; // More would overflow.
    const qint64 ms = std::llround(std::min(static_cast<double>(retentionBytes) / perDay, kDaysMax) * kStorageDayMs);
    return deletesByAge(topic->cleanup) ? std::min<qint64>(ms, topic->cleanup.retentionMs) : ms;
}

topics::AlterConfig SizeLimit::change() const {
    topics::AlterConfig all{{client::ResourceKind::Topic, topic->name}, {}};
    const auto set = [&all](const QString& name, const QString& value) {
        all.changes.append({client::ConfigChange::Op::Set, name, value});
    };
    const auto& cleanup = topic->cleanup;
    if (retentionBytes != cleanup.retentionBytes)
        set(u"retention.bytes"_s, QString::number(retentionBytes));
    if (segmentBytes != cleanup.segmentBytes)
        set(u"segment.bytes"_s, QString::number(segmentBytes));
    if (!cleanup.deleteOld)
        set(u"cleanup.policy"_s, u"delete"_s);
    if (!cleanup.deleteOld && cleanup.retentionMs >= 0) // The new policy would put it into effect.
        set(u"retention.ms"_s, u"-1"_s);
    return all;
}

QList<SizeLimit> limitsThatFit(const Facts& facts, const QList<LimitRange>& ranges, double freeShare,
                               const GainOf& gainOf) {
    constexpr int kSteps = 1 << 16;
    const auto volumes = volumesOf(facts);
    // All limits go down together, from the top of their ranges to the bottom.
    const auto limitsAt = [&](int step) {
        QList<SizeLimit> limits;
        for (const auto& [topic, least, most] : ranges) {
            const double cut = static_cast<double>(most - least) * step / kSteps;
            limits.append(sizeLimitOf(facts, *topic, most - std::llround(cut)));
        }
        return limits;
    };
    const auto steps = std::views::iota(0, kSteps + 1);
    const auto first = std::ranges::partition_point(
        steps, [&](int step) { return !limitsFit(limitsAt(step), volumes, freeShare, gainOf); });
    return first == steps.end() ? QList<SizeLimit>() : limitsAt(*first);
}

PlainTable limitsTable(const Facts& facts, const QList<SizeLimit>& limits) {
    PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                      {u"largest"_s, Text::tr("Largest partition"), true},
                      {u"limit"_s, Text::tr("Limit"), true},
                      {u"history"_s, Text::tr("Keeps"), true}}};
    for (const auto& limit : limits) {
        const qint64 historyMs = limit.historyMs(facts);
        table.rows.append({limit.topic->name,
                           {{limit.topic->name},
                            bytesCell(limit.topic->largestPartitionBytes),
                            bytesCell(limit.retentionBytes),
                            {format::duration(historyMs), static_cast<double>(historyMs)}}});
    }
    return table;
}

} // namespace models::review
