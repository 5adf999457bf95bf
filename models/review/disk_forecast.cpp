#include "models/review/disk_forecast.h"

#include "models/maintenance/size_balancer.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

qint64 bytesOfReplicas(const QList<client::LogDirectory>& directories) {
    qint64 bytes = 0;
    for (const auto& directory : directories)
        for (const auto& replica : directory.replicas)
            bytes += replica.bytes;
    return bytes;
}

/// Kafka does not name the file system. Those that differ are equally full only if they hold the same replicas, and
/// then one of them has not used enough space for all.
bool isOnVolume(const client::LogDirectory& directory, const Volume& volume) {
    constexpr qint64 kPartsOfVolume = 10'000;
    constexpr qint64 kWrittenMeanwhileMin = 1'000'000;
    return directory.totalBytes == volume.totalBytes &&
           volume.replicaBytes + bytesOfReplicas({directory}) <= volume.totalBytes - volume.usableBytes &&
           std::abs(directory.usableBytes - volume.usableBytes) <=
               std::max(kWrittenMeanwhileMin, volume.totalBytes / kPartsOfVolume);
}

void addDirectory(QList<Volume>& volumes, int broker, const client::LogDirectory& directory) {
    auto volume = std::ranges::find_if(volumes, [&](const Volume& each) { return isOnVolume(directory, each); });
    if (volume == volumes.end())
        volume = volumes.insert(volumes.end(), Volume{{}, directory.path, directory.totalBytes, directory.usableBytes});
    if (!volume->brokers.contains(broker))
        volume->brokers.append(broker);
    volume->replicas += directory.replicas.keys();
    volume->replicaBytes += bytesOfReplicas({directory});
}

bool reportsItsSize(const client::LogDirectory& directory) {
    return !directory.offline && directory.totalBytes > 0 && directory.usableBytes >= 0;
}

double gainMaxOf(const StoredTopic& topic, const PartitionLog& log, const PartitionGrowth& growth) {
    const double bytesPerSecond = growth.bytesPerDay * 1000 / kStorageDayMs;
    const auto largest = topics::largestPartitionBytes(topic.cleanup, bytesPerSecond);
    if (!largest)
        return std::numeric_limits<double>::infinity();
    // A partition at its limit gains and loses a segment in turns. Many of them together stay level.
    auto withoutSegment = topic.cleanup;
    withoutSegment.segmentBytes = 0;
    if (log.start > 0 && growth.bytes >= topics::largestPartitionBytes(withoutSegment, bytesPerSecond))
        return 0;
    return std::max(0.0, *largest - growth.bytes);
}

QList<PartitionGrowth> growingOn(const Volume& volume, const Growths& growths) {
    QList<PartitionGrowth> growing;
    for (const auto& replica : volume.replicas)
        if (const auto growth = growths.value(replica); growth.gainAfter(1) > 0)
            growing.append(growth);
    return growing;
}

double gainOfAll(const QList<PartitionGrowth>& growing, double days) {
    double gain = 0;
    for (const auto& growth : growing)
        gain += growth.gainAfter(days);
    return gain;
}

double shareWith(const Volume& volume, double gain) {
    const auto used = static_cast<double>(volume.totalBytes - volume.usableBytes);
    return std::clamp((used + gain) / static_cast<double>(volume.totalBytes), 0.0, 1.0);
}

/// Where messages have been deleted since, the partition is taken to have had the same size.
double reconstructedGain(const Volume& volume, const Facts& facts, int days) {
    double gain = 0;
    for (const auto& replica : volume.replicas)
        if (facts.logs.value(replica).start == 0)
            gain += bytesWrittenIn(facts, replica, days);
    return gain;
}

/// Samsa measures brokers, so this is empty unless the volume is the only one of a single broker.
QMap<qint64, double> measuredOn(const Volume& volume, const Facts& facts) {
    const int broker = volume.brokers.first();
    if (volume.brokers.size() > 1 || facts.directories->value(broker).size() > 1)
        return {};
    return facts.storage.measuredBytes.value(broker);
}

/// The topics that make up most of what the volume gains.
QStringList mainGrowersOn(const Volume& volume, const Growths& growths) {
    constexpr double kMainShare = 0.8;
    QMap<QString, double> gains;
    double total = 0;
    for (const auto& replica : volume.replicas) {
        const double gain = growths.value(replica).gainAfter(kForecastDays);
        gains[replica.topic] += gain;
        total += gain;
    }
    QStringList names = gains.keys();
    std::ranges::stable_sort(names, std::greater(), [&gains](const QString& name) { return gains.value(name); });
    qsizetype count = 0;
    for (double sum = 0; sum < kMainShare * total && count < names.size(); ++count)
        sum += gains.value(names[count]);
    return names.first(count);
}

Fix rebalanceFix(const Rebalance& rebalance) {
    PlainTable table{
        {{u"broker"_s, Text::tr("Broker")}, {u"now"_s, Text::tr("Now"), true}, {u"after"_s, Text::tr("After"), true}}};
    qint64 movedBytes = 0;
    for (const auto& [broker, before] : rebalance.before.asKeyValueRange()) {
        const qint64 after = rebalance.after.value(broker);
        movedBytes += std::max<qint64>(0, after - before);
        if (after != before)
            table.rows.append(
                {QString::number(broker), {{Text::tr("Broker %1").arg(broker)}, bytesCell(before), bytesCell(after)}});
    }
    return {Text::tr("Move %Ln partition(s) (%1) to brokers that hold less.", nullptr,
                     static_cast<int>(rebalance.targets.size()))
                .arg(format::bytes(movedBytes)),
            Text::tr("Move partitions"), maintenance::balanceAllPartitions(), table};
}

} // namespace

QList<Volume> volumesOf(const Facts& facts) {
    QMap<QString, QList<Volume>> byHost;
    for (const auto& broker : facts.metadata.brokers)
        for (const auto& directory : facts.directories->value(broker.id))
            if (reportsItsSize(directory))
                addDirectory(byHost[broker.host], broker.id, directory);
    QList<Volume> all;
    for (const auto& volumes : std::as_const(byHost))
        all += volumes;
    return all;
}

Certainty volumeCompleteness(const Facts& facts) {
    for (const auto& [broker, directories] : facts.directories->asKeyValueRange())
        if (!std::ranges::all_of(directories, reportsItsSize))
            return Certainty::atLeast(Text::tr("broker %1 did not report the size of a disk").arg(broker));
    return directoryCompleteness(facts);
}

Growths growthsOf(const Facts& facts, const QList<StoredTopic>& topics) {
    Growths growths;
    for (const auto& topic : topics) {
        for (const auto& [partition, log] : topic.logs) {
            PartitionGrowth growth{static_cast<double>(std::max<qint64>(log.bytes, 0))};
            if (!topic.isPartlyRemote)
                growth.bytesPerDay = bytesPerDayOf(facts, partition);
            // Kafka Streams deletes what it has read from a repartition topic.
            if (!topic.name.endsWith(u"-repartition"))
                growth.gainMax = gainMaxOf(topic, log, growth);
            growths.insert(partition, growth);
        }
    }
    return growths;
}

std::optional<double> daysUntilFull(const Volume& volume, const Growths& growths) {
    const auto growing = growingOn(volume, growths);
    const auto isFull = [&](qint64 ms) {
        return gainOfAll(growing, static_cast<double>(ms) / kStorageDayMs) > static_cast<double>(volume.usableBytes);
    };
    const qint64 fullMs = topics::firstTimeWhen(0, kForecastDays * kStorageDayMs, isFull);
    return fullMs == topics::kNeverMs ? std::nullopt : std::optional(static_cast<double>(fullMs) / kStorageDayMs);
}

QList<Forecast::Point> expectedShares(const Volume& volume, const Growths& growths, qint64 nowMs, double days) {
    constexpr int kSteps = 24;
    const auto growing = growingOn(volume, growths);
    QList<Forecast::Point> points;
    for (int step = 0; step <= kSteps && (points.isEmpty() || points.last().share < 1); ++step) {
        const double after = days * step / kSteps;
        points.append({nowMs + std::llround(after * kStorageDayMs), shareWith(volume, gainOfAll(growing, after))});
    }
    return points;
}

VolumePast pastOf(const Volume& volume, const Facts& facts) {
    constexpr int kMeasuredDaysMin = 3;
    constexpr double kDeviationMax = 0.25;
    const auto measured = measuredOn(volume, facts);
    const auto newer = measured.upperBound(facts.nowMs - kMeasuredDaysMin * kStorageDayMs);
    VolumePast past;
    if (newer == measured.cbegin()) {
        past.certainty = Certainty::atLeast(Text::tr(
            "it is estimated from the messages' timestamps until Samsa has measured this disk for three days"));
        for (auto days = kPastDays.crbegin(); days != kPastDays.crend(); ++days)
            past.shares.append(
                {facts.nowMs - *days * kStorageDayMs, shareWith(volume, -reconstructedGain(volume, facts, *days))});
    } else {
        const auto held = static_cast<double>(bytesOfReplicas(facts.directories->value(volume.brokers.first())));
        for (const auto& [timeMs, bytes] : measured.asKeyValueRange())
            past.shares.append({timeMs, shareWith(volume, bytes - held)});
        const auto base = std::prev(newer);
        const double measuredPerDay =
            (held - base.value()) * kStorageDayMs / static_cast<double>(facts.nowMs - base.key());
        const double toldPerDay = reconstructedGain(volume, facts, kMeasuredDaysMin) / kMeasuredDaysMin;
        if (std::abs(measuredPerDay - toldPerDay) > kDeviationMax * toldPerDay)
            past.certainty =
                Certainty::atLeast(Text::tr("the measured growth differs from what the messages' timestamps suggest"));
    }
    past.shares.append({facts.nowMs, shareWith(volume, 0)});
    return past;
}

std::optional<Rebalance> rebalanceOf(const Facts& facts) {
    if (!directoryCompleteness(facts).isExact() || !facts.topicVisibility.isExact() || !facts.moves)
        return std::nullopt;
    maintenance::ReplicaLayout layout{facts.metadata, *facts.moves, {}};
    for (const auto& [broker, directories] : facts.directories->asKeyValueRange())
        layout.directories.insert(broker, directories);
    maintenance::SizeBalancer balancer(layout, {}, maintenance::kUsualTolerancePercent);
    Rebalance rebalance{.before = balancer.bytes()};
    rebalance.targets = balancer.run();
    if (rebalance.targets.isEmpty())
        return std::nullopt;
    rebalance.after = balancer.bytes();
    rebalance.fix = rebalanceFix(rebalance);
    return rebalance;
}

FillingDisks fillingDisks(const QList<Volume>& volumes, const Growths& growths) {
    FillingDisks filling;
    for (const auto& volume : volumes) {
        const auto days = daysUntilFull(volume, growths);
        if (!days)
            continue;
        const bool isFirst = filling.volumes.isEmpty() || *days < filling.days;
        filling.volumes.insert(isFirst ? 0 : filling.volumes.size(), volume);
        if (isFirst)
            filling.days = *days;
        for (const auto& name : mainGrowersOn(volume, growths))
            filling.topics.insert(name);
    }
    return filling;
}

} // namespace models::review
