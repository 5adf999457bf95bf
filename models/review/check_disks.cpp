// Disks that will fill, and topics that grow without limit.
#include "models/changes/batch_change.h"
#include "models/operations/harm.h"
#include "models/review/disk_forecast.h"
#include "models/review/size_limits.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSevereFullDays = 14;

/// Whether only retention keeps the topic from filling the brokers' disks, and people choose that retention.
bool mayPileUp(const StoredTopic& topic) {
    return !topic.isManaged && !topic.isTiered && !topic.cleanup.compact;
}

Fix limitingFix(const Facts& facts, const QString& sentence, const QList<SizeLimit>& limits) {
    QList<operations::Change> changes;
    for (const auto& limit : limits)
        changes.append(limit.change());
    const operations::Harm harm{
        operations::HarmKind::DataLoss,
        Text::tr("Once a partition reaches its limit, retention deletes messages that are kept now.")};
    return {sentence, Text::tr("Limit the size"), changes::makeHarmfulBatch(changes, harm), limitsTable(facts, limits)};
}

/// A fix, with the volumes and the growth that it leaves.
struct DiskRemedy {
    Fix fix;
    QList<Volume> volumes;
    Growths growths;
};

/// The volume after the moves. It must be the only one of a single broker.
Volume rebalanced(Volume volume, const Rebalance& rebalance) {
    const int broker = volume.brokers.first();
    volume.usableBytes -= rebalance.after.value(broker) - rebalance.before.value(broker);
    volume.replicas.removeIf([&](const auto& partition) { return rebalance.targets.contains(partition); });
    for (const auto& [partition, replicas] : rebalance.targets.asKeyValueRange())
        if (replicas.contains(broker))
            volume.replicas.append(partition);
    return volume;
}

/// Returns nothing unless no disk fills afterwards.
std::optional<DiskRemedy> remedyByMoving(const Facts& facts, const QList<Volume>& volumes, const Growths& growths) {
    QSet<int> brokers;
    for (const auto& volume : volumes) {
        if (volume.brokers.size() > 1 || brokers.contains(volume.brokers.first()))
            return std::nullopt;
        brokers.insert(volume.brokers.first());
    }
    const auto rebalance = rebalanceOf(facts);
    if (!rebalance)
        return std::nullopt;
    DiskRemedy remedy{rebalance->fix, {}, growths};
    for (const auto& volume : volumes) {
        remedy.volumes.append(rebalanced(volume, *rebalance));
        if (daysUntilFull(remedy.volumes.last(), growths))
            return std::nullopt;
    }
    return remedy;
}

QString limitingSentence(const Facts& facts, const QList<SizeLimit>& limits) {
    const auto& shortest =
        *std::ranges::min_element(limits, {}, [&facts](const SizeLimit& limit) { return limit.historyMs(facts); });
    const QString history = format::duration(shortest.historyMs(facts));
    if (limits.size() == 1)
        return Text::tr("Limit the size of %1. About %2 of messages will remain.").arg(shortest.topic->name, history);
    return Text::tr("Limit the size of %Ln topic(s). %1 will keep the least, about %2 of messages.", nullptr,
                    static_cast<int>(limits.size()))
        .arg(shortest.topic->name, history);
}

/// Keeps the growing topics at their size, or at down to half of it if their segments leave no room for more. If that
/// does not help, the error is a sentence that says why.
std::expected<DiskRemedy, QString> remedyByLimiting(const Facts& facts, const QList<StoredTopic>& topics,
                                                    const QList<Volume>& volumes, Growths growths,
                                                    const FillingDisks& filling) {
    constexpr double kFreeShare = 0.75; // The rest is for other topics, and for the time until retention runs.
    QList<LimitRange> ranges;
    for (const auto& topic : topics)
        if (filling.topics.contains(topic.name) && mayPileUp(topic) && topic.hasSize())
            ranges.append({&topic, topic.largestPartitionBytes / 2, topic.largestPartitionBytes});
    if (ranges.isEmpty())
        return std::unexpected(
            Text::tr("Samsa does not choose the size limit of a compacted, tiered or internal topic, "
                     "or of one whose size is unknown."));
    auto limits = limitsThatFit(facts, ranges, kFreeShare, [&growths](const client::TopicPartition& partition) {
        return growths.value(partition).gainAfter(2 * kForecastDays);
    });
    if (limits.isEmpty())
        return std::unexpected(Text::tr("Retention deletes only whole segments, so the disk would fill even if the "
                                        "topics were limited to half their size."));
    limits.removeIf([](const SizeLimit& limit) { return limit.change().changes.isEmpty(); });
    for (const auto& limit : std::as_const(limits))
        for (const auto& [partition, log] : limit.topic->logs)
            growths[partition].gainMax = std::min(growths[partition].gainMax, limit.gainMax(log));
    if (limits.isEmpty() ||
        daysUntilFull(filling.volumes.first(), growths).value_or(2 * kForecastDays) < 2 * filling.days)
        return std::unexpected(Text::tr("With the size limits that Samsa can set, the disk would fill about as soon."));
    return DiskRemedy{limitingFix(facts, limitingSentence(facts, limits), limits), volumes, growths};
}

PlainTable growthColumns(const QString& title) {
    return {{{u"topic"_s, title}, {u"bytes"_s, Text::tr("Size"), true}, {u"perDay"_s, Text::tr("Per day"), true}}};
}

Evidence growthEvidence(const Volume& volume, const Growths& growths) {
    constexpr qsizetype kNamedMax = 5;
    struct Sum {
        double bytes = 0;
        double perDay = 0;
    };
    QMap<QString, Sum> sums;
    double perDay = 0;
    for (const auto& replica : volume.replicas) {
        const auto growth = growths.value(replica);
        sums[replica.topic].bytes += growth.bytes;
        sums[replica.topic].perDay += growth.gainAfter(1);
        perDay += growth.gainAfter(1);
    }
    QStringList names = sums.keys();
    std::ranges::stable_sort(names, std::greater(), [&sums](const QString& name) { return sums.value(name).perDay; });
    PlainTable table = growthColumns(Text::tr("What grows"));
    Sum others;
    for (const auto& name : std::as_const(names)) {
        const Sum sum = sums.value(name);
        if (table.rows.size() < kNamedMax && sum.perDay > 0)
            table.rows.append({name, {{name}, bytesCell(std::llround(sum.bytes)), gainCell(sum.perDay)}});
        else
            others = {others.bytes + sum.bytes, others.perDay + sum.perDay};
    }
    if (const auto count = static_cast<int>(names.size() - table.rows.size()); count > 0)
        table.rows.append({u"other topics"_s,
                           {{Text::tr("%Ln other topic(s)", nullptr, count)},
                            bytesCell(std::llround(others.bytes)),
                            gainCell(others.perDay)}});
    return {Text::tr("It gains %1 a day, and has %2 left.")
                .arg(format::bytes(std::llround(perDay)), format::bytes(volume.usableBytes)),
            table};
}

/// Fills in the subjects and the sentence.
void wordFillingDisks(Finding& finding, const FillingDisks& filling) {
    QMap<int, QString> brokers;
    for (const auto& volume : filling.volumes)
        for (const int broker : volume.brokers)
            brokers.insert(broker, brokerSubject(broker));
    QStringList topics = filling.topics.values();
    topics.sort();
    finding.subjects = brokers.values() + topics;
    finding.doubted = filling.days < 1
                          ? Text::tr("less than a day")
                          : Text::tr("about %Ln day(s)", nullptr, static_cast<int>(std::lround(filling.days)));
    const auto& first = filling.volumes.first();
    const QString broker = QString::number(first.brokers.first());
    if (filling.volumes.size() > 1)
        finding.sentence = Text::tr("Broker %1's disk will be full in %2, and %Ln other disk(s) within a month.",
                                    nullptr, static_cast<int>(filling.volumes.size() - 1))
                               .arg(broker, finding.doubted);
    else if (first.brokers.size() > 1)
        finding.sentence = Text::tr("The disk that %Ln broker(s) share will be full in %1.", nullptr,
                                    static_cast<int>(first.brokers.size()))
                               .arg(finding.doubted);
    else
        finding.sentence = Text::tr("Broker %1's disk will be full in %2.").arg(broker, finding.doubted);
}

/// The same topics usually fill several disks, so all disks are one finding.
Result<Checked> checkFillingDisks(const Facts& facts) {
    if (!facts.directories || !facts.topicSettings)
        return std::unexpected(facts.directories ? facts.topicSettings.error() : facts.directories.error());
    const auto volumes = volumesOf(facts);
    if (volumes.isEmpty())
        return fail(ErrorCode::Unsupported, {}, Text::tr("the brokers do not report the size of their disks"));
    const auto topics = storedTopics(facts);
    const auto growths = growthsOf(facts, topics);
    const auto filling = fillingDisks(volumes, growths);
    Certainty completeness = volumeCompleteness(facts);
    for (const auto& topic : topics)
        if (completeness.isExact())
            completeness = growthCompleteness(facts, topic);
    if (filling.volumes.isEmpty())
        return Checked{{}, completeness};

    const auto& first = filling.volumes.first();
    const auto past = pastOf(first, facts);
    Finding finding{
        .severity = filling.days <= kSevereFullDays ? Severity::Severe : Severity::Moderate,
        .certainty = past.certainty,
        .evidence = growthEvidence(first, growths),
        .fix = {Text::tr("Enlarge the disk, add brokers, or shorten the retention of the growing topics.")}};
    wordFillingDisks(finding, filling);
    Forecast forecast{past.shares,
                      expectedShares(first, growths, facts.nowMs, filling.days),
                      {},
                      facts.nowMs + std::llround(filling.days * kStorageDayMs)};
    const auto moving = remedyByMoving(facts, volumes, growths);
    const auto remedy = moving ? *moving : remedyByLimiting(facts, topics, volumes, growths, filling);
    if (!remedy) {
        finding.fix.sentence += u' ' + remedy.error();
    } else {
        finding.fix = remedy->fix;
        const auto fixed = std::ranges::find_if(remedy->volumes, [&first](const Volume& volume) {
            return volume.brokers == first.brokers && volume.path == first.path;
        });
        forecast.afterFix = expectedShares(*fixed, remedy->growths, facts.nowMs, filling.days);
    }
    finding.evidence.forecast = forecast;
    return Checked{{finding}, completeness};
}

bool keepsEverything(const StoredTopic& topic) {
    return mayPileUp(topic) && !topic.hasRetention();
}

/// A few messages a week, as in a log of rare decisions, will never fill a disk.
bool keepsGrowing(const Facts& facts, const StoredTopic& topic) {
    constexpr qint64 kOffsetsMin = 100;
    constexpr double kBytesMin = 100'000;
    qint64 offsets = 0;
    double bytes = 0;
    for (const auto& [partition, log] : topic.logs) {
        offsets += offsetsWrittenIn(facts, partition, kGrowthDays);
        bytes += bytesWrittenIn(facts, partition, kGrowthDays);
    }
    return offsets >= kOffsetsMin || bytes >= kBytesMin;
}

double dailyGainOnAllReplicas(const Facts& facts, const StoredTopic& topic) {
    double gain = 0;
    for (const auto& partition : topic.state->partitions)
        gain +=
            bytesPerDayOf(facts, {topic.name, partition.partition}) * static_cast<double>(partition.replicas.size());
    return gain;
}

/// Retention by time stops at the first segment that is not old enough, and never looks behind it.
bool waitsForFutureMessage(const Facts& facts, const StoredTopic& topic) {
    const auto isFarAhead = [&facts](const auto& each) {
        return each.second.newestMs > facts.nowMs + kForecastDays * kStorageDayMs;
    };
    return mayPileUp(topic) && !keepsEverything(topic) && !deletesBySize(topic.cleanup) &&
           std::ranges::any_of(topic.logs, isFarAhead);
}

/// Where the disks allow it, the limit deletes nothing for a year.
LimitRange rangeAboveItsSize(const Facts& facts, const StoredTopic& topic) {
    constexpr qint64 kGibibyte = 1 << 30;
    constexpr int kYearDays = 365;
    const qint64 size = topic.largestPartitionBytes;
    qint64 most = std::max(2 * size, kGibibyte);
    for (const auto& [partition, log] : topic.logs)
        most = std::max(most, log.bytes + std::llround(kYearDays * bytesPerDayOf(facts, partition)));
    return {&topic, size + size / 10, most};
}

Fix limitAboveTheirSize(const Facts& facts, const QList<StoredTopic>& growing) {
    constexpr double kFreeShare = 0.5;
    if (!facts.directories || !std::ranges::all_of(growing, &StoredTopic::hasSize))
        return {Text::tr("Set retention.bytes.")};
    QList<LimitRange> ranges;
    for (const auto& topic : growing)
        ranges.append(rangeAboveItsSize(facts, topic));
    const auto limits = limitsThatFit(facts, ranges, kFreeShare, [](const client::TopicPartition&) {
        return std::numeric_limits<double>::infinity();
    });
    if (limits.isEmpty())
        return {Text::tr("Enlarge the disks, or choose a retention that deletes messages. The disks have no room for "
                         "a limit above the present size.")};
    return limitingFix(facts, Text::tr("Limit the size of each partition. Nothing is deleted now."), limits);
}

/// The caller adds the sentence and the headline.
Finding growthFinding(const Facts& facts, const QList<StoredTopic>& growing) {
    Finding finding{.severity = Severity::Moderate, .evidence = {.table = growthColumns(Text::tr("Topic"))}};
    for (const auto& topic : growing) {
        const bool hasGain = topic.hasSize() && growthCompleteness(facts, topic).isExact();
        finding.subjects.append(topic.name);
        finding.evidence.table.rows.append(
            {topic.name,
             {{topic.name},
              bytesCell(topic.hasSize() ? topic.bytes : -1),
              hasGain ? gainCell(dailyGainOnAllReplicas(facts, topic)) : bytesCell(-1)}});
    }
    finding.fix = limitAboveTheirSize(facts, growing);
    return finding;
}

Finding unlimitedFinding(const Facts& facts, const QList<StoredTopic>& growing) {
    Finding finding = growthFinding(facts, growing);
    finding.sentence = growing.size() == 1
                           ? Text::tr("%1 grows without limit.").arg(growing.first().name)
                           : Text::tr("%Ln topic(s) grow without limit.", nullptr, static_cast<int>(growing.size()));
    finding.evidence.headline = Text::tr("Neither retention nor compaction removes any message.");
    return finding;
}

Finding futureTimestampFinding(const Facts& facts, const QList<StoredTopic>& growing) {
    Finding finding = growthFinding(facts, growing);
    finding.key = u"future-timestamp"_s;
    finding.sentence = growing.size() == 1
                           ? Text::tr("A timestamp in the future stops retention in %1.").arg(growing.first().name)
                           : Text::tr("Timestamps in the future stop retention in %Ln topic(s).", nullptr,
                                      static_cast<int>(growing.size()));
    finding.evidence.headline = Text::tr("retention.ms deletes neither such a message nor any that follows it.");
    return finding;
}

Result<Checked> checkUnlimitedGrowth(const Facts& facts) {
    if (!facts.topicSettings)
        return std::unexpected(facts.topicSettings.error());
    const auto topics = storedTopics(facts);
    // The finding about a disk already names the topics that fill it.
    const auto filling = facts.directories ? fillingDisks(volumesOf(facts), growthsOf(facts, topics)) : FillingDisks();
    QList<StoredTopic> unlimited;
    QList<StoredTopic> waiting;
    for (const auto& topic : topics) {
        if (waitsForFutureMessage(facts, topic))
            waiting.append(topic);
        else if (keepsEverything(topic) && !filling.topics.contains(topic.name) && keepsGrowing(facts, topic))
            unlimited.append(topic);
    }
    Checked checked;
    if (!unlimited.isEmpty())
        checked.findings.append(unlimitedFinding(facts, unlimited));
    if (!waiting.isEmpty())
        checked.findings.append(futureTimestampFinding(facts, waiting));
    return checked;
}

} // namespace

QList<Check> diskChecks() {
    return QList<Check>{
               {u"disk-fills"_s, Area::Disks, Text::tr("disks that will fill"), checkFillingDisks},
               {u"unlimited-growth"_s, Area::Disks, Text::tr("topics that grow without limit"), checkUnlimitedGrowth}} +
           skewChecks();
}

} // namespace models::review
