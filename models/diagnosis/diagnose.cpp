#include "models/diagnosis/diagnose.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/examination.h"
#include "models/diagnosis/left_over.h"
#include "models/diagnosis/pacing.h"
#include "models/diagnosis/recent_changes.h"
#include "models/diagnosis/text.h"

#include <QMap>

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

/// What can be said about readers that no rule has found fault with. Only the first kind that occurs is reported.
enum class Remainder {
    Unseen,
    Uncommitted,
    Silent,
    Rising,
    Steady,
    OneLeft,
    Unclear,
    Reset,
    CatchingUp,
    InWaves,
    Delayed,
    FillsBatch,
    CommitsRarely
};

std::optional<Remainder> remainderOf(const History& history, const Reader& reader, const PartitionHistory& partition) {
    constexpr qint64 kResetExplainsMs = 60'000;
    constexpr qint64 kTurnMs = 60'000;
    if (!isWaiting(history, partition))
        return partition.lag > 0 && !partition.hasCommit && partition.log.ends.last() > partition.position + 2
                   ? std::optional(Remainder::Uncommitted)
                   : std::nullopt;
    if (history.members.isEmpty() && reader.commits.isEmpty() && partition.hasCommit && partition.resetMs == 0)
        return Remainder::Silent;
    if (reader.trend == Trend::KeepingUp)
        return std::nullopt;
    if (fillsBatch(reader, partition, history.nowMs))
        return Remainder::FillsBatch;
    if (reader.trend == Trend::CommitsRarely)
        return Remainder::CommitsRarely;
    if (reader.trend == Trend::InWaves)
        return Remainder::InWaves;
    if (reader.trend == Trend::Rising)
        return Remainder::Rising;
    const bool awaitsDelay = reader.trend == Trend::Unclear && reader.member != nullptr && reader.delayMs > 0 &&
                             stillMs(history, partition) >= kTurnMs / 4 &&
                             history.nowMs < reader.dueMs.value(&partition);
    if (reader.trend == Trend::Delayed || awaitsDelay)
        return Remainder::Delayed;
    if (partition.lag == 1 && reader.member != nullptr && mayBeOffByOne(history, partition))
        return Remainder::OneLeft;
    const bool isStill = stillMs(history, partition) >= std::max(kTurnMs, 2 * reader.usualWaitMs);
    // An offset that keeps going back is a consumer's retry, and no reset.
    if (partition.resetMs >= reader.behindSinceMs - kResetExplainsMs && partition.resetMs > partition.clearMs &&
        partition.resets < 3 && !isStill &&
        (reader.trend == Trend::Falling || history.nowMs - reader.behindSinceMs < kResetExplainsMs))
        return Remainder::Reset;
    if (reader.trend == Trend::Falling)
        return Remainder::CatchingUp;
    if (!partition.hasCommit)
        return Remainder::Uncommitted;
    if (reader.trend == Trend::Steady)
        return Remainder::Steady;
    return stillMs(history, partition) >= 10'000 ? Remainder::Silent : Remainder::Unclear;
}

QString verdictText(Remainder remainder) {
    switch (remainder) {
    case Remainder::Unseen:
        return Text::tr("unknown");
    case Remainder::Uncommitted:
        return Text::tr("nothing committed");
    case Remainder::Steady:
        return Text::tr("staying behind");
    case Remainder::OneLeft:
        return Text::tr("one message left");
    case Remainder::Reset:
        return Text::tr("offset reset");
    case Remainder::CatchingUp:
        return Text::tr("catching up");
    case Remainder::Rising:
    case Remainder::InWaves:
        return Text::tr("rising in a wave");
    case Remainder::Delayed:
        return Text::tr("delayed");
    case Remainder::FillsBatch:
    case Remainder::CommitsRarely:
        return Text::tr("commits rarely");
    case Remainder::Silent:
    case Remainder::Unclear:
        break;
    }
    return Text::tr("not known yet");
}

Finding remainderFinding(const Examination& examination, Remainder remainder, const Partitions& partitions,
                         const QList<Reader>& readers) {
    const History& history = examination.history;
    const PartitionHistory& first = *partitions.first();
    const auto owner =
        std::ranges::find_if(readers, [&](const Reader& each) { return each.partitions.contains(&first); });
    const Reader reader = owner == readers.end() ? Reader() : *owner;
    const QString names = Examination::namesOf(partitions);
    const NextStep wait = history.nowMs - std::max(watchedFromMs(history), first.ownerSinceMs) < 170'000
                              ? NextStep{.text = Text::tr("Keep watching."),
                                         .command = {u"group"_s, u"diagnose"_s, history.group, u"--watch"_s, u"3m"_s}}
                              : NextStep{.text = Text::tr("The cause is still unclear. Check the members' logs.")};
    const NextStep relax{.text = Text::tr("This is not urgent.")};
    const QString watching = Text::tr("Samsa is still watching this group.");
    switch (remainder) {
    case Remainder::Unseen:
        return {Cause::Unknown, Text::tr("The lag of %1 is not known.").arg(names), history.problem};
    case Remainder::Uncommitted:
        return {Cause::Unknown,
                Text::tr("Nothing is committed in %1.").arg(names),
                Text::tr("Samsa sees progress only through commits. The consumers may have started at the end, or may "
                         "store their offsets elsewhere."),
                {{u"reason"_s, u"uncommitted"_s}}};
    case Remainder::Silent: {
        QString evidence = Text::tr("Nothing has been committed in %1 for %2.")
                               .arg(client::partitionName(first.partition), spanText(stillMs(history, first)));
        if (reader.member == nullptr && !history.isShare)
            evidence += u' ' + Text::tr("It is not assigned to any member, but a consumer may be restarting, or may "
                                        "commit without joining.");
        else if (!history.isShare)
            evidence +=
                u' ' + Text::tr("Its member may be stuck, may be busy with other partitions, or may commit rarely.");
        // A member that commits other partitions is not silent, so no time can be promised for it.
        const qint64 quietMs = reader.member != nullptr ? silenceMs(history, reader) : stillMs(history, first);
        const qint64 neededMs = reader.member != nullptr
                                    ? stuckAfterMs(history, reader, readers)
                                    : std::max(abandonedAfterMs(history, reader), returnAwaitedMs(examination));
        if (const qint64 leftMs = neededMs - quietMs; leftMs > 0 && !history.isShare &&
                                                      !reader.isEarly(history, first) &&
                                                      (reader.member == nullptr || quietMs >= 10'000))
            evidence +=
                u' ' + Text::tr("If that does not change, Samsa can tell in about %1.").arg(roundSpanText(leftMs));
        const bool hasJustLeft = history.members.isEmpty() && !history.departed.isEmpty() &&
                                 history.nowMs - history.departed.last().leftMs <= kRestartMaxMs;
        return {Cause::Unknown,
                hasJustLeft ? Text::tr("The last member has just left, and may be restarting.") : watching,
                evidence,
                {{u"stillMs"_s, stillMs(history, first)}},
                wait};
    }
    case Remainder::Rising:
        return {Cause::Unknown,
                Text::tr("At the moment, messages arrive faster than the group reads them."),
                Text::tr("%1 reads %2, while producers write %3. It kept up before, so this may be a passing wave.")
                    .arg(reader.name, format::rate(reader.read), format::rate(reader.written)),
                {{u"readPerSecond"_s, reader.read}, {u"writtenPerSecond"_s, reader.written}},
                {},
                reader.fellBehindMs};
    case Remainder::InWaves:
        return {Cause::Harmless,
                Text::tr("The lag comes in waves, and the group catches up between them."),
                Text::tr("%1 has caught up after waves of about this size before.").arg(reader.name),
                {{u"reason"_s, u"waves"_s}},
                relax};
    case Remainder::Delayed:
        return {
            Cause::Harmless,
            Text::tr("The group reads each message about %1 after it was written.").arg(roundSpanText(reader.delayMs)),
            Text::tr("That delay does not grow. The consumers of a retry topic wait like this on purpose."),
            {{u"reason"_s, u"delay"_s}, {u"delayMs"_s, reader.delayMs}},
            relax};
    case Remainder::FillsBatch:
        return {
            Cause::Harmless,
            Text::tr("The group only appears to be behind, because it commits in large batches."),
            Text::tr("It commits a partition after every %1 messages, as a sink connector does when a file is full.")
                .arg(format::count(reader.batch)),
            {{u"reason"_s, u"commits-batches"_s}, {u"batch"_s, reader.batch}},
            relax};
    case Remainder::Steady:
        return {
            Cause::Unknown,
            Text::tr("The lag of %1 is neither growing nor shrinking.").arg(names),
            Text::tr("%1 reads %2, as fast as messages arrive. It may be at its limit, or delay messages on purpose.")
                .arg(reader.name, format::rate(reader.read)),
            {{u"readPerSecond"_s, reader.read}},
            wait};
    case Remainder::OneLeft:
        return {Cause::Unknown,
                Text::tr("Exactly one message stays uncommitted in %1.").arg(names),
                Text::tr("The consumers probably commit the offset of their last message instead of the next one, "
                         "which is harmless. They may also be stuck on that message."),
                {},
                {.text = Text::tr("Check which offset the consumers commit.")}};
    case Remainder::Unclear:
        break;
    case Remainder::Reset:
        return {Cause::Harmless,
                history.members.isEmpty()
                    ? Text::tr("The group's offsets were reset.")
                    : Text::tr("The group's offsets were reset, so it is reading messages again."),
                Text::tr("At %1, the offset of %2 went back by %3.")
                    .arg(momentText(first.resetMs, history.nowMs), client::partitionName(first.partition),
                         format::count(first.resetBy)),
                {{u"reason"_s, u"reset"_s}, {u"resetBy"_s, first.resetBy}},
                relax,
                first.resetMs};
    case Remainder::CatchingUp: {
        Partitions untouched = partitions;
        untouched.removeIf([&](const auto* each) { return stillMs(history, *each) < 30'000; });
        const QString pending =
            untouched.isEmpty()
                ? QString()
                : u' ' + Text::tr("It has not reached %1 yet, so Samsa cannot tell whether it will get stuck there.")
                             .arg(Examination::namesOf(untouched));
        return {Cause::Harmless,
                Text::tr("The group is catching up."),
                Text::tr("%1 holds %2 of the lag. It reads %3, while producers write %4.")
                        .arg(reader.name, format::percent(examination.shareOf(examination.reported(reader.partitions))),
                             format::rate(reader.read), format::rate(reader.written)) +
                    pending,
                {{u"reason"_s, u"catching-up"_s},
                 {u"readPerSecond"_s, reader.read},
                 {u"writtenPerSecond"_s, reader.written}},
                relax};
    }
    case Remainder::CommitsRarely:
        return {Cause::Harmless,
                Text::tr("The group only appears to be behind, because it commits rarely."),
                Text::tr("Its commits are about %1 apart, and at the last one it had read everything.")
                    .arg(roundSpanText(reader.usualWaitMs)),
                {{u"reason"_s, u"commits-rarely"_s}, {u"intervalMs"_s, reader.usualWaitMs}},
                relax};
    }
    return {Cause::Unknown,
            watching,
            Text::tr("After %1, it is not yet clear whether the lag of %2 is growing or shrinking. That takes at least "
                     "30 s and three commits.")
                .arg(spanText(history.nowMs - reader.behindSinceMs), names),
            {},
            wait};
}

/// Gives the remaining partitions their verdicts, and the group a finding if it has none.
void conclude(Examination& examination, const QList<Reader>& readers) {
    const History& history = examination.history;
    const Partitions open = examination.unexplained();
    const QSet<const PartitionHistory*> isOpen(open.begin(), open.end());
    QMap<Remainder, Partitions> remainders;
    for (const auto* each : open)
        if (each->lag < 0 && !history.problem.isEmpty())
            remainders[Remainder::Unseen].append(each);
    for (const auto& reader : readers)
        for (const auto* each : reader.partitions)
            if (const auto remainder = remainderOf(history, reader, *each); remainder && isOpen.contains(each))
                remainders[*remainder].append(each);
    for (const auto& [remainder, partitions] : remainders.asKeyValueRange()) {
        const Partitions shown = examination.explain(
            partitions, remainder < Remainder::Reset ? Cause::Unknown : Cause::Harmless, verdictText(remainder));
        if (!shown.isEmpty() && examination.findings.isEmpty())
            examination.add(remainderFinding(examination, remainder, shown, readers), shown);
    }
    if (!examination.findings.isEmpty() && examination.findings.first().cause != Cause::Harmless)
        return;
    // Good news needs the whole picture.
    if (!history.problem.isEmpty() || history.fromMs == 0)
        examination.findings = {
            {Cause::Unknown, Text::tr("Samsa cannot tell whether this group is keeping up."),
             history.problem.isEmpty() ? Text::tr("It has not seen the group yet.") : history.problem}};
    if (!examination.findings.isEmpty())
        return;
    const Partitions reported = examination.reported(examination.all());
    if (!history.idleNote.isEmpty())
        examination.findings = {{Cause::None, Text::tr("The group reads no topic."), history.idleNote}};
    else if (lagOf(reported) == 0)
        examination.findings = {{Cause::None, Text::tr("The group has read everything.")}};
    else
        examination.findings = {{Cause::None, Text::tr("The group is keeping up."),
                                 Text::tr("The unread messages have only just arrived.")}};
}

/// Where Samsa knows little of the group's past, the age of its oldest unread message says the most.
void nameOldestUnread(Examination& examination) {
    constexpr qint64 kOlderThanWatchMs = 60'000, kTwoCommitsMs = 10'000;
    const History& history = examination.history;
    Finding& finding = examination.findings.first();
    const bool isUnknown = finding.cause == Cause::Unknown;
    const qint64 watchedMs = history.nowMs - watchedFromMs(history);
    // A consumer that keeps up with old events passes them at its next commit.
    if (isUnknown ? !history.members.isEmpty() && watchedMs < kTwoCommitsMs
                  : !isAlarming(finding.cause) || finding.sinceMs > 0)
        return;
    qint64 oldestMs = 0;
    for (const auto* each : examination.waiting(examination.reported(examination.all())))
        if (each->hasCommit && each->unreadSinceMs > 0 && (isUnknown || finding.partitions.contains(each->partition)))
            oldestMs = std::max(oldestMs, history.nowMs - each->unreadSinceMs);
    if (oldestMs < watchedMs + kOlderThanWatchMs)
        return;
    QString lead = Text::tr("The oldest unread message is %1 old.").arg(roundSpanText(oldestMs));
    finding.figures.insert(u"oldestUnreadMs"_s, oldestMs);
    if (isUnknown)
        std::swap(lead, finding.sentence);
    finding.evidence = (lead + u' ' + finding.evidence).trimmed();
}

QList<MemberLag> lagByMember(const Examination& examination) {
    if (examination.history.isShare)
        return {};
    QMap<QString, Partitions> byMember;
    for (const auto* each : examination.reported(examination.all()))
        byMember[examination.member(each->memberId) != nullptr ? each->memberId : QString()].append(each);
    QList<MemberLag> members;
    for (const auto& [id, partitions] : byMember.asKeyValueRange()) {
        // A lag that could not be read must not appear as 0.
        if (!examination.history.problem.isEmpty() &&
            std::ranges::all_of(partitions, [](const auto* each) { return each->lag < 0; }))
            continue;
        const Member* member = examination.member(id);
        MemberLag row{id, member != nullptr ? examination.nameOf(*member) : Text::tr("no member"),
                      member != nullptr ? member->host : QString(), lagOf(partitions), examination.shareOf(partitions)};
        for (const auto* each : std::as_const(partitions)) {
            row.partitions.append(each->partition);
            row.cause = std::max(row.cause, examination.verdictOf(each).cause);
        }
        std::sort(row.partitions.begin(), row.partitions.end());
        members.append(row);
    }
    std::ranges::stable_sort(members, std::greater(), &MemberLag::lag);
    return members;
}

Figure lagFigureOf(const History& history, const Partitions& partitions) {
    if (partitions.size() == history.partitions.size())
        return history.lag;
    const bool isKnown = std::ranges::any_of(partitions, [](const auto* each) { return each->lag >= 0; });
    return isKnown ? Figure{lagOf(partitions), history.lag.certainty}
                   : Figure{-1, Certainty::unknown(history.lag.certainty.reason)};
}

/// A partition's ends may be known for less time than its commits, as when its timestamps do not date its messages.
double knownWriteRate(const Partitions& partitions, qint64 fromMs, qint64 toMs) {
    double rate = 0;
    for (const auto* each : partitions)
        rate += writeRate({each}, std::max(fromMs, each->log.ends.firstMs()), toMs);
    return rate;
}

/// Each member's rate is taken between two of its commits. One that is silent for longer than it should be reads
/// nothing.
void measureGroup(const Examination& examination, const QList<Reader>& readers, Diagnosis& diagnosis) {
    const History& history = examination.history;
    const Partitions all = examination.reported(examination.all());
    constexpr qint64 kRecentMs = 30'000, kOfSlowTopicsMs = 5 * 60'000;
    constexpr double kSlowPerSecond = 0.5;
    const bool isSlow = writeRate(all, history.nowMs - kOfSlowTopicsMs, history.nowMs) < kSlowPerSecond &&
                        writeRate(all, history.nowMs - kRecentMs, history.nowMs) < kSlowPerSecond;
    const qint64 fromMs = std::max(watchedFromMs(history), history.nowMs - (isSlow ? kOfSlowTopicsMs : kRecentMs));
    if (history.nowMs - fromMs < 3000 || history.lag.certainty.kind >= Certainty::Kind::Stale)
        return;
    diagnosis.writtenPerSecond = knownWriteRate(all, fromMs, history.nowMs);
    double read = 0;
    for (const auto& reader : readers) {
        const Partitions own = examination.reported(reader.partitions);
        const auto recent = std::ranges::lower_bound(reader.commits, fromMs, {}, &Commit::timeMs);
        if (reader.trend == Trend::KeepingUp && recent != reader.commits.end() &&
            reader.commits.last().timeMs - recent->timeMs >= (history.nowMs - fromMs) / 2)
            read += readRate(own, recent->timeMs, reader.commits.last().timeMs);
        else if ((reader.trend == Trend::CommitsRarely && reader.toMs == 0) ||
                 (reader.trend == Trend::Unclear && diagnosis.progress().cause == Cause::Unknown))
            return;
        else if (reader.trend == Trend::KeepingUp || reader.trend == Trend::Unclear)
            read += readRate(own, fromMs, history.nowMs);
        else
            read += own.size() == reader.partitions.size() ? reader.read : readRate(own, reader.fromMs, reader.toMs);
    }
    diagnosis.readPerSecond = read;
}

/// The rules for a group whose members stay. They measure the readers again where that is needed.
void examineReaders(Examination& examination, QList<Reader>& readers) {
    // A partition that stands still says nothing about how fast its member is.
    const auto measureAgainAfter = [&](const auto& rule) {
        const qsizetype before = examination.unexplained().size();
        rule();
        if (examination.unexplained().size() != before)
            readers = examination.readers();
    };
    measureAgainAfter([&] { findMissingMembers(examination); });
    measureAgainAfter([&] { findStuckPartitions(examination, readers); });
    findThrottling(examination, readers, QuotaFit::Close);
    QList<Reader> unthrottled = readers;
    unthrottled.removeIf([&](const Reader& reader) {
        return std::ranges::any_of(
            reader.partitions, [&](const auto* each) { return examination.verdictOf(each).cause == Cause::Throttled; });
    });
    if (examination.history.isShare)
        findStuckShareGroup(examination, unthrottled);
    else
        findStuckMembers(examination, unthrottled);
    findBottlenecks(examination, unthrottled);
    findThrottling(examination, readers, QuotaFit::Loose);
}

} // namespace

Diagnosis diagnose(const History& history, const QString& topic) {
    Examination examination(history, topic);
    findUnavailable(examination);
    findOpenTransactions(examination);
    QList<Reader> readers = examination.readers();
    const qsizetype unexplained = examination.unexplained().size();
    if (findCrashLoop(examination) || !findRhythm(examination))
        findRebalancing(examination);
    if (examination.unexplained().size() == unexplained)
        examineReaders(examination, readers);
    std::ranges::stable_partition(examination.findings,
                                  [&](const Finding& each) { return !isLeftOver(history, each); });
    conclude(examination, readers);
    nameOldestUnread(examination);
    nameRecentJumps(examination);
    findExpired(examination);

    const Partitions reported = examination.reported(examination.all());
    Diagnosis diagnosis{.group = history.group,
                        .topic = topic,
                        .findings = examination.findings,
                        .lag = lagFigureOf(history, reported),
                        .catchUp = forecastCatchUp(examination, readers),
                        .expiry = forecastExpiry(examination, readers),
                        .members = lagByMember(examination),
                        .takenMs = history.nowMs,
                        .watchedMs = history.fromMs > 0 ? history.nowMs - watchedFromMs(history) : 0};
    measureGroup(examination, readers, diagnosis);
    const QString keepingUp = Text::tr("keeping up");
    for (const auto* each : reported) {
        PartitionVerdict& verdict = diagnosis.partitions.emplaceBack(examination.verdictOf(each));
        if (verdict.cause == Cause::None)
            verdict.text = each->lag < 0 ? Text::tr("deleted") : keepingUp;
    }
    std::ranges::sort(diagnosis.partitions, std::less(), &PartitionVerdict::partition);
    nameRecentChanges(diagnosis, history);
    return diagnosis;
}

} // namespace models::diagnosis
