// Partitions that have a member, but whose offset does not move. The difficulty is to tell that from a member that
// commits rarely, or that is busy with another partition.
#include "models/diagnosis/examination.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/rare_commits.h"
#include "models/diagnosis/recent_changes.h"
#include "models/diagnosis/text.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kPassedOverMinMs = 30'000;
/// Without any commit to compare with.
constexpr qint64 kUnexplainedSilenceMs = 150'000;
/// The same for a group that had nothing to read, and has never been seen to commit. Kafka Connect, which has the
/// slowest default, commits each minute.
constexpr qint64 kFirstCommitDueMs = 70'000;
/// Beyond this, neither a timer nor another partition is a likely excuse.
constexpr qint64 kBeyondDoubtMs = 15 * 60'000;

/// How long the partition has recently left a message uncommitted, and how often it was committed. A late poll does not
/// add to the time.
std::pair<qint64, int> worstDelayMs(const PartitionHistory& partition, qint64 fromMs) {
    qint64 worstMs = 0;
    int commits = 0;
    const auto& points = partition.commits.points;
    for (qsizetype i = points.size() - 1;
         i > 0 && points[i].timeMs >= fromMs && points[i - 1].timeMs >= partition.commits.observedFromMs; --i)
        if (const qint64 before = points[i - 1].offset; points[i].offset > before) { // It may be a marker's.
            worstMs =
                std::max(worstMs, ageMs(partition, std::min(before + 1, points[i].offset - 1), points[i - 1].timeMs));
            ++commits;
        }
    return {worstMs, commits};
}

/// For how long the reader's other work can keep it from a partition. One partition that it keeps serving promptly
/// shows that every partition gets its turn, however far behind it is in another.
qint64 excuseMs(const History& history, const Reader& reader, qint64 fromMs) {
    constexpr int kServedMin = 3;
    qint64 worstMs = 0, promptestMs = std::numeric_limits<qint64>::max();
    for (const auto* each : reader.partitions) {
        const auto [delayMs, commits] = worstDelayMs(*each, fromMs);
        worstMs = std::max(worstMs, delayMs);
        if (commits >= kServedMin) // The first partition of a burst is served promptly, and then has to wait too.
            promptestMs = std::min(promptestMs, std::max(delayMs, uncommittedMs(history, *each)));
    }
    const qint64 delayMs = std::min(worstMs, promptestMs);
    return std::min(5 * delayMs, std::max(kUnexplainedSilenceMs, delayMs * 5 / 2));
}

/// For how long messages had been collecting before the reader's only commits. One commit shows no interval, but its
/// size does, if it left nothing behind.
qint64 collectedMs(const Reader& reader) {
    if (reader.commits.isEmpty() || reader.behindSinceMs < reader.commits.last().timeMs)
        return 0;
    const Commit& last = reader.commits.last();
    const Trail& ends = reader.partitions.first()->log.ends;
    const double written = writeRate(reader.partitions, ends.firstMs(), ends.lastMs());
    const double read = readRate(reader.partitions, last.beforeMs, last.timeMs);
    const double ms = written > 0 ? read / written * static_cast<double>(last.timeMs - last.beforeMs) : 0;
    return static_cast<qint64>(std::min(ms, static_cast<double>(kBeyondDoubtMs)));
}

/// Whether fewer messages wait in the partition than the reader has just committed in each of its others.
bool isQuieter(const Reader& reader, const PartitionHistory& partition) {
    const Commit& last = reader.commits.last();
    return std::ranges::all_of(reader.partitions, [&](const auto* each) {
        const double step = each->commits.at(last.timeMs) - each->commits.at(last.beforeMs);
        return step == 0 || step > static_cast<double>(partition.lag);
    });
}

/// Whether Samsa has watched the reader have nothing to read, before the messages came that are waiting now.
bool wasIdleBefore(const Reader& reader) {
    constexpr qint64 kIdleMs = 60'000;
    return std::ranges::all_of(reader.partitions, [](const auto* each) {
        return each->clearMs - std::max(each->commits.stillSinceMs(), each->ownerSinceMs) >= kIdleMs;
    });
}

/// How long a reader may be silent whose own commits are too few to time. A commit that came soon after its messages
/// does not rule out a slow timer, so every earlier run counts against the short limit.
qint64 unexplainedSilenceMs(const History& history, const Reader& reader) {
    const bool hasCommitted = !history.runs.isEmpty() || !reader.commits.isEmpty();
    return !hasCommitted && wasIdleBefore(reader) ? kFirstCommitDueMs : kUnexplainedSilenceMs;
}

/// Members of one group run the same code, so those that commit show how often the others should.
qint64 peersPatienceMs(const QList<Reader>& readers) {
    qint64 patienceMs = -1;
    for (const auto& each : readers)
        patienceMs = std::max(patienceMs, each.patienceMs());
    return patienceMs;
}

/// For members that are silent before Samsa has seen how often any of them commits.
void addStuckOrCommittingRarely(Examination& examination, const Partitions& partitions) {
    const History& history = examination.history;
    for (const auto* each : partitions)
        examination.explain({each}, Cause::Stuck, Text::tr("no commits"),
                            history.nowMs - uncommittedMs(history, *each));
    addWaiting(examination, partitions, Text::tr("The group is stuck in %1, or commits only rarely."),
               Text::tr("Nothing has been committed there for %1, although messages wait."));
    examination.findings.last().figures.insert(kMayCommitRarely, true);
}

} // namespace

qint64 silenceMs(const History& history, const Reader& reader) {
    qint64 longestMs = 0;
    for (const auto* each : reader.partitions)
        if (!mayBeOffByOne(history, *each) && !reader.isEarly(history, *each))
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
                   return each.position > 0 && each.clearMs > watchedFromMs(history) + kPassedOverMinMs / 2;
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

Finding* addStuck(Examination& examination, const Partitions& partitions, const QString& sentence,
                  const QString& evidence) {
    const History& history = examination.history;
    for (const auto* each : partitions)
        examination.explain({each}, Cause::Stuck, Text::tr("stalled"), history.nowMs - uncommittedMs(history, *each));
    Partitions shown = examination.reported(partitions);
    if (shown.isEmpty())
        return nullptr;
    // A member that blocks on one message stops in its other partitions too, but at later messages.
    std::ranges::stable_sort(shown, std::greater(),
                             [&](const auto* each) { return ageMs(*each, each->position, history.nowMs); });
    const PartitionHistory& first = *shown.first();
    const qint64 lastedMs = uncommittedMs(history, first);
    const bool beganEarlier = examination.verdictOf(&first).sinceMs == 0;
    const QString lasted = beganEarlier ? Text::tr("at least %1").arg(spanText(lastedMs)) : spanText(lastedMs);
    Finding finding{
        .cause = Cause::Stuck,
        .sentence = QString(sentence).replace(u"%1"_s, Examination::namesOf(shown)),
        .evidence = evidence.arg(lasted) + u' ' +
                    Text::tr("The oldest uncommitted message is at offset %1 of %2.")
                        .arg(format::count(first.position), client::partitionName(first.partition)),
        .figures = {{u"stillMs"_s, lastedMs}, {u"lag"_s, lagOf(shown)}, {u"share"_s, examination.shareOf(shown)}},
        .next = {NextStep::Kind::Message,
                 Text::tr("Check the member's log to see what it is waiting for."),
                 {u"group"_s, u"describe"_s, history.group}},
        .sinceMs = history.nowMs - lastedMs,
        .offset = first.position,
        .memberId = first.memberId};
    if (const auto* member = examination.member(first.memberId))
        finding.evidence += u' ' + Text::tr("Its member is %1 on %2.").arg(examination.nameOf(*member), member->host);
    if (!history.seesTransactions)
        finding.evidence += u' ' + Text::tr("An open transaction would look the same, and this login cannot show one.");
    examination.add(finding, shown);
    return &examination.findings.last();
}

void addWaiting(Examination& examination, const Partitions& partitions, const QString& sentence,
                const QString& evidence) {
    if (Finding* finding = addStuck(examination, partitions, sentence, evidence))
        finding->evidence += u' ' + guessAtWaiting();
}

void findStuckPartitions(Examination& examination, const QList<Reader>& readers) {
    const History& history = examination.history;
    Partitions passedOver, starved, circling, quiet;
    for (const auto& reader : readers) {
        const qint64 recentMs = history.nowMs - std::max(kPassedOverMinMs, 3 * reader.usualWaitMs);
        for (const auto* each : reader.partitions) {
            const qint64 lastedMs = stillMs(history, *each);
            if (each->resets >= 3 && history.nowMs - each->resetMs < kSilenceMinMs && reader.member != nullptr &&
                each->ownerSinceMs < each->resetMs - kPassedOverMinMs / 2 && each->clearMs < each->resetMs)
                circling.append(each);
            if (history.isShare || lastedMs < kPassedOverMinMs || each->transactionAt >= 0 ||
                mayBeOffByOne(history, *each) || reader.isEarly(history, *each))
                continue;
            const auto meanwhile = std::ranges::count_if(reader.commits, [&](const Commit& commit) {
                return commit.beforeMs > std::max(history.nowMs - lastedMs + 5000, recentMs);
            });
            if (meanwhile < 2 || lastedMs < readerOf({each}).usualWaitMs * 5 / 2)
                continue;
            if (lastedMs >= excuseMs(history, reader, recentMs))
                passedOver.append(each);
            else if (lastedMs >= kBeyondDoubtMs)
                starved.append(each);
            if (isQuieter(reader, *each))
                quiet.append(each);
        }
    }
    if (!passedOver.isEmpty())
        addWaiting(examination, passedOver, Text::tr("The group is stuck in %1."),
                   Text::tr("The offset has not moved for %1, while the same member keeps up in other partitions."));
    else if (!starved.isEmpty())
        addWaiting(examination, starved, Text::tr("The group may be stuck in %1."),
                   Text::tr("The offset has not moved for %1. The same member is still working through other "
                            "partitions, which could explain it."));
    if (const Partitions shown = examination.reported(passedOver);
        !shown.isEmpty() && std::ranges::all_of(shown, [&](const auto* each) { return quiet.contains(each); }))
        examination.add({.cause = Cause::Harmless,
                         .sentence = Text::tr("The consumer may also be waiting for more messages before it commits."),
                         .evidence = Text::tr("A sink connector commits a partition only when its file is full, so a "
                                              "quiet partition waits while a busy one moves."),
                         .figures = {{u"reason"_s, u"commits-batches"_s}}},
                        shown);

    circling = examination.explain(circling, Cause::Stuck, Text::tr("going in circles"));
    if (circling.isEmpty())
        return;
    const PartitionHistory& first = *circling.first();
    examination.add(
        {.cause = Cause::Stuck,
         .sentence = Text::tr("The group keeps rereading the same messages in %1.").arg(Examination::namesOf(circling)),
         .evidence =
             Text::tr("Its committed offset has gone back %Ln time(s), most recently by %1.", nullptr, first.resets)
                 .arg(format::count(first.resetBy)),
         .figures = {{u"resets"_s, first.resets}, {u"resetBy"_s, first.resetBy}},
         .next = {NextStep::Kind::Member, Text::tr("Check the member's log for the failure that makes it seek back.")},
         .offset = first.position,
         .memberId = first.memberId},
        circling);
}

qint64 stuckAfterMs(const History& history, const Reader& reader, const QList<Reader>& readers) {
    if (const qint64 ownMs = reader.patienceMs(); ownMs >= 0)
        return std::max(kSilenceMinMs, ownMs);
    const qint64 peersMs = peersPatienceMs(readers);
    if (peersMs >= 0)
        return std::max({kSilenceMinMs, peersMs, reader.usualWaitMs * 5 / 2});
    qint64 intervalMs = std::max(reader.usualWaitMs, collectedMs(reader));
    for (const auto& peer : readers)
        intervalMs = std::max({intervalMs, peer.usualWaitMs, collectedMs(peer)});
    return std::max(unexplainedSilenceMs(history, reader), intervalMs * 5 / 2);
}

void findStuckShareGroup(Examination& examination, const QList<Reader>& readers) {
    constexpr qint64 kMarkersMax = 2;
    const History& history = examination.history;
    // The partitions that are assigned to any member have one reader together.
    const auto reader =
        std::ranges::find_if(readers, [](const Reader& each) { return !each.partitions.first()->memberId.isEmpty(); });
    if (reader == readers.end() || history.members.isEmpty())
        return;
    const qint64 lastedMs = silenceMs(history, *reader);
    Partitions stuck = examination.waiting(reader->partitions);
    stuck.removeIf([](const PartitionHistory* each) { return !each->hasCommit || each->lag <= kMarkersMax; });
    if (stuck.isEmpty() || lastedMs < stuckAfterMs(history, *reader, {}))
        return;
    stuck = examination.explain(stuck, Cause::Stuck, Text::tr("stalled"), history.nowMs - lastedMs);
    if (stuck.isEmpty())
        return;
    examination.add(
        {.cause = Cause::Stuck,
         .sentence = Text::tr("The group is stuck in %1.").arg(Examination::namesOf(stuck)),
         .evidence = Text::tr("Samsa has seen no acknowledgement for %1, although messages wait and Kafka still counts "
                              "%Ln member(s) as alive.",
                              nullptr, plural(history.members.size()))
                         .arg(spanText(lastedMs)),
         .figures = {{u"stillMs"_s, lastedMs}, {u"lag"_s, lagOf(stuck)}, {u"share"_s, examination.shareOf(stuck)}},
         .next = {.text = Text::tr("Check the members' logs to see what they are waiting for."),
                  .command = {u"group"_s, u"describe"_s, history.group}},
         .sinceMs = history.nowMs - lastedMs},
        stuck);
}

void findStuckMembers(Examination& examination, const QList<Reader>& readers) {
    const History& history = examination.history;
    // A group that has never committed may keep its positions elsewhere, as Spark does.
    if (std::ranges::none_of(history.partitions, &PartitionHistory::hasCommit))
        return;
    Partitions stuck;
    QList<const Reader*> silent;
    for (const auto& reader : readers)
        if (reader.member != nullptr && silenceMs(history, reader) >= stuckAfterMs(history, reader, readers)) {
            const Partitions waiting = examination.waiting(reader.partitions);
            stuck += waiting;
            if (!examination.reported(waiting).isEmpty())
                silent.append(&reader);
        }
    const bool isWholeGroup = silent.size() > 1 && silent.size() == readers.size();
    const bool isStatic = !silent.isEmpty() && !silent.first()->member->instanceId.isEmpty();
    if (!silent.isEmpty() && peersPatienceMs(readers) < 0 && silenceMs(history, *silent.first()) < kBeyondDoubtMs)
        addStuckOrCommittingRarely(examination, stuck);
    else if (isWholeGroup)
        addWaiting(examination, stuck, Text::tr("All members are stuck in %1."),
                   Text::tr("None has committed for %1."));
    else if (!stuck.isEmpty())
        addWaiting(examination, stuck,
                   isStatic ? Text::tr("A member may be stuck in %1.") : Text::tr("The group is stuck in %1."),
                   Text::tr("The member has committed nothing for %1, but Kafka still counts it as alive."));
    if (silent.isEmpty())
        return;

    const Reader& reader = *silent.first();
    const qint64 lastedMs = silenceMs(history, reader);
    // Static members usually have sessions of several minutes, so that a restart causes no rebalance.
    if (!reader.member->instanceId.isEmpty() && lastedMs < kBeyondDoubtMs)
        examination.add({.cause = Cause::NoMembers,
                         .sentence = Text::tr("%1 may also have stopped running.").arg(reader.name),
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
        other.sentence = Text::tr("%1 may also be so slow that one batch takes longer than %2.")
                             .arg(reader.name, spanText(lastedMs));
        other.evidence = Text::tr("The other members commit regularly, but Samsa has not yet seen this one do so.");
    } else {
        if (lastedMs >= kBeyondDoubtMs)
            return;
        other.cause = Cause::Harmless;
        other.sentence = Text::tr("The group may also commit less often than every %1.").arg(spanText(lastedMs));
        other.evidence = Text::tr("Samsa has not yet seen how often this group commits.");
    }
    other.next.text = Text::tr("Keep watching to see whether it commits.");
    examination.add(other, examination.reported(stuck));
}

} // namespace models::diagnosis
