// The causes that keep a group from reading at all: brokers, transactions, rebalances and missing members.
#include "models/diagnosis/examination.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/text.h"
#include "models/problems/time_bounds.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

/// An election, or a member's restart, takes less.
constexpr qint64 kOutageMinMs = 8000;
constexpr qint64 kUnreadMinMs = 20'000;
constexpr qint64 kHeldMinMs = 30'000;
/// A rebalance may wait for a dead member's session of 45 seconds to end.
constexpr qint64 kLongRebalanceMs = 52'000;
/// Consumers that pick their own partitions show only by their commits, which may be rare.
constexpr qint64 kMemberlessMinMs = 150'000;

Finding unavailableFinding(const QString& sentence, const QString& evidence, int broker, qint64 sinceMs) {
    return {.cause = Cause::Unavailable,
            .sentence = sentence,
            .evidence = evidence,
            .figures = {{u"broker"_s, broker}},
            .next = {NextStep::Kind::Broker,
                     Text::tr("Check the brokers. The group resumes by itself once they are back."),
                     {u"broker"_s, u"health"_s}},
            .sinceMs = sinceMs,
            .broker = broker};
}

void findUnavailableCoordinator(Examination& examination) {
    const History& history = examination.history;
    const auto [broker, downSinceMs] = history.coordinator;
    const qint64 sinceMs = downSinceMs > 0 ? downSinceMs : history.commitsRefusedSinceMs;
    if (sinceMs == 0 || history.nowMs - sinceMs < kOutageMinMs)
        return;
    Partitions affected = examination.all();
    if (downSinceMs == 0) {
        affected.removeIf([&](const auto* each) { return uncommittedMs(history, *each) < kOutageMinMs; });
        if (examination.reported(affected).isEmpty())
            return;
    }
    const QString lasted = spanText(history.nowMs - sinceMs);
    const QString evidence =
        downSinceMs == 0 ? Text::tr("Its partition of __consumer_offsets has had fewer replicas in sync than "
                                    "min.insync.replicas for at least %1.")
        : history.fromMs == 0
            ? Text::tr("It has not answered for at least %1, so Samsa cannot see the group or confirm "
                       "that it exists.")
            : Text::tr("It has not answered for at least %1, so members can neither join nor commit.");
    const QString sentence = downSinceMs > 0 ? Text::tr("The group's coordinator, broker %1, is unavailable.")
                                             : Text::tr("The group's coordinator, broker %1, cannot store commits.");
    examination.add(unavailableFinding(sentence.arg(broker), evidence.arg(lasted), broker, sinceMs),
                    examination.explain(affected, Cause::Unavailable, Text::tr("cannot commit"), sinceMs));
}

/// Whether members failed during a standstill, but the group has been reading since, and has kept its members.
bool hasRecoveredFromFailures(const History& history) {
    if (history.runs.isEmpty() || history.departed.isEmpty() || history.members.isEmpty())
        return false;
    const timeline::Run& run = history.runs.last();
    const Member& last = history.departed.last();
    return run.pauseMs >= kSilenceMinMs && last.joinedMs > run.fromMs - run.pauseMs && last.leftMs <= run.fromMs;
}

/// Whether the group had been calm before this departure, for far longer than between any two of the earlier ones.
bool followsCalm(const QList<const Member*>& earlier, const Member& member) {
    constexpr qint64 kCalmMinMs = 3 * 60'000LL, kAtOnceMs = 3000, kTimesLonger = 4;
    qint64 longestMs = 0;
    for (qsizetype i = 1; i < earlier.size(); ++i)
        longestMs = std::max(longestMs, earlier[i]->leftMs - earlier[i - 1]->leftMs);
    return longestMs > kAtOnceMs &&
           member.leftMs - earlier.last()->leftMs > std::max(kCalmMinMs, kTimesLonger * longestMs);
}

/// The members that replaced others and soon left again, since the last calm. A deployment replaces each member once.
QList<const Member*> shortLivedReplacements(const History& history) {
    constexpr qint64 kLifeMaxMs = 6 * 60'000; // Clients give up after five minutes without a poll.
    constexpr qint64 kLookBackMs = 20 * 60'000;
    if (hasRecoveredFromFailures(history))
        return {};
    const qint64 fromMs = std::max(history.nowMs - kLookBackMs, lastMoveByHandMs(history));
    QList<const Member*> found;
    for (const auto& member : history.departed) {
        if (member.leftMs - member.joinedMs >= kLifeMaxMs || member.leftMs <= fromMs)
            continue;
        const bool isReplacement = std::ranges::any_of(history.departed, [&](const Member& earlier) {
            return earlier.leftMs <= member.joinedMs && member.joinedMs - earlier.leftMs < kLifeMaxMs;
        });
        if (!isReplacement)
            continue;
        if (followsCalm(found, member))
            found.clear();
        found.append(&member);
    }
    return found;
}

/// Returns the usual time between the events, or 0 unless there are `countMin` of them and they still go on.
qint64 recurrenceMs(QList<qint64> timesMs, qsizetype countMin, qint64 nowMs) {
    timesMs.erase(std::unique(timesMs.begin(), timesMs.end(), [](qint64 a, qint64 b) { return b - a < 3000; }),
                  timesMs.end());
    if (timesMs.size() < countMin)
        return 0;
    const qint64 intervalMs = (timesMs.last() - timesMs.first()) / (timesMs.size() - 1);
    return nowMs - timesMs.last() <= std::max<qint64>(45'000, 2 * intervalMs) ? intervalMs : 0;
}

std::optional<Finding> churnOf(const Examination& examination) {
    const History& history = examination.history;
    Finding finding{
        .cause = Cause::Rebalancing,
        .next = {
            NextStep::Kind::Member,
            Text::tr("Check the members' logs for crashes, and for work that takes longer than max.poll.interval.ms."),
            {u"group"_s, u"describe"_s, history.group}}};
    QList<qint64> timesMs;
    QStringList names;
    for (const auto* member : shortLivedReplacements(history)) {
        timesMs.append(member->leftMs);
        const QString name = member->instanceId.isEmpty() ? member->clientId : member->instanceId;
        names.append(Text::tr("%1 on %2", "a member and its host").arg(name, member->host));
    }
    names.removeDuplicates();
    if (const qint64 intervalMs = recurrenceMs(timesMs, 2, history.nowMs); intervalMs > 0) {
        finding.sentence = Text::tr("Members keep joining and leaving.");
        finding.evidence =
            Text::tr("In the last %1, %Ln member(s) left soon after joining, about one every %2: %3.", nullptr,
                     plural(timesMs.size()))
                .arg(spanText(history.nowMs - timesMs.first() + intervalMs), spanText(intervalMs), someNames(names));
        finding.figures = {{u"departures"_s, timesMs.size()},
                           {u"intervalMs"_s, intervalMs},
                           {u"members"_s, QJsonValue::fromVariant(names)}};
        finding.sinceMs = timesMs.first();
        return finding;
    }
    timesMs = history.rebalancesMs;
    timesMs.removeIf([&](qint64 each) { return history.nowMs - each > 5 * 60'000; });
    // Cooperative members need a second round after each join or departure.
    const auto changes = std::ranges::count_if(history.members + history.departed, [&](const Member& each) {
        return history.nowMs - std::max(each.joinedMs, each.leftMs) < 6 * 60'000;
    });
    if (const qint64 intervalMs = recurrenceMs(timesMs, 3 + 2 * changes, history.nowMs); intervalMs > 0) {
        finding.sentence = Text::tr("The group keeps rebalancing.");
        finding.evidence =
            Text::tr("Its members have joined again %Ln time(s), about every %1.", nullptr, plural(timesMs.size()))
                .arg(spanText(intervalMs));
        finding.figures = {{u"rebalances"_s, timesMs.size()}, {u"intervalMs"_s, intervalMs}};
        finding.sinceMs = timesMs.first();
        return finding;
    }
    const qint64 lastedMs = history.nowMs - history.rebalancingSinceMs;
    if (history.rebalancingSinceMs == 0 || lastedMs < kLongRebalanceMs)
        return std::nullopt;
    finding.sentence = Text::tr("The group is stuck in a rebalance.");
    finding.evidence =
        Text::tr("It has been rebalancing for at least %1. A rebalance waits until every member has polled again.")
            .arg(spanText(lastedMs));
    finding.figures = {{u"rebalancingMs"_s, lastedMs}};
    finding.sinceMs = history.rebalancingSinceMs;
    return finding;
}

/// A member may commit just before it leaves, so only a later commit counts. A single one after a long wait is
/// somebody's reset, unless the group has never had members.
bool hasCommittedWithoutMember(const History& history, const Reader& reader) {
    qint64 emptySinceMs = 0;
    for (const auto* each : reader.partitions)
        emptySinceMs = std::max(emptySinceMs, each->ownerSinceMs);
    const auto count =
        std::ranges::count_if(reader.commits, [&](const Commit& each) { return each.timeMs > emptySinceMs + 5000; });
    return count > 1 || (count == 1 && (!history.hasProtocol || reader.commits.last().waitMs < kUnreadMinMs));
}

/// A job is away for longer than it runs. Polls may shift both times by so much that a close result needs a second run.
bool isMostlyAway(const QList<Member>& departed) {
    constexpr qint64 kBeyondDoubtMs = 60'000;
    const auto surplusMs = [&departed](qsizetype index) {
        const Member member = departed.value(index);
        return (member.joinedMs - departed.value(index - 1).leftMs) - (member.leftMs - member.joinedMs);
    };
    const qint64 lastMs = surplusMs(departed.size() - 1);
    return lastMs >= kBeyondDoubtMs || (lastMs >= 0 && lastMs + surplusMs(departed.size() - 2) >= 0);
}

/// Whether the members come one after the other, and the last one left after reading what it had found.
bool runsAsJob(const History& history) {
    if (history.departed.isEmpty() || history.rebalancingSinceMs > 0)
        return false;
    const Member& last = history.departed.last();
    return last.joinedMs > 0 && isMostlyAway(history.departed) &&
           std::ranges::all_of(history.members, [&](const Member& each) { return each.joinedMs > last.leftMs; }) &&
           std::ranges::all_of(history.partitions, [&](const PartitionHistory& each) {
               return each.clearMs >= last.joinedMs ||
                      each.commits.at(history.nowMs) >= each.log.ends.at(last.joinedMs);
           });
}

QString departureText(const Examination& examination) {
    const History& history = examination.history;
    if (history.departed.isEmpty())
        return Text::tr("Samsa has seen no member in the %1 that it has watched.")
            .arg(spanText(history.nowMs - watchedFromMs(history)));
    const Member& last = history.departed.last();
    const bool wasSeen = last.leftMs != history.resumedMs;
    return (wasSeen ? Text::tr("The last member that Samsa saw, %1 on %2, left at %3.")
                    : Text::tr("The last member that Samsa saw, %1 on %2, left before %3."))
        .arg(examination.nameOf(last), last.host,
             momentText(wasSeen ? last.leftMs : problems::roundedUpToMinute(last.leftMs), history.nowMs));
}

} // namespace

void findUnavailable(Examination& examination) {
    const History& history = examination.history;
    findUnavailableCoordinator(examination);
    Partitions down = examination.all();
    down.removeIf([&](const auto* each) {
        return each->log.leader.downSinceMs == 0 || history.nowMs - each->log.leader.downSinceMs < kOutageMinMs;
    });
    if (down.isEmpty())
        return;
    const qint64 sinceMs = down.first()->log.leader.downSinceMs;
    down = examination.explain(down, Cause::Unavailable, Text::tr("unavailable"), sinceMs);
    if (down.isEmpty())
        return;
    QStringList brokers;
    for (const auto* each : std::as_const(down))
        brokers.append(QString::number(each->log.leader.broker));
    brokers.removeDuplicates();
    if (!examination.findings.isEmpty() && brokers == QStringList{QString::number(examination.findings.last().broker)})
        return; // The finding about the coordinator has named this broker.
    const QString sentence = brokers.size() == 1
                                 ? Text::tr("The group cannot read %1, because broker %2 is unavailable.")
                                 : Text::tr("The group cannot read %1, because brokers %2 are unavailable.");
    const QString evidence = brokers.size() == 1 ? Text::tr("The leader has not responded for at least %1.")
                                                 : Text::tr("The leaders have not responded for at least %1.");
    examination.add(unavailableFinding(sentence.arg(Examination::namesOf(down), someNames(brokers)),
                                       evidence.arg(spanText(history.nowMs - sinceMs)), down.first()->log.leader.broker,
                                       sinceMs),
                    down);
}

void findOpenTransactions(Examination& examination) {
    const History& history = examination.history;
    Partitions held = examination.unexplained();
    held.removeIf([&](const auto* each) {
        const bool isRead = !history.members.isEmpty() || !history.hasProtocol;
        return !isRead || each->transactionAt < 0 || uncommittedMs(history, *each) < kHeldMinMs;
    });
    if (held.isEmpty())
        return;
    const qint64 sinceMs = history.nowMs - uncommittedMs(history, *held.first());
    held = examination.explain(held, Cause::OpenTransaction, Text::tr("held by a transaction"), sinceMs);
    if (held.isEmpty())
        return;
    const PartitionHistory& first = *held.first();
    const QString name = client::partitionName(first.partition);
    const auto open = first.log.transaction.offset == first.transactionAt ? first.log.transaction : OpenTransaction();
    Finding finding{
        .cause = Cause::OpenTransaction,
        .sentence = Text::tr("An open transaction is blocking the group in %1.").arg(Examination::namesOf(held)),
        .evidence = Text::tr("It begins at offset %1 of %2, and read_committed consumers cannot get past it.")
                        .arg(format::count(first.transactionAt), name),
        .figures = {{u"startOffset"_s, first.transactionAt}},
        .next = {NextStep::Kind::Transaction,
                 Text::tr("Find the transaction's producer."),
                 {u"transaction"_s, u"list"_s}},
        .sinceMs = sinceMs,
        .transactionalId = open.id};
    if (open.hanging) {
        finding.evidence += u' ' + Text::tr("Its coordinator has no record of it, so it will never end by itself.");
        finding.next.text = Text::tr("Abort the hanging transaction.");
        finding.next.command = {
            u"transaction"_s, u"abort"_s, u"--partition"_s, name, u"--start-offset"_s, QString::number(open.offset)};
    } else if (open.startMs > 0) {
        finding.evidence += u' ' + Text::tr("Its ID is %1. It has been open for %2, and times out after %3.")
                                       .arg(open.id, spanText(history.nowMs - open.startMs), spanText(open.timeoutMs));
        finding.figures.insert(u"ageMs"_s, history.nowMs - open.startMs);
        finding.next.text = Text::tr("Let its producer finish, or abort the transaction.");
        finding.next.command = {u"transaction"_s, u"abort"_s, open.id};
    }
    examination.add(finding, held);
}

void findRebalancing(Examination& examination) {
    const History& history = examination.history;
    const auto churn = history.isShare ? std::nullopt : churnOf(examination);
    if (!churn)
        return;
    if (churn->figures.contains(u"departures") && examination.findings.isEmpty() && runsAsJob(history)) {
        qint64 intervalMs = churn->figures[u"intervalMs"].toInteger();
        // Members that came and went while Samsa did not watch are missing from that mean, but the pauses are exact.
        if (const qint64 pauseMs = usualPauseMs(examination); pauseMs > 0) {
            const timeline::Run& last = history.runs.last();
            intervalMs = std::min(intervalMs, pauseMs + last.toMs - last.fromMs);
            if (history.members.isEmpty() && history.nowMs - last.toMs > 2 * intervalMs)
                return;
        }
        examination.add(
            {Cause::Harmless,
             Text::tr("The group runs from time to time, and catches up when it does."),
             Text::tr("A member joins about every %1, reads what is waiting, and leaves.").arg(spanText(intervalMs)),
             {{u"reason"_s, u"periodic"_s}, {u"intervalMs"_s, intervalMs}},
             {.text = Text::tr("If it is meant to keep running, check its log to see why it exits.")}},
            examination.explain(examination.unexplained(), Cause::Harmless, Text::tr("read periodically")));
        return;
    }
    // While members keep joining again, no partition has had its owner for long, so the standstill is timed by itself.
    const Partitions open = examination.unexplained();
    const bool isOneRebalance = churn->figures.contains(u"rebalancingMs");
    const Reader group = measureReader(history, nullptr, open);
    const qint64 stuckMs = std::max(kSilenceMinMs, group.usualWaitMs * 5 / 2);
    Partitions still;
    bool mayBecomeStuck = false;
    for (const auto* each : open) {
        const qint64 lastedMs = uncommittedMs(history, *each);
        const bool isLeftOver = each->memberId.isEmpty() && each->ownerSinceMs <= watchedFromMs(history);
        // Members that leave at once are seen without partitions, and commit nothing.
        if (history.members.isEmpty() && group.commits.isEmpty() && lastedMs > 0)
            mayBecomeStuck = true;
        if (isOneRebalance || isLeftOver || mayBeOffByOne(history, *each) || group.isEarly(history, *each))
            continue;
        if (lastedMs >= stuckMs)
            still.append(each);
        else if (history.nowMs - lastedMs < churn->sinceMs)
            mayBecomeStuck = true;
    }
    addWaiting(examination, still, Text::tr("The group is stuck in %1."),
               Text::tr("The committed offset has not moved for %1, while the group kept rebalancing."));
    // A crash loop begins like this, and one trouble should not raise two different alarms.
    if (mayBecomeStuck && examination.findings.isEmpty())
        return;
    const Partitions affected =
        examination.explain(examination.unexplained(), Cause::Rebalancing, Text::tr("rebalancing"), churn->sinceMs);
    if (!affected.isEmpty() || examination.findings.isEmpty())
        examination.add(*churn, affected);
}

qint64 abandonedAfterMs(const History& history, const Reader& reader) {
    const bool hasCommitted = hasCommittedWithoutMember(history, reader);
    if (hasCommitted && reader.patienceMs() >= 0)
        return std::max(kLongRebalanceMs, reader.patienceMs());
    return hasCommitted || !history.hasProtocol ? std::max(kMemberlessMinMs, 2 * reader.usualWaitMs) : kUnreadMinMs;
}

qint64 returnAwaitedMs(const Examination& examination) {
    const History& history = examination.history;
    // A loop may have continued while Samsa was not watching.
    if (history.resumedMs > history.fromMs && history.nowMs - history.resumedMs < kBackOffMaxMs &&
        hadCrashLoop(examination))
        return kBackOffMaxMs;
    const bool hasSeenMember = !history.departed.isEmpty() && history.departed.last().leftMs >= watchedFromMs(history);
    return hasSeenMember ? kRestartMaxMs : kOutageMinMs;
}

void findMissingMembers(Examination& examination) {
    const History& history = examination.history;
    const bool isEmpty = history.members.isEmpty();
    if (history.rebalancingSinceMs > 0 || (history.isShare && !isEmpty))
        return;
    Partitions unowned = examination.unexplained();
    unowned.removeIf([&](const auto* each) { return examination.member(each->memberId) != nullptr || each->lag < 0; });
    const auto unreadMs = [&](const auto* each) {
        return std::max(uncommittedMs(history, *each), history.nowMs - std::max(each->clearMs, each->ownerSinceMs));
    };
    if (std::ranges::none_of(unowned, [&](const auto* each) { return unreadMs(each) >= kUnreadMinMs; }))
        return;
    const Reader reader = readerOf(unowned);
    const bool commitsWithoutMember = hasCommittedWithoutMember(history, reader);
    const qint64 patienceMs = abandonedAfterMs(history, reader);
    const qint64 awayMinMs = returnAwaitedMs(examination);
    const auto isAbandoned = [&](const auto* each) {
        return unreadMs(each) >= patienceMs && history.nowMs - each->ownerSinceMs >= awayMinMs;
    };
    if (std::ranges::none_of(unowned, isAbandoned))
        return;
    // A job that still commits other partitions is running.
    if (commitsWithoutMember && history.nowMs - reader.commits.last().timeMs < patienceMs)
        return;
    const qint64 sinceMs = std::ranges::min(unowned, {}, &PartitionHistory::ownerSinceMs)->ownerSinceMs;
    unowned = examination.explain(examination.waiting(unowned), Cause::NoMembers, Text::tr("not being read"), sinceMs);
    if (unowned.isEmpty())
        return;
    const qint64 lag = lagOf(unowned);
    Finding finding{.cause = Cause::NoMembers,
                    .sentence = Text::tr("No consumer of this group is running."),
                    .evidence = departureText(examination) + u' ' +
                                Text::tr("A consumer that crashes as soon as it joins would look the same."),
                    .figures = {{u"lag"_s, lag}},
                    .next = {.text = Text::tr("Start its consumers, or check their logs if they should be running."),
                             .command = {u"group"_s, u"describe"_s, history.group}},
                    .sinceMs = sinceMs};
    if (!isEmpty) {
        finding.sentence = Text::tr("No member reads %1.").arg(Examination::namesOf(unowned));
        finding.evidence = Text::tr("The group has %Ln member(s), but none has that assignment.", nullptr,
                                    plural(history.members.size()));
        finding.next.text = Text::tr(
            "Check what the members subscribe to. If they no longer need the topic, these offsets are just leftovers.");
    } else if (commitsWithoutMember || !history.hasProtocol) {
        finding.sentence = Text::tr("No consumer is committing offsets for this group.");
        finding.evidence = Text::tr("It has no members, and no offset has moved for %1. Consumers that pick their own "
                                    "partitions and commit less often than that would look the same.")
                               .arg(spanText(uncommittedMs(history, *unowned.first())));
    } else if (!history.departed.isEmpty()) {
        finding.figures.insert(u"leftAgoMs"_s, history.nowMs - history.departed.last().leftMs);
    }
    if (const qint64 pauseMs = usualPauseMs(examination); pauseMs > 0 && isEmpty) {
        finding.sentence = Text::tr("The group's next run is overdue.");
        finding.evidence += u' ' + Text::tr("It usually pauses for about %1.").arg(roundSpanText(pauseMs));
        finding.next.text = Text::tr("Check the job's schedule and its log.");
    } else if (isEmpty && !history.departed.isEmpty()) {
        finding.next.text = Text::tr("Start its consumers, or check their logs if they should be running.");
    }
    examination.add(finding, unowned);
}

} // namespace models::diagnosis
