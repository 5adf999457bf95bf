// Members come and go, and an offset stays where it is. The standstill is timed by itself, because each new member
// would otherwise start the count again, and the group would look stopped between two attempts.
#include "models/diagnosis/examination.h"

#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/text.h"

#include <ranges>

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

/// Members and offsets are not read at the same moment.
constexpr qint64 kDepartureSlackMs = 10'000;
/// A member that crashed may stay for two sessions. One that stays longer has hung until max.poll.interval.ms.
constexpr qint64 kCrashLifeMaxMs = 2 * 60'000;

/// The members that left while one partition stood still.
struct Failures {
    int departures = 0;
    int attempts = 0; ///< Those among them that had also joined in that time.
    qint64 firstAttemptEndMs = 0;
    qint64 longestLifeMs = 0; ///< Of the attempts.
    const Member* last = nullptr;
};

Failures failuresAt(const History& history, const PartitionHistory& partition) {
    const qint64 sinceMs = history.nowMs - uncommittedMs(history, partition);
    const qint64 resumedMs = watchedFromMs(history);
    Failures failures;
    const qint64 countedFromMs = std::max(sinceMs - kDepartureSlackMs, lastMoveByHandMs(history));
    const auto first = std::ranges::lower_bound(history.departed, countedFromMs, {}, &Member::leftMs);
    for (const Member& each : std::ranges::subrange(first, history.departed.end())) {
        // After a longer absence, a member counts as newly started, unless Samsa did not watch in between.
        if (const Member* before = failures.last;
            before != nullptr && each.joinedMs - before->leftMs > kBackOffMaxMs &&
            (before->leftMs > resumedMs || each.joinedMs < resumedMs || each.joinedMs - resumedMs > kBackOffMaxMs))
            failures = {};
        ++failures.departures;
        failures.last = &each;
        if (each.joinedMs < sinceMs || each.joinedMs == 0)
            continue;
        if (++failures.attempts == 1)
            failures.firstAttemptEndMs = each.leftMs;
        failures.longestLifeMs = std::max(failures.longestLifeMs, each.leftMs - each.joinedMs);
    }
    return failures;
}

/// Whether the last member that left may still come back, or has done so.
bool mayReturn(const History& history, const Member& last) {
    const qint64 dueMs = last.leftMs + kBackOffMaxMs;
    if (last.leftMs <= watchedFromMs(history))
        return false;
    return history.nowMs <= dueMs || std::ranges::any_of(history.members, [&](const Member& each) {
               return each.joinedMs >= last.leftMs && each.joinedMs <= dueMs;
           });
}

/// `stuckAfterMs` is how long this group may be silent anyway.
bool isCrashLoop(const Examination& examination, const PartitionHistory& partition, const Failures& failures,
                 qint64 stuckAfterMs) {
    const History& history = examination.history;
    if (failures.last == nullptr || !mayReturn(history, *failures.last))
        return false;
    // Those that left were other members, if this partition has kept its own.
    const qint64 failedMs = failures.attempts > 0 ? failures.firstAttemptEndMs : failures.last->leftMs;
    if (const Member* owner = examination.member(partition.memberId);
        owner != nullptr && partition.ownerSinceMs < failedMs - kDepartureSlackMs)
        return false;
    const qint64 lastedMs = uncommittedMs(history, partition);
    const bool wasStuckBeforeLeaving = lastedMs - (history.nowMs - failures.last->leftMs) >= stuckAfterMs;
    const bool hasFailedAgain = failures.attempts > 0 && failures.departures > 1;
    return failures.attempts > 1 || (hasFailedAgain && lastedMs >= stuckAfterMs) ||
           (wasStuckBeforeLeaving && (failures.attempts == 0 || hasFailedAgain));
}

/// A crash stops all of a member's partitions. One is to blame only if the consumers made progress in the others.
bool isOnlySuspect(const History& history, const PartitionHistory& suspect, const Failures& failures) {
    return std::ranges::all_of(history.partitions, [&](const PartitionHistory& each) {
        const qint64 movedMs = std::max(each.commits.stillSinceMs(), each.clearMs);
        const bool wasByConsumer = !history.members.isEmpty() || movedMs <= failures.last->leftMs + kDepartureSlackMs;
        return each.partition == suspect.partition || !isWaiting(history, each) ||
               (movedMs > failures.firstAttemptEndMs && wasByConsumer);
    });
}

/// A consumer that fails at once is a member for milliseconds, so polls see few of its attempts. Returns when an empty
/// group last had a member or a rebalance for only a moment, with no commit anywhere near it, or 0.
qint64 lastGlimpseMs(const History& history) {
    constexpr qint64 kGlimpseMaxMs = 5000;
    if (!history.members.isEmpty())
        return 0;
    const Member last = history.departed.value(history.departed.size() - 1);
    qint64 glimpseMs = history.rebalancesMs.value(history.rebalancesMs.size() - 1);
    if (glimpseMs <= last.leftMs + kDepartureSlackMs)
        glimpseMs = last.leftMs - last.joinedMs <= kGlimpseMaxMs ? last.joinedMs : 0;
    qint64 movedMs = std::max(watchedFromMs(history), lastMoveByHandMs(history));
    for (const auto& each : history.partitions)
        movedMs = std::max(movedMs, each.commits.stillSinceMs());
    const qint64 agoMs = history.nowMs - glimpseMs;
    return glimpseMs > movedMs + kGlimpseMaxMs && agoMs >= kGlimpseMaxMs && agoMs <= kBackOffMaxMs ? glimpseMs : 0;
}

/// One such attempt is enough, because it stands for many that were not seen.
bool findFleetingConsumer(Examination& examination, Partitions still) {
    const History& history = examination.history;
    const qint64 glimpseMs = lastGlimpseMs(history);
    still.removeIf([&](const auto* each) { return history.nowMs - uncommittedMs(history, *each) >= glimpseMs; });
    // A short job may be seen in a run that has nothing to do with the partitions which wait.
    if (still.isEmpty() || usualPauseMs(examination) > 0)
        return false;
    if (Finding* finding = addStuck(examination, still, Text::tr("A consumer joins but makes no progress in %1."),
                                    Text::tr("The committed offset has not moved for %1."))) {
        finding->evidence += u' ' + Text::tr("At %1, a consumer joined and left at once without committing. Samsa sees "
                                             "only some of these brief attempts.")
                                        .arg(momentText(glimpseMs, history.nowMs));
        finding->figures.insert(u"departures"_s, 1);
        finding->next.text = Text::tr("Check the consumer's log to see why it exits.");
    }
    return true;
}

/// The partitions in which a loop would show.
Partitions candidatesOf(const Examination& examination, qint64 stillMinMs) {
    const History& history = examination.history;
    if (history.isShare || (history.departed.isEmpty() && history.rebalancesMs.isEmpty()) ||
        std::ranges::none_of(history.partitions, &PartitionHistory::hasCommit))
        return {};
    Partitions still = examination.unexplained();
    still.removeIf([&](const auto* each) {
        return uncommittedMs(history, *each) < stillMinMs || each->transactionAt >= 0 || mayBeOffByOne(history, *each);
    });
    return still;
}

} // namespace

bool findCrashLoop(Examination& examination) {
    const History& history = examination.history;
    const Partitions candidates = candidatesOf(examination, kSilenceMinMs);
    if (candidates.isEmpty())
        return false;
    const Reader group = measureReader(history, nullptr, examination.all());
    const qint64 patienceMs = std::max(stuckAfterMs(history, group, {}), usualPauseMs(examination) * 5 / 4);
    // A topic that the members no longer subscribe to stands still too, whoever comes and goes.
    const auto isLeftOver = [&](const PartitionHistory& each) {
        return examination.member(each.memberId) == nullptr && each.ownerSinceMs <= watchedFromMs(history) + 3000 &&
               std::ranges::any_of(history.partitions, [&](const PartitionHistory& other) {
                   return other.commits.stillSinceMs() > history.nowMs - uncommittedMs(history, each) + kSilenceMinMs;
               });
    };
    Partitions stuck = candidates;
    stuck.removeIf([&](const auto* each) {
        return !isCrashLoop(examination, *each, failuresAt(history, *each), patienceMs) || isLeftOver(*each) ||
               (!history.members.isEmpty() && group.isEarly(history, *each));
    });
    if (stuck.isEmpty())
        return findFleetingConsumer(examination, candidates);
    Finding* finding = addStuck(examination, stuck, Text::tr("The group's consumers keep failing in %1."),
                                Text::tr("The committed offset has not moved for %1."));
    if (finding == nullptr)
        return true;

    const PartitionHistory& first =
        **std::ranges::find(stuck, finding->partitions.first(), &PartitionHistory::partition);
    const Failures failures = failuresAt(history, first);
    const Member& last = *failures.last;
    if (failures.attempts == 0)
        finding->sentence = Text::tr("The group is stuck in %1, and a member has left.")
                                .arg(Examination::namesOf(examination.reported(stuck)));
    // A member that lives for a second may come and go between two polls.
    finding->evidence +=
        u' ' + Text::tr("In that time a member has left at least %Ln time(s). The last one seen was %1 on %2, at %3.",
                        nullptr, failures.departures)
                   .arg(examination.nameOf(last), last.host, momentText(last.leftMs, history.nowMs));
    if (history.members.isEmpty())
        finding->evidence += u' ' + Text::tr("None is running at the moment.");
    finding->figures.insert(u"departures"_s, failures.departures);
    const bool crashes = failures.attempts > 0 && failures.longestLifeMs <= kCrashLifeMaxMs;
    finding->next.text =
        crashes ? Text::tr("Check the consumer's log to see why it exits.")
                : Text::tr("Check the consumer's log for work that takes longer than max.poll.interval.ms.");
    finding->crashesAtMessage =
        crashes && failures.attempts > 1 && stuck.size() == 1 && isOnlySuspect(history, first, failures);
    if (finding->crashesAtMessage) {
        finding->sentence =
            Text::tr("The group's consumer keeps crashing at one message in %1.").arg(Examination::namesOf(stuck));
        finding->next.text = Text::tr("Skip the message if the consumer's log names it.");
        finding->next.command = skipCommand(history.group, first);
    }
    return true;
}

bool hadCrashLoop(const Examination& examination) {
    return std::ranges::any_of(candidatesOf(examination, kSilenceMinMs),
                               [&](const auto* each) { return failuresAt(examination.history, *each).attempts > 1; });
}

} // namespace models::diagnosis
