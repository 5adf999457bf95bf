// Groups that are abandoned, and groups that retention is about to overtake. No group is reported as both.
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/diagnosis/text.h"
#include "models/groups/delete_group.h"
#include "models/groups/reset_offsets.h"
#include "models/operations/answer.h"
#include "models/operations/harm.h"
#include "models/review/checks.h"
#include "models/review/consumer_limits.h"
#include "models/review/text.h"
#include "models/topics/alter_config.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

bool isRunning(const GroupFacts& group) {
    return !group.members.isEmpty() || group.isCommitting;
}

bool isShareGroup(const GroupFacts& group) {
    return group.listing.type.compare(u"share", Qt::CaseInsensitive) == 0;
}

bool isLongInactive(const GroupFacts& group, qint64 nowMs) {
    return !isRunning(group) && group.lastActiveMs > 0 && nowMs - group.lastActiveMs >= kAbandonedAfterMs;
}

/// The topics in which the group has offsets. Kafka keeps those of a topic from which the members have unsubscribed.
QSet<QString> topicsStillRead(const GroupFacts& group) {
    QSet<QString> topics;
    for (const auto& member : group.members)
        for (const auto& partition : member.assignment)
            topics.insert(partition.topic);
    if (topics.isEmpty())
        for (const auto& partition : group.commits.keys())
            topics.insert(partition.topic);
    return topics;
}

/// How far a group is behind in one partition, compared with what retention keeps.
struct Exposure {
    client::TopicPartition partition;
    RetentionLimits limits;
    qint64 unread = 0;
    qint64 lost = 0;   ///< The offsets between its commit and the start of the log.
    qint64 ageMs = -1; ///< Of its next message, if that is a risk by retention.ms.
    bool isAgeExact = true;
    qint64 oldestAgeMs = -1; ///< The next message is no older than this.
    qint64 bytes = -1;       ///< Of its unread messages, if that is a risk by retention.bytes.

    [[nodiscard]] bool isAtRisk() const { return ageMs >= 0 || bytes >= 0; }
    [[nodiscard]] bool isSevere() const {
        return (ageMs >= 0 && ageMs >= severeShareOf(limits.ms)) ||
               (bytes >= 0 && bytes >= severeShareOf(limits.bytes));
    }
    /// The part of the nearer limit that is used up. It can exceed 1, because Kafka deletes only whole segments.
    [[nodiscard]] double share() const { return std::max(shareOf(ageMs, limits.ms), shareOf(bytes, limits.bytes)); }
    static double shareOf(qint64 used, qint64 limit) {
        return used < 0 ? 0 : static_cast<double>(used) / static_cast<double>(std::max<qint64>(limit, 1));
    }
};

/// Whether the group reads clearly faster than the partition's messages were written.
bool gainsGround(const GroupFacts& group, const client::TopicPartition& partition, const PartitionLog& log,
                 qint64 nowMs) {
    constexpr double kClearlyFaster = 1.15;
    if (!isRunning(group) || !group.readRates.contains(partition) || log.oldestMs <= 0 || log.oldestMs >= nowMs)
        return false;
    const double written =
        1000.0 * static_cast<double>(log.end - log.start) / static_cast<double>(nowMs - log.oldestMs);
    return group.readRates.value(partition) > kClearlyFaster * written;
}

Exposure exposureOf(const Facts& facts, const GroupFacts& group, const client::TopicPartition& partition) {
    const auto log = facts.logs.value(partition);
    const qint64 commit = group.commits.value(partition);
    Exposure exposure{partition, retentionOf(facts, partition.topic)};
    if (log.end < 0)
        return exposure;
    exposure.unread = std::max<qint64>(0, log.end - std::max(commit, log.start));
    // A running group may have committed since it was read, and a single offset may be a transaction marker. A share
    // group cannot lose its place, because Kafka moves its start offset along with the log's.
    if (!isRunning(group) && !isShareGroup(group) && log.start - commit > 1)
        exposure.lost = log.start - commit;
    if (exposure.unread == 0 || gainsGround(group, partition, log, facts.nowMs))
        return exposure;
    if (const auto old = group.oldUnread.constFind(partition);
        old != group.oldUnread.cend() && exposure.limits.ms >= 0 &&
        facts.nowMs - old->timeMs >= riskyShareOf(exposure.limits.ms)) {
        exposure.ageMs = facts.nowMs - old->timeMs;
        exposure.isAgeExact = old->isExact;
        exposure.oldestAgeMs = old->isExact ? exposure.ageMs : facts.nowMs - log.oldestMs;
    }
    if (const qint64 bytes = unreadBytes(log, commit);
        exposure.limits.bytes >= 0 && bytes > riskyShareOf(exposure.limits.bytes))
        exposure.bytes = bytes;
    return exposure;
}

/// The partitions in which the group has lost messages or is about to. The nearest to its limit comes first.
QList<Exposure> exposuresOf(const Facts& facts, const GroupFacts& group) {
    if (isLongInactive(group, facts.nowMs))
        return {};
    const auto topics = topicsStillRead(group);
    QList<Exposure> all;
    for (const auto& partition : group.commits.keys())
        if (topics.contains(partition.topic))
            if (auto exposure = exposureOf(facts, group, partition); exposure.isAtRisk() || exposure.lost > 0)
                all.append(std::move(exposure));
    std::ranges::stable_sort(all, std::greater(), &Exposure::share);
    return all;
}

/// Twice the larger of the two, rounded up to whole units.
qint64 doubledLimit(qint64 used, qint64 limit, qint64 unit) {
    return (2 * std::max(used, limit) + unit - 1) / unit * unit;
}

QList<operations::Change> longerRetention(const QList<Exposure>& exposures) {
    constexpr qint64 kHourMs = 3'600'000, kDayMs = 24 * kHourMs, kMebibyte = 1 << 20;
    QMap<QString, QMap<QString, qint64>> limits; // By topic and setting.
    const auto raise = [&limits](const Exposure& exposure, const QString& setting, qint64 value) {
        auto& limit = limits[exposure.partition.topic][setting];
        limit = std::max(limit, value);
    };
    for (const auto& each : exposures) {
        if (each.ageMs >= 0)
            raise(each, u"retention.ms"_s,
                  doubledLimit(each.oldestAgeMs, each.limits.ms, each.limits.ms < kDayMs ? kHourMs : kDayMs));
        if (each.bytes >= 0)
            raise(each, u"retention.bytes"_s, doubledLimit(each.bytes, each.limits.bytes, kMebibyte));
    }
    QList<operations::Change> all;
    for (const auto& [topic, settings] : std::as_const(limits).asKeyValueRange()) {
        topics::AlterConfig change{{client::ResourceKind::Topic, topic}, {}};
        for (const auto& [name, value] : settings.asKeyValueRange())
            change.changes.append({client::ConfigChange::Op::Set, name, QString::number(value)});
        all.append(change);
    }
    return all;
}

/// Kafka deletes the offsets of a stopped group, by default after a week, however long the messages are kept.
QString deadlineOfOffsets(const Facts& facts, const GroupFacts& group) {
    constexpr qint64 kMinuteMs = 60'000, kWeekMs = 7 * 86'400'000LL;
    const qint64 keptMs = facts.brokerSetting(u"offsets.retention.minutes"_s).toLongLong() * kMinuteMs;
    const qint64 leftMs = group.lastActiveMs + keptMs - facts.nowMs;
    if (isRunning(group) || isShareGroup(group) || keptMs <= 0 || group.lastActiveMs <= 0 || leftMs > kWeekMs)
        return {};
    return Text::tr("Start the group within %1, or Kafka deletes its offsets.")
        .arg(diagnosis::roundSpanText(std::max(leftMs, kMinuteMs)));
}

Fix overtakingFix(const GroupFacts& group, const QList<Exposure>& exposures) {
    groups::ResetOffsets reset{.group = group.listing.id, .to = groups::ResetOffsets::To::Earliest};
    for (const auto& exposure : exposures)
        if (exposure.lost > 0)
            reset.partitions.append(exposure.partition);
    auto steps = longerRetention(exposures);
    if (reset.partitions.isEmpty())
        return {Text::tr("Keep the messages longer, so that the group can catch up."), Text::tr("Extend retention"),
                changes::makeBatch(steps)};
    if (steps.isEmpty())
        return {Text::tr("Let the group continue at the oldest message that is left."), Text::tr("Reset offsets"),
                reset};
    steps.append(reset);
    return {Text::tr("Keep the messages longer, and let the group continue at the oldest one."),
            Text::tr("Extend retention"), changes::makeBatch(steps)};
}

PlainTable exposureTable(const QList<Exposure>& exposures) {
    PlainTable table{{{u"partition"_s, Text::tr("Partition")},
                      {u"unread"_s, Text::tr("Unread"), true},
                      {u"lost"_s, Text::tr("Lost"), true},
                      {u"shareOfRetention"_s, Text::tr("Share of retention"), true}}};
    for (const auto& each : exposures) {
        const QString name = client::partitionName(each.partition);
        table.rows.append(
            {name,
             {{name}, countCell(each.unread), countCell(each.lost), shareCell(each.isAtRisk() ? each.share() : -1)}});
    }
    return table;
}

void describeAgeRisk(Finding& finding, const QString& group, const Exposure& worst) {
    const QString& topic = worst.partition.topic;
    const qint64 leftMs = worst.limits.ms - worst.ageMs;
    const QString age = diagnosis::spanText(worst.ageMs), limit = format::duration(worst.limits.ms);
    finding.evidence.headline =
        (worst.isAgeExact ? Text::tr("Its next message is %1 old, and retention.ms is %2.")
                          : Text::tr("Its next message is at least %1 old, and retention.ms is %2."))
            .arg(age, limit);
    if (leftMs <= 0) {
        finding.sentence =
            Text::tr("%1 has unread messages in %2 that are past the retention limit.").arg(group, topic);
        return;
    }
    finding.doubted =
        (worst.isAgeExact ? Text::tr("in about %1") : Text::tr("within %1")).arg(diagnosis::roundSpanText(leftMs));
    finding.sentence =
        Text::tr("%1 has unread messages in %2 that reach the retention limit %3.").arg(group, topic, finding.doubted);
    if (!worst.isAgeExact)
        finding.certainty = Certainty::atMost(Text::tr("the group's next message was not read"));
}

void describeOvertaking(Finding& finding, const QString& group, const Exposure& worst) {
    if (!worst.isAtRisk()) {
        finding.sentence =
            Text::tr("%1 has lost its place in %2, so it may skip the remaining messages when it starts.")
                .arg(group, worst.partition.topic);
        finding.evidence.headline =
            Text::tr("The messages at its offsets were deleted, so auto.offset.reset decides where it continues.");
    } else if (Exposure::shareOf(worst.ageMs, worst.limits.ms) >= Exposure::shareOf(worst.bytes, worst.limits.bytes)) {
        describeAgeRisk(finding, group, worst);
    } else {
        finding.sentence =
            Text::tr("%1 is so far behind in %2 that retention.bytes is about to delete unread messages.")
                .arg(group, worst.partition.topic);
        finding.evidence.headline =
            Text::tr("One partition has about %1 of unread messages, and retention.bytes is %2.")
                .arg(format::bytes(worst.bytes), format::bytes(worst.limits.bytes));
    }
}

Finding overtakingFinding(const Facts& facts, const GroupFacts& group, const QList<Exposure>& exposures) {
    QStringList topics;
    bool hasLost = false;
    for (const auto& exposure : exposures) {
        topics.append(exposure.partition.topic);
        hasLost = hasLost || exposure.lost > 0;
    }
    topics.removeDuplicates();
    topics.sort();
    // A group that stays stopped while it loses messages is more likely retired than in danger.
    const bool isSevere = !hasLost && exposures.first().isSevere();
    Finding finding{.key = group.listing.id,
                    .severity = isSevere ? Severity::Severe : Severity::Moderate,
                    .subjects = QStringList{group.listing.id} + topics,
                    .evidence = {.table = exposureTable(exposures)},
                    .fix = overtakingFix(group, exposures)};
    describeOvertaking(finding, group.listing.id, exposures.first());
    if (const QString deadline = deadlineOfOffsets(facts, group); !deadline.isEmpty())
        finding.fix.sentence += u' ' + deadline;
    return finding;
}

Result<Checked> checkOvertakenGroups(const Facts& facts) {
    const auto groups = TRY(facts.groups);
    if (!facts.topicSettings)
        return std::unexpected(facts.topicSettings.error());
    Checked checked;
    for (const auto& group : groups) {
        if (const auto exposures = exposuresOf(facts, group); !exposures.isEmpty())
            checked.findings.append(overtakingFinding(facts, group, exposures));
        const auto limitsSize = [&facts](const auto& partition) {
            return retentionOf(facts, partition.topic).bytes >= 0;
        };
        if (!facts.directories && std::any_of(group.commits.keyBegin(), group.commits.keyEnd(), limitsSize))
            checked.completeness = Certainty::atLeast(facts.directories.error().why);
    }
    return checked;
}

/// The timestamp of the group's oldest unread message, if that is old enough to have been read. It is 0 otherwise.
qint64 longUnreadSinceMs(const GroupFacts& group, qint64 nowMs) {
    qint64 sinceMs = nowMs;
    for (const auto& old : group.oldUnread)
        sinceMs = std::min(sinceMs, old.timeMs);
    return nowMs - sinceMs >= kAbandonedAfterMs ? sinceMs : 0;
}

/// Whether the group has read all old messages of a topic that was written lately, or could have. It is then a job that
/// has only left an old offset behind in another topic.
bool mayHaveReadLately(const Facts& facts, const GroupFacts& group) {
    QSet<QString> current, neglected;
    for (const auto& [partition, commit] : group.commits.asKeyValueRange()) {
        const auto log = facts.logs.value(partition);
        const auto old = group.oldUnread.constFind(partition);
        const bool isWritten = facts.nowMs - log.newestMs < kAbandonedAfterMs;
        if (log.end < 0 || (commit >= log.end && isWritten))
            return true;
        if (old != group.oldUnread.cend() && facts.nowMs - old->timeMs >= kAbandonedAfterMs)
            neglected.insert(partition.topic);
        else if (commit > log.start && isWritten)
            current.insert(partition.topic);
    }
    return !neglected.contains(current);
}

bool isAbandonedGroup(const Facts& facts, const GroupFacts& group) {
    if (isRunning(group) || group.commits.isEmpty()) // Kafka itself removes an empty group without offsets.
        return false;
    return isLongInactive(group, facts.nowMs) ||
           (longUnreadSinceMs(group, facts.nowMs) > 0 && !mayHaveReadLately(facts, group) &&
            exposuresOf(facts, group).isEmpty());
}

PlainRow abandonedRow(const Facts& facts, const GroupFacts& group) {
    qint64 unread = 0;
    for (const auto& partition : group.commits.keys())
        unread += exposureOf(facts, group, partition).unread;
    return {group.listing.id,
            {{group.listing.id},
             operations::timeCell(group.lastActiveMs),
             countCell(unread),
             operations::timeCell(longUnreadSinceMs(group, facts.nowMs))}};
}

/// A job that works its way through old messages looks the same between its runs, and so does a group that was reset.
operations::Change deletionOfGroups(const QList<operations::Change>& deletions, const QStringList& mayReturn) {
    if (mayReturn.isEmpty())
        return changes::makeBatch(deletions);
    return changes::makeHarmfulBatch(
        deletions, {operations::HarmKind::Skipping,
                    Text::tr("%1 may have committed lately. A consumer that returns would lose its place, and by "
                             "default skip the unread messages.")
                        .arg(changes::someOf(mayReturn))});
}

Result<Checked> checkAbandonedGroups(const Facts& facts) {
    const auto groups = TRY(facts.groups);
    Finding finding;
    finding.evidence.table.columns = {{u"group"_s, Text::tr("Group")},
                                      {u"lastActive"_s, Text::tr("Last active")},
                                      {u"unread"_s, Text::tr("Unread"), true},
                                      {u"unreadSince"_s, Text::tr("Unread since")}};
    QList<operations::Change> deletions;
    QStringList mayReturn;
    for (const auto& group : groups)
        if (isAbandonedGroup(facts, group)) {
            finding.subjects.append(group.listing.id);
            finding.evidence.table.rows.append(abandonedRow(facts, group));
            deletions.append(groups::DeleteGroup{group.listing.id});
            if (!isLongInactive(group, facts.nowMs))
                mayReturn.append(group.listing.id);
        }
    if (deletions.isEmpty())
        return Checked();
    const auto count = static_cast<int>(deletions.size());
    const QString period = format::duration(kAbandonedAfterMs);
    finding.sentence =
        count == 1
            ? Text::tr("%1 has no members, and has read no message written in the last %2.")
                  .arg(finding.subjects.first(), period)
            : Text::tr("%Ln group(s) have no members, and have read no message written in the last %1.", nullptr, count)
                  .arg(period);
    finding.evidence.headline = Text::tr("An abandoned group shows as lag, and makes its topics look read.");
    finding.fix = {count == 1 ? Text::tr("Delete the group.") : Text::tr("Delete the groups."),
                   count == 1 ? Text::tr("Delete group") : Text::tr("Delete groups"),
                   deletionOfGroups(deletions, mayReturn)};
    return Checked{{finding}};
}

} // namespace

QList<Check> consumerChecks() {
    return {{u"retention-overtakes-group"_s, Area::Consumers, Text::tr("groups near the retention limit"),
             checkOvertakenGroups},
            {u"abandoned-group"_s, Area::Consumers, Text::tr("abandoned groups"), checkAbandonedGroups}};
}

} // namespace models::review
