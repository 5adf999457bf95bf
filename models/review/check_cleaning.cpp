// Compacted topics whose old values stay for ever, or for so long that it comes to the same. It reads no
// messages, so it does not know how many old values there are.
#include "models/base/names.h"
#include "models/changes/batch_change.h"
#include "models/maintenance/abort_hanging_transaction.h"
#include "models/operations/harm.h"
#include "models/review/text.h"
#include "models/review/topic_storage.h"
#include "models/topics/alter_config.h"
#include "models/topics/setting_guide.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

/// A longer wait for compaction is reported.
constexpr qint64 kLongestCleaningWaitMs = 31 * kStorageDayMs;
/// At this dirty ratio, a log grows to twenty times its compacted size before the cleaner runs.
constexpr double kUnreachableDirtyRatio = 0.95;

struct CompactedTopic : StoredTopic {
    const Settings* reported = nullptr;
    bool fillsSegments = false; ///< Some partition fills a segment within the longest wait, or may do so.
};

/// A burst of writes counts as a day's.
bool fillsSegmentInTime(const topics::CleanupSettings& settings, const PartitionLog& log, qint64 nowMs) {
    const qint64 ageMs = std::clamp(nowMs - log.oldestMs, kStorageDayMs, kLongestCleaningWaitMs);
    const double expected = static_cast<double>(log.bytes) * kLongestCleaningWaitMs / static_cast<double>(ageMs);
    return log.bytes < 0 || rollsBySize(settings, static_cast<std::uint64_t>(expected), 1);
}

QList<CompactedTopic> compactedTopicsIn(const Facts& facts) {
    QList<CompactedTopic> all;
    for (const auto& stored : storedTopics(facts)) {
        const auto fills = [&](const auto& log) { return fillsSegmentInTime(stored.cleanup, log.second, facts.nowMs); };
        if (stored.cleanup.compact)
            all.append({stored, facts.settingsOf(stored.name), std::ranges::any_of(stored.logs, fills)});
    }
    return all;
}

/// Kafka Streams sets the lag of a versioned store's changelog to the history that the store must keep.
bool waitsForMinLag(const CompactedTopic& topic) {
    return topic.cleanup.minCompactionLagMs > kLongestCleaningWaitMs && !topic.name.endsWith(u"-changelog");
}

bool waitsForDirtyRatio(const CompactedTopic& topic) {
    return topic.cleanup.minCleanableDirtyRatio >= kUnreachableDirtyRatio &&
           topic.cleanup.maxCompactionLagMs > kLongestCleaningWaitMs;
}

bool waitsForRoll(const CompactedTopic& topic) {
    return rollAfterMs(topic.cleanup) > kLongestCleaningWaitMs && topic.bytes > 0 && !topic.fillsSegments;
}

/// A setting of topics that keeps the log cleaner away.
struct CleaningObstacle {
    QString key;
    QString setting;
    QString remedy; ///< Kafka's default.
    bool (*applies)(const CompactedTopic&);
    QString effect;
};

QList<CleaningObstacle> cleaningObstacles() {
    const topics::CleanupSettings defaults;
    return {{u"min-lag"_s, u"min.compaction.lag.ms"_s, QString::number(defaults.minCompactionLagMs), waitsForMinLag,
             Text::tr("The log cleaner leaves every message alone that is younger than min.compaction.lag.ms.")},
            {u"dirty-ratio"_s, u"min.cleanable.dirty.ratio"_s, QString::number(defaults.minCleanableDirtyRatio),
             waitsForDirtyRatio,
             Text::tr("The log cleaner waits until the new part of a partition exceeds min.cleanable.dirty.ratio.")},
            {u"active-segment"_s, u"segment.ms"_s, QString::number(defaults.segmentMs), waitsForRoll,
             Text::tr("The log cleaner leaves the active segment alone, which neither fills nor reaches segment.ms.")}};
}

Finding cleaningFinding(const QString& key, const QList<CompactedTopic>& all, const QString& setting) {
    constexpr qint64 kModerateBytes = 1'000'000'000;
    Finding finding{.key = key};
    auto& table = finding.evidence.table;
    table.columns = {{u"topic"_s, Text::tr("Topic")}, {u"bytes"_s, Text::tr("On all replicas"), true}};
    if (!setting.isEmpty())
        table.columns.append({u"setting"_s, setting});
    qint64 bytes = 0;
    for (const auto& topic : all) {
        const QString& name = topic.name;
        finding.subjects.append(name);
        table.rows.append({name, {{name}, bytesCell(topic.hasSize() ? topic.bytes : -1)}});
        if (!setting.isEmpty())
            table.rows.last().cells.append({topics::settingShown(setting, topic.reported->text(setting))});
        bytes += topic.bytes;
    }
    finding.severity = bytes >= kModerateBytes ? Severity::Moderate : Severity::Minor;
    return finding;
}

/// It removes every obstacle of the topic, because one alone would keep it uncompacted.
topics::AlterConfig withoutCleaningObstacles(const CompactedTopic& topic, const QList<CleaningObstacle>& obstacles) {
    topics::AlterConfig change{{client::ResourceKind::Topic, topic.name}, {}};
    for (const auto& obstacle : obstacles)
        if (obstacle.applies(topic))
            change.changes.append({client::ConfigChange::Op::Set, obstacle.setting, obstacle.remedy});
    return change;
}

Finding obstacleFinding(const CleaningObstacle& obstacle, const QList<CompactedTopic>& all,
                        const QList<CleaningObstacle>& obstacles) {
    Finding finding = cleaningFinding(obstacle.key, all, obstacle.setting);
    const auto& first = all.first();
    finding.sentence = all.size() == 1
                           ? Text::tr("%1 is hardly ever compacted, because %2 is %3.")
                                 .arg(first.name, obstacle.setting,
                                      topics::settingShown(obstacle.setting, first.reported->text(obstacle.setting)))
                           : Text::tr("%1 topics are hardly ever compacted, because of %2.")
                                 .arg(format::count(all.size()), obstacle.setting);
    finding.evidence.headline = obstacle.effect;
    QList<operations::Change> fixes;
    for (const auto& topic : all)
        fixes.append(withoutCleaningObstacles(topic, obstacles));
    finding.fix = {Text::tr("Set %1 to Kafka's default, %2.")
                       .arg(obstacle.setting, topics::settingShown(obstacle.setting, obstacle.remedy)),
                   Text::tr("Change settings"),
                   changes::makeHarmfulBatch(fixes, {operations::HarmKind::DataLoss,
                                                     Text::tr("Compaction will remove old values that the present "
                                                              "settings keep, perhaps on purpose.")})};
    return finding;
}

QList<Finding> obstacleFindings(QList<CompactedTopic> open) {
    // Retention bounds the first kind, and the settings of the second belong to another program.
    open.removeIf([](const CompactedTopic& topic) { return topic.hasRetention() || isInternalTopic(topic.name); });
    const auto obstacles = cleaningObstacles();
    QList<Finding> findings;
    for (const auto& obstacle : obstacles) {
        QList<CompactedTopic> held;
        std::ranges::copy_if(std::as_const(open), std::back_inserter(held), obstacle.applies);
        open.removeIf(obstacle.applies);
        if (!held.isEmpty())
            findings.append(obstacleFinding(obstacle, held, obstacles));
    }
    return findings;
}

std::optional<Finding> missingCleanerFinding(const QMap<int, Settings>& brokers, QList<CompactedTopic> all) {
    QList<int> without;
    for (const auto& [id, settings] : brokers.asKeyValueRange())
        if (settings.text(u"log.cleaner.enable"_s) == u"false" || settings.number(u"log.cleaner.threads"_s) == 0)
            without.append(id);
    all.removeIf([&without](const CompactedTopic& topic) {
        return std::ranges::none_of(topic.state->partitions, [&without](const client::PartitionState& partition) {
            return std::ranges::find_first_of(partition.replicas, without) != partition.replicas.end();
        });
    });
    if (all.isEmpty())
        return std::nullopt;
    Finding finding = cleaningFinding(u"cleaner-off"_s, all, {});
    for (const int id : std::as_const(without))
        finding.subjects.append(brokerSubject(id));
    finding.severity = Severity::Moderate;
    finding.sentence =
        without.size() == 1
            ? Text::tr("Broker %1 never compacts, because its log cleaner is off.").arg(without.first())
            : Text::tr("%1 brokers never compact, because their log cleaners are off.").arg(without.size());
    finding.evidence.headline = Text::tr("Compacted topics keep every old value there.");
    finding.fix.sentence = Text::tr("Set log.cleaner.enable=true and log.cleaner.threads to at least 1 in the brokers' "
                                    "configuration, and restart them.");
    return finding;
}

/// The log cleaner stops at the last stable offset. This is how __consumer_offsets comes to fill disks.
std::optional<Finding> hangingTransactionFinding(const QList<client::PartitionProducer>& hanging,
                                                 QList<CompactedTopic> all) {
    QSet<QString> names;
    QList<operations::Change> aborts;
    for (const auto& producer : hanging) {
        names.insert(producer.partition.topic);
        aborts.append(maintenance::AbortHangingTransaction{producer});
    }
    all.removeIf([&names](const CompactedTopic& topic) { return !names.contains(topic.name); });
    if (all.isEmpty())
        return std::nullopt;
    Finding finding = cleaningFinding(u"hanging-transaction"_s, all, {});
    finding.severity = Severity::Moderate;
    finding.sentence = all.size() == 1 ? Text::tr("A hanging transaction stops compaction in %1.").arg(all.first().name)
                                       : Text::tr("Hanging transactions stop compaction in %Ln topic(s).", nullptr,
                                                  static_cast<int>(all.size()));
    finding.evidence.headline = Text::tr("The log cleaner never passes an open transaction, and nobody will end it.");
    finding.fix = {Text::tr("Abort %Ln transaction(s).", nullptr, static_cast<int>(aborts.size())),
                   Text::tr("Abort transaction"),
                   changes::makeHarmfulBatch(aborts, {operations::HarmKind::DataLoss,
                                                      Text::tr("An abort discards the transaction's messages, even if "
                                                               "it was committed in other partitions.")})};
    return finding;
}

Result<Checked> checkNeverCompacted(const Facts& facts) {
    if (!facts.topicSettings)
        return std::unexpected(facts.topicSettings.error());
    const auto all = compactedTopicsIn(facts);
    Checked checked{obstacleFindings(all)};
    if (all.isEmpty())
        return checked;
    checked.completeness = weakest(directoryCompleteness(facts), facts.storage.hangingCompleteness);
    if (const auto finding = hangingTransactionFinding(facts.storage.hanging, all))
        checked.findings.append(*finding);
    if (!facts.brokerSettings)
        checked.completeness = Certainty::atLeast(facts.brokerSettings.error().why);
    else if (const auto finding = missingCleanerFinding(*facts.brokerSettings, all))
        checked.findings.append(*finding);
    return checked;
}

} // namespace

QList<Check> cleaningChecks() {
    return {{u"never-compacted"_s, Area::Waste, Text::tr("topics that are never compacted"), checkNeverCompacted}};
}

} // namespace models::review
