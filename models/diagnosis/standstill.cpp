// Partitions that have a member, but whose offset does not move. The difficulty is to tell that from a member that
// commits rarely, or that is busy with another partition.
#include "models/diagnosis/examination.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/text.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kPassedOverMinMs = 30'000;
/// A member that was killed keeps its partitions for a session of 45 seconds, counted from after its last commit.
constexpr qint64 kSilenceMinMs = 52'000;
/// Without any commit to compare with.
constexpr qint64 kUnexplainedSilenceMs = 150'000;
/// Beyond this, neither a timer nor another partition is a likely excuse.
constexpr qint64 kBeyondDoubtMs = 15 * 60'000;

/// How long the reader's moving partitions have recently left a message uncommitted. A late poll does not add to it.
qint64 worstDelayMs(const Partitions& moving, qint64 fromMs) {
    qint64 worstMs = 0;
    for (const auto* each : moving) {
        const auto& points = each->commits.points;
        for (qsizetype i = points.size() - 1; i > 0 && points[i].timeMs >= fromMs; --i)
            if (const qint64 before = points[i - 1].offset; points[i].offset > before) // It may be a marker's.
                worstMs =
                    std::max(worstMs, ageMs(*each, std::min(before + 1, points[i].offset - 1), points[i - 1].timeMs));
    }
    return worstMs;
}

/// Members of one group run the same code, so those that commit show how often the others should.
qint64 peersPatienceMs(const QList<Reader>& readers) {
    qint64 patienceMs = -1;
    for (const auto& each : readers)
        patienceMs = std::max(patienceMs, each.patienceMs());
    return patienceMs;
}

} // namespace

qint64 silenceMs(const History& history, const Reader& reader) {
    qint64 longestMs = 0;
    for (const auto* each : reader.partitions)
        if (!mayBeOffByOne(history, *each))
            longestMs = std::max(longestMs, stillMs(history, *each));
    return reader.commits.isEmpty() ? longestMs : std::min(longestMs, history.nowMs - reader.commits.last().timeMs);
}

bool mayBeOffByOne(const History& history, const PartitionHistory& partition) {
    return partition.hasCommit && partition.lag > 0 &&
           history.nowMs - partition.log.ends.timeOf(partition.position + 2) < kPassedOverMinMs / 2 &&
           std::ranges::none_of(
               history.partitions,
               [&](const PartitionHistory& each) {
                   // At first, a single offset has not been counted yet and passes for a marker.
                   return each.position > 0 && each.clearMs > history.fromMs + kPassedOverMinMs / 2;
               });
}

QStringList skipCommand(const QString& group, const PartitionHistory& partition) {
    return {u"group"_s,
            u"skip"_s,
            group,
            partition.partition.topic,
            u"--partition"_s,
            QString::number(partition.partition.partition),
            u"--offset"_s,
            QString::number(partition.position)};
}

void addStuck(Examination& examination, const Partitions& partitions, const QString& sentence,
              const QString& evidence) {
    const History& history = examination.history;
    for (const auto* each : partitions)
        examination.explain({each}, Cause::Stuck, Text::tr("stalled"), history.nowMs - uncommittedMs(history, *each));
    Partitions shown = examination.reported(partitions);
    if (shown.isEmpty())
        return;
    // A member that blocks on one message stops in its other partitions too, but at later messages.
    std::ranges::stable_sort(shown, std::greater(),
                             [&](const auto* each) { return ageMs(*each, each->position, history.nowMs); });
    const PartitionHistory& first = *shown.first();
    const qint64 lastedMs = uncommittedMs(history, first);
    Finding finding{
        .cause = Cause::Stuck,
        .sentence = QString(sentence).replace(u"%1"_s, Examination::namesOf(shown)),
        .evidence = evidence.arg(spanText(lastedMs)) + u' ' +
                    Text::tr("The oldest uncommitted message is at offset %1 of %2.")
                        .arg(format::count(first.position), client::partitionName(first.partition)),
        .figures = {{u"stillMs"_s, lastedMs}, {u"lag"_s, lagOf(shown)}, {u"share"_s, examination.shareOf(shown)}},
        .next = {NextStep::Kind::Message,
                 Text::tr("Look at the message and at the member's log. Skip the message only if it is the cause."),
                 {u"group"_s, u"describe"_s, history.group}},
        .sinceMs = history.nowMs - lastedMs,
        .offset = first.position,
        .memberId = first.memberId};
    if (partitions.size() > 1) {
        finding.evidence += u' ' + Text::tr("Several partitions stop together if the consumer waits for something "
                                            "else, such as a database, or if it blocks on a message in one of them.");
        finding.next.text =
            Text::tr("Look in the member's log for what it waits for. Skipping helps only if a message is the cause.");
    }
    if (const auto* member = examination.member(first.memberId))
        finding.evidence += u' ' + Text::tr("Its member is %1 on %2.").arg(examination.nameOf(*member), member->host);
    if (!history.seesTransactions)
        finding.evidence += u' ' + Text::tr("An open transaction would look the same, and this login cannot show one.");
    examination.add(finding, shown);
}

void findStuckPartitions(Examination& examination, const QList<Reader>& readers) {
    const History& history = examination.history;
    Partitions passedOver, starved, circling;
    for (const auto& reader : readers) {
        const qint64 recentMs = history.nowMs - std::max(kPassedOverMinMs, 3 * reader.usualWaitMs());
        Partitions moving = reader.partitions;
        moving.removeIf([&](const auto* each) { return each->commits.stillSinceMs() < recentMs; });
        const qint64 delayMs = worstDelayMs(moving, recentMs);
        const qint64 excuseMs = std::min(5 * delayMs, std::max(kUnexplainedSilenceMs, delayMs * 5 / 2));
        for (const auto* each : reader.partitions) {
            const qint64 lastedMs = stillMs(history, *each);
            if (each->resets >= 3 && history.nowMs - each->resetMs < kSilenceMinMs && reader.member != nullptr &&
                each->ownerSinceMs < each->resetMs - kPassedOverMinMs / 2 && each->clearMs < each->resetMs)
                circling.append(each);
            if (history.isShare || lastedMs < kPassedOverMinMs || each->transactionAt >= 0 ||
                mayBeOffByOne(history, *each))
                continue;
            const auto meanwhile = std::ranges::count_if(reader.commits, [&](const Commit& commit) {
                return commit.beforeMs > std::max(history.nowMs - lastedMs + 5000, recentMs);
            });
            if (meanwhile < 2 || lastedMs < Reader{.commits = commitsOf({each})}.usualWaitMs() * 5 / 2)
                continue;
            if (lastedMs >= excuseMs)
                passedOver.append(each);
            else if (lastedMs >= kBeyondDoubtMs)
                starved.append(each);
        }
    }
    if (!passedOver.isEmpty())
        addStuck(examination, passedOver,
                 passedOver.size() == 1 ? Text::tr("The group is stuck on one message in %1.")
                                        : Text::tr("The group is stuck in %1."),
                 Text::tr("The offset has not moved for %1, while the same member keeps up in other partitions."));
    else if (!starved.isEmpty())
        addStuck(examination, starved, Text::tr("The group may be stuck on one message in %1."),
                 Text::tr("The offset has not moved for %1. The same member is still working through other "
                          "partitions, which may also be the reason."));
    // Only here is the member known to be alive and well, which points to the message.
    if (passedOver.size() == 1 && !examination.reported(passedOver).isEmpty())
        examination.findings.last().next.command = skipCommand(history.group, *passedOver.first());

    circling = examination.explain(circling, Cause::Stuck, Text::tr("going in circles"));
    if (circling.isEmpty())
        return;
    const PartitionHistory& first = *circling.first();
    examination.add({.cause = Cause::Stuck,
                     .sentence = Text::tr("The group keeps going back to messages that it has read in %1.")
                                     .arg(Examination::namesOf(circling)),
                     .evidence = Text::tr("Its committed offset has gone back %Ln time(s), most recently by %1.",
                                          nullptr, first.resets)
                                     .arg(format::count(first.resetBy)),
                     .figures = {{u"resets"_s, first.resets}, {u"resetBy"_s, first.resetBy}},
                     .next = {NextStep::Kind::Member,
                              Text::tr("Look in the member's log for the failure that makes it seek back.")},
                     .offset = first.position,
                     .memberId = first.memberId},
                    circling);
}

qint64 stuckAfterMs(const Reader& reader, const QList<Reader>& readers) {
    if (const qint64 ownMs = reader.patienceMs(); ownMs >= 0)
        return std::max(kSilenceMinMs, ownMs);
    const qint64 peersMs = peersPatienceMs(readers);
    return std::max({kSilenceMinMs, peersMs < 0 ? kUnexplainedSilenceMs : peersMs, reader.usualWaitMs() * 5 / 2});
}

void findStuckMembers(Examination& examination, const QList<Reader>& readers) {
    const History& history = examination.history;
    // A group that has never committed may keep its positions elsewhere, as Spark does.
    if (history.isShare || std::ranges::none_of(history.partitions, &PartitionHistory::hasCommit))
        return;
    Partitions stuck;
    QList<const Reader*> silent;
    for (const auto& reader : readers)
        if (reader.member != nullptr && silenceMs(history, reader) >= stuckAfterMs(reader, readers)) {
            const Partitions waiting = examination.waiting(reader.partitions);
            stuck += waiting;
            if (!examination.reported(waiting).isEmpty())
                silent.append(&reader);
        }
    const bool isWholeGroup = silent.size() > 1 && silent.size() == readers.size();
    if (isWholeGroup)
        addStuck(examination, stuck, Text::tr("All members are stuck, in %1."), Text::tr("None has committed for %1."));
    else if (!stuck.isEmpty())
        addStuck(examination, stuck,
                 !silent.isEmpty() && !silent.first()->member->instanceId.isEmpty()
                     ? Text::tr("A member may be stuck in %1.")
                 : stuck.size() == 1 ? Text::tr("The group is stuck on one message in %1.")
                                     : Text::tr("The group is stuck in %1."),
                 Text::tr("The member has committed nothing for %1, but Kafka still counts it as alive."));
    if (silent.isEmpty())
        return;

    const Reader& reader = *silent.first();
    const qint64 lastedMs = silenceMs(history, reader);
    // Static members usually have sessions of several minutes, so that a restart causes no rebalance.
    if (!reader.member->instanceId.isEmpty() && lastedMs < kBeyondDoubtMs)
        examination.add({.cause = Cause::NoMembers,
                         .sentence = Text::tr("Or %1 is no longer running.").arg(reader.name),
                         .evidence = Text::tr("A static member keeps its partitions until its session times out."),
                         .next = {NextStep::Kind::Member, Text::tr("Check whether its process is running.")},
                         .memberId = reader.member->id},
                        examination.reported(stuck));
    if (reader.patienceMs() >= 0 || (!reader.member->instanceId.isEmpty() && peersPatienceMs(readers) >= 0))
        return;
    Finding other{.figures = {{u"stillMs"_s, lastedMs}}, .memberId = reader.member->id};
    if (peersPatienceMs(readers) >= 0) {
        if (lastedMs >= kUnexplainedSilenceMs)
            return;
        other.cause = Cause::SlowMember;
        other.sentence =
            Text::tr("Or %1 is so slow that one batch takes longer than %2.").arg(reader.name, spanText(lastedMs));
        other.evidence = Text::tr("The other members commit regularly, but Samsa has not yet seen this one do so.");
    } else {
        if (lastedMs >= kBeyondDoubtMs)
            return;
        other.cause = Cause::Harmless;
        other.sentence = Text::tr("Or it commits less often than every %1.").arg(spanText(lastedMs));
        other.evidence = Text::tr("Samsa has not yet seen how often this group commits.");
    }
    other.next.text = Text::tr("Keep watching. A commit would settle it.");
    examination.add(other, examination.reported(stuck));
}

} // namespace models::diagnosis
