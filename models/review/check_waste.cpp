// Topics that are neither written nor read, and topics that compression would shrink.
#include "models/base/failure_names.h"
#include "models/changes/batch_change.h"
#include "models/operations/harm.h"
#include "models/review/text.h"
#include "models/review/topic_storage.h"
#include "models/topics/alter_config.h"
#include "models/topics/delete_topic.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

/// A compacted topic is a table that applications load without a group, and a dead-letter topic is meant to be quiet.
bool mayRest(const StoredTopic& topic) {
    return topic.isManaged || topic.cleanup.compact || isNamedForDeadLetters(topic.name);
}

/// Retention deletes such messages within minutes, so they have probably only just arrived.
bool holdsOnlyExpired(const StoredTopic& topic, qint64 nowMs) {
    return deletesByAge(topic.cleanup) && nowMs - topic.lastWriteMs.value > topic.cleanup.retentionMs;
}

Fix idleTopicsFix(const QList<operations::Change>& deletions) {
    const auto count = static_cast<int>(deletions.size());
    return {count == 1 ? Text::tr("Delete the topic, unless a consumer without a group needs the messages.")
                       : Text::tr("Delete the topics, unless a consumer without a group needs the messages."),
            count == 1 ? Text::tr("Delete topic") : Text::tr("Delete topics"),
            changes::makeHarmfulBatch(deletions, {operations::HarmKind::DataLoss,
                                                  Text::tr("An idle topic may be an archive, or have a consumer "
                                                           "without a group. Kafka reports neither.")})};
}

/// Fills in the sentence and the headline, once the subjects are known.
void wordIdleTopics(Finding& finding, int days, std::optional<qint64> bytes) {
    const QString size = bytes ? format::bytes(*bytes) : Text::tr("size unknown");
    const auto count = static_cast<int>(finding.subjects.size());
    finding.doubted = count == 1 ? Text::tr("no group reads it") : Text::tr("no group reads them");
    finding.sentence =
        count == 1 ? Text::tr("%1 (%2) has no message dated in the last %3 days, and %4.")
                         .arg(finding.subjects.first(), size, format::count(days), finding.doubted)
                   : Text::tr("%Ln topic(s) (%1) have no message dated in the last %2 days, and %3.", nullptr, count)
                         .arg(size, format::count(days), finding.doubted);
    finding.evidence.headline = bytes ? Text::tr("Deleting would free %1 on all replicas.").arg(size)
                                      : Text::tr("Deleting would free space on all replicas.");
}

Result<Checked> checkIdleTopics(const Facts& facts) {
    if (!facts.groups || !facts.topicSettings)
        return std::unexpected(facts.groups ? facts.topicSettings.error() : facts.groups.error());
    if (!facts.groupVisibility.isExact())
        return fail(ErrorCode::Refused, {}, facts.groupVisibility.reason);
    Finding finding{.certainty = Certainty::atMost(Text::tr("Kafka does not report consumers without a group")),
                    .evidence = {.table = {{{u"topic"_s, Text::tr("Topic")},
                                            {u"idle"_s, Text::tr("Newest timestamp"), true},
                                            {u"bytes"_s, Text::tr("All replicas"), true}}}}};
    Checked checked;
    QList<operations::Change> deletions;
    qint64 bytes = 0;
    qint64 newestMs = 0;
    for (const auto& topic : storedTopics(facts)) {
        if (mayRest(topic) || !facts.uses.value(topic.name).readers.isEmpty())
            continue;
        const bool hasMessages =
            std::ranges::any_of(topic.logs, [](const auto& each) { return each.second.end > each.second.start; });
        if (hasMessages && topic.lastWriteMs.value < 0)
            checked.completeness = Certainty::atLeast(topic.lastWriteMs.certainty.reason);
        if (!topic.isIdle(facts.nowMs) || holdsOnlyExpired(topic, facts.nowMs))
            continue;
        const qint64 ageMs = facts.nowMs - topic.lastWriteMs.value;
        finding.subjects.append(topic.name);
        finding.evidence.table.rows.append({topic.name,
                                            {{topic.name},
                                             {format::age(ageMs), static_cast<double>(ageMs)},
                                             bytesCell(facts.directories ? topic.bytes : -1)}});
        deletions.append(topics::DeleteTopic{topic.name, topic.ends()});
        bytes += topic.bytes;
        newestMs = std::max(newestMs, topic.lastWriteMs.value);
    }
    if (finding.subjects.isEmpty())
        return checked;
    wordIdleTopics(finding, static_cast<int>((facts.nowMs - newestMs) / kStorageDayMs),
                   facts.directories ? std::optional(bytes) : std::nullopt);
    finding.fix = idleTopicsFix(deletions);
    checked.findings.append(finding);
    return checked;
}

Result<Checked> checkUncompressedTopics(const Facts& facts) {
    // Random text shrinks by up to half, but costs the brokers much time for that.
    constexpr double kSavedShareMin = 0.55;
    if (!facts.directories || !facts.topicSettings)
        return std::unexpected(facts.directories ? facts.topicSettings.error() : facts.directories.error());
    Finding finding{.certainty = Certainty::atMost(Text::tr("it comes from a sample of the newest messages")),
                    .evidence = {Text::tr("A sample of the newest messages shrinks by more than half with zstd."),
                                 {{{u"topic"_s, Text::tr("Topic")},
                                   {u"bytes"_s, Text::tr("All replicas"), true},
                                   {u"compressed"_s, Text::tr("Compressed"), true}}}}};
    Checked checked{{}, directoryCompleteness(facts)};
    QList<operations::Change> settings;
    qint64 savedBytes = 0;
    for (const auto& topic : compressionCandidates(facts, storedTopics(facts))) {
        const auto sample = facts.storage.samples.value(topic.name);
        if (!sample)
            checked.completeness = Certainty::atLeast(
                Text::tr("the messages of %1 could not be read (%2)").arg(topic.name, sample.error().why));
        if (!sample || sample->storedBytes == 0)
            continue;
        const double savedShare =
            1 - static_cast<double>(sample->compressedBytes) / static_cast<double>(sample->storedBytes);
        if (savedShare < kSavedShareMin)
            continue;
        const qint64 saved = std::llround(savedShare * static_cast<double>(topic.bytes));
        savedBytes += saved;
        finding.subjects.append(topic.name);
        finding.evidence.table.rows.append(
            {topic.name, {{topic.name}, bytesCell(topic.bytes), bytesCell(topic.bytes - saved)}});
        settings.append(topics::AlterConfig{{client::ResourceKind::Topic, topic.name},
                                            {{client::ConfigChange::Op::Set, u"compression.type"_s, u"zstd"_s}}});
    }
    if (settings.isEmpty())
        return checked;
    finding.doubted = Text::tr("about %1").arg(format::bytes(savedBytes));
    finding.sentence =
        settings.size() == 1
            ? Text::tr("Compressing %1 would save %2.").arg(finding.subjects.first(), finding.doubted)
            : Text::tr("Compressing %Ln topic(s) would save %1.", nullptr, static_cast<int>(settings.size()))
                  .arg(finding.doubted);
    finding.fix = {Text::tr("Let the brokers compress new messages with zstd, which every consumer must support."),
                   Text::tr("Compress"), changes::makeBatch(settings)};
    checked.findings.append(finding);
    return checked;
}

} // namespace

QList<Check> wasteChecks() {
    return {{u"idle-topic"_s, Area::Waste, Text::tr("topics that are neither written nor read"), checkIdleTopics},
            {u"uncompressed-topic"_s, Area::Waste, Text::tr("what compression would save"), checkUncompressedTopics}};
}

} // namespace models::review
