// Messages that a group has passed without reading them, and offsets that a tool has moved. A lag of 0 must not hide
// either.
#include "models/diagnosis/examination.h"

#include "models/client/partition_names.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/text.h"
#include "models/problems/problem.h"

#include <ranges>

namespace models::diagnosis {

using namespace Qt::StringLiterals;
using timeline::Jump;

namespace {

/// A jump is reported for this long.
constexpr qint64 kJumpShownMs = 15 * 60'000;

/// The jumps of one kind in these partitions that are recent, or followed each other closely until then. The newest
/// comes first.
QList<Jump> recentJumps(const History& history, const Partitions& partitions, Jump::Kind kind) {
    QList<Jump> found;
    qint64 laterMs = history.nowMs;
    for (auto jump = history.jumps.rbegin(); jump != history.jumps.rend() && laterMs - jump->timeMs < kJumpShownMs;
         ++jump)
        if (jump->kind == kind && std::ranges::count(partitions, jump->partition, &PartitionHistory::partition) > 0) {
            found.append(*jump);
            laterMs = jump->timeMs;
        }
    return found;
}

qint64 distanceOf(const QList<Jump>& jumps) {
    qint64 offsets = 0;
    for (const auto& each : jumps)
        offsets += std::abs(each.to - each.from);
    return offsets;
}

/// A consumer that still commits may hold the deleted messages in its buffer.
bool isBeingRead(const History& history, const PartitionHistory& partition) {
    if (history.members.isEmpty() && history.hasProtocol && history.memberlessMs.isEmpty())
        return false;
    const Reader reader = readerOf({&partition});
    return !reader.commits.isEmpty() &&
           history.nowMs - reader.commits.last().timeMs < std::max(kSilenceMinMs / 2, 2 * reader.usualWaitMs);
}

NextStep retentionStep(const QString& topic) {
    return {NextStep::Kind::Topic,
            Text::tr("Raise the topic's retention, so that no more are lost."),
            {u"topic"_s, u"describe"_s, topic}};
}

bool isTooSlow(const Finding& finding) {
    return finding.cause >= Cause::SlowMember && finding.cause <= Cause::TooSlow;
}

/// A consumer may have read a few of the messages after its last commit, so no count is exact.
QString lossText(qint64 lost, Certainty::Kind certainty) {
    if (certainty == Certainty::Kind::AtLeast)
        return Text::tr("About %Ln message(s) were deleted before the group read them, and perhaps more.", nullptr,
                        plural(lost));
    if (certainty == Certainty::Kind::AtMost)
        return Text::tr("Up to %Ln message(s) were deleted before the group read them.", nullptr, plural(lost));
    return Text::tr("About %Ln message(s) were deleted before the group read them.", nullptr, plural(lost));
}

/// A history reaches back only so far, so a count of its jumps names where it begins.
QString lossSinceText(qint64 lost, Certainty::Kind certainty, qint64 sinceMs) {
    const QString since = format::dayAndClock(sinceMs, false);
    if (certainty == Certainty::Kind::AtLeast)
        return Text::tr("Since %1, about %Ln message(s) were deleted before the group read them, and perhaps more "
                        "earlier.",
                        nullptr, plural(lost))
            .arg(since);
    if (certainty == Certainty::Kind::AtMost)
        return Text::tr("Since %1, up to %Ln message(s) were deleted before the group read them.", nullptr,
                        plural(lost))
            .arg(since);
    return Text::tr("Since %1, about %Ln message(s) were deleted before the group read them.", nullptr, plural(lost))
        .arg(since);
}

/// Sets the count of a loss, and its sentence. `progress` is the finding about how the group reads.
void countLoss(Finding& loss, const Finding& progress, qint64 lost, Certainty::Kind certainty, qint64 sinceMs = 0) {
    loss.figures = {{u"lost"_s, lost}, {u"isLowerBound"_s, certainty == Certainty::Kind::AtLeast}};
    loss.sentence = sinceMs > 0 ? lossSinceText(lost, certainty, sinceMs) : lossText(lost, certainty);
    if (isTooSlow(progress))
        loss.sentence.prepend(Text::tr("The group is too slow, and has lost messages.") + u' ');
}

/// Offsets include transaction markers and the gaps of compaction, and then so does the lag.
Certainty::Kind certaintyOfLoss(const Figure& lag, bool mayBeMore) {
    if (mayBeMore)
        return Certainty::Kind::AtLeast;
    return lag.certainty.kind == Certainty::Kind::AtMost ? Certainty::Kind::AtMost : Certainty::Kind::Exact;
}

/// Puts the loss first. Nothing after it may call the group's state harmless.
void putLossFirst(QList<Finding>& findings, Finding loss) {
    for (Finding& each : findings)
        if (each.cause == Cause::Harmless)
            each.next = {};
    // A longer retention only postpones the losses of a group that is too slow.
    if (findings.first().cause == Cause::TooSlow)
        loss.next = findings.first().next;
    findings.prepend(std::move(loss));
}

/// Whether the group may have lost more, before Samsa watched it or during a break.
bool mayHaveLostMore(const History& history, const Partitions& affected, const QList<Jump>& jumps) {
    if (jumps.isEmpty())
        return false;
    const qint64 watchedMs = watchedFromMs(history);
    return std::ranges::any_of(affected, [&](const auto* each) {
        return jumps.last().timeMs - watchedMs < kJumpShownMs &&
               (each->clearMs < watchedMs || jumps.last().timeMs <= watchedMs);
    });
}

} // namespace

qint64 lastMoveByHandMs(const History& history) {
    for (const auto& jump : history.jumps | std::views::reverse)
        if (jump.kind != Jump::Kind::Expired)
            return jump.timeMs;
    return 0;
}

void findExpired(Examination& examination) {
    const History& history = examination.history;
    const Partitions reported = examination.reported(examination.all());
    QList<Jump> jumps = recentJumps(history, reported, Jump::Kind::Expired);
    jumps.removeIf([&](const Jump& jump) { // The log may have been rewound or recreated since.
        const auto* partition = *std::ranges::find(reported, jump.partition, &PartitionHistory::partition);
        return jump.timeMs < partition->log.ends.firstMs();
    });
    qint64 lost = distanceOf(jumps);
    Partitions affected;
    for (const auto* each : reported) {
        const bool isLosing = each->deletedUnread > 0 && !isBeingRead(history, *each);
        lost += isLosing ? each->deletedUnread : 0;
        if (isLosing || std::ranges::count(jumps, each->partition, &Jump::partition) > 0)
            affected.append(each);
    }
    if (affected.isEmpty())
        return;
    const QString names = Examination::namesOf(affected);
    examination.add(
        {.cause = Cause::Expired,
         .evidence = jumps.isEmpty()
                         ? Text::tr("In %1, the committed offset is before the oldest remaining message.").arg(names)
                         : Text::tr("The group has jumped over deleted messages in %1, most recently at %2.")
                               .arg(names, momentText(jumps.first().timeMs, history.nowMs)),
         .next = retentionStep(affected.first()->partition.topic),
         .sinceMs = jumps.isEmpty() ? 0 : jumps.last().timeMs},
        affected);
    Finding loss = examination.findings.takeLast();
    countLoss(loss, examination.findings.first(), lost,
              certaintyOfLoss(history.lag, mayHaveLostMore(history, affected, jumps)),
              jumps.isEmpty() ? 0 : jumps.last().timeMs);
    putLossFirst(examination.findings, std::move(loss));
}

void addRecordedLoss(Diagnosis& diagnosis, const problems::Problem& loss) {
    const auto isOfOtherTopic = [&](const auto& each) { return each.topic != diagnosis.topic; };
    if (loss.partitions.isEmpty() ||
        (!diagnosis.topic.isEmpty() && std::ranges::any_of(loss.partitions, isOfOtherTopic)))
        return;
    if (diagnosis.cause() != Cause::Expired)
        putLossFirst(
            diagnosis.findings,
            {.cause = Cause::Expired,
             .evidence = Text::tr("The start of the log passed the group's offset in %1, most recently at %2.")
                             .arg(client::partitionsText(loss.partitions), momentText(loss.seenMs, diagnosis.takenMs)),
             .next = retentionStep(loss.partitions.first().topic),
             .sinceMs = loss.beganEarlier ? 0 : loss.startMs,
             .partitions = loss.partitions});
    Finding& found = diagnosis.findings.first();
    const auto lost = static_cast<qint64>(loss.amount);
    const qint64 counted = found.figures.value(u"lost").toInteger();
    // A record that has counted more reaches back further than the history, whose doubt then does not apply to it.
    const bool mayBeMore = loss.beganEarlier || loss.details.contains(u"spansBreak"_s) || counted > lost ||
                           (counted == lost && found.figures.value(u"isLowerBound").toBool());
    countLoss(found, diagnosis.progress(), lost, certaintyOfLoss(diagnosis.lag, mayBeMore));
}

void nameRecentJumps(Examination& examination) {
    const History& history = examination.history;
    if (history.jumps.isEmpty())
        return;
    const Partitions reported = examination.reported(examination.all());
    Finding& finding = examination.findings.first();
    QStringList sentences{finding.evidence};
    if (const auto skips = recentJumps(history, reported, Jump::Kind::Skip); !skips.isEmpty()) {
        if (finding.cause == Cause::None)
            finding.sentence = Text::tr("The group is not behind, but it has skipped messages.");
        Partitions skipped = reported;
        skipped.removeIf(
            [&skips](const auto* each) { return std::ranges::count(skips, each->partition, &Jump::partition) == 0; });
        sentences << Text::tr("In %1, the group's offsets were moved forward by %2, most recently at %3.")
                         .arg(Examination::namesOf(skipped), format::count(distanceOf(skips)),
                              momentText(skips.first().timeMs, history.nowMs));
        finding.figures.insert(u"skipped"_s, distanceOf(skips));
    }
    const auto resets = recentJumps(history, reported, Jump::Kind::Reset);
    if (!resets.isEmpty() && !finding.figures.contains(u"resetBy"))
        sentences << Text::tr("Its offsets were reset at %1.").arg(momentText(resets.first().timeMs, history.nowMs));
    finding.evidence = sentences.join(u' ').trimmed();
}

} // namespace models::diagnosis
