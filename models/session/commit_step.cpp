#include "models/session/commit_step.h"

#include <algorithm>
#include <cstdlib>

namespace models::session {
namespace {

/// A consumer that reads steadily never commits more than this many times its largest recent step.
constexpr qint64 kStepsPlausible = 2;
/// A step that is this many times as fast as another is a spurt.
constexpr double kSpurt = 1.4;

double speedOf(const timeline::Trail::Point& from, const timeline::Trail::Point& to) {
    return static_cast<double>(to.offset - from.offset) /
           static_cast<double>(std::max<qint64>(1, to.timeMs - from.timeMs));
}

/// The size of the nearest step before or after the one that ends at `points[i]`, or 0 if there is none.
qint64 neighbouringStep(const QList<timeline::Trail::Point>& points, qsizetype i, int direction) {
    for (i += direction; i > 0 && i < points.size(); i += direction)
        if (points[i].offset != points[i - 1].offset)
            return points[i].offset - points[i - 1].offset;
    return 0;
}

/// The recent steps of a consumer that may be losing messages. One that is far behind reads as fast as it can, so a
/// single long step between short ones was a jump that passed for reading. It must not make the next ones plausible.
RecentSteps stepsOfReading(const timeline::Progress& before, qint64 resumedMs) {
    constexpr qint64 kTimesItsNeighbours = 3;
    const RecentSteps all = recentStepsOf(before.commits, resumedMs);
    if (before.lag <= kStepsPlausible * all.largest)
        return all;
    const auto& points = before.commits.points;
    timeline::Trail even = before.commits;
    qint64 jumped = 0;
    for (qsizetype i = 1; i < points.size(); ++i) {
        const qint64 step = points[i].offset - points[i - 1].offset;
        const qint64 later = step > 0 ? neighbouringStep(points, i, 1) : 0;
        const qint64 usual = later > 0 ? std::max(later, neighbouringStep(points, i, -1)) : step;
        jumped += step > kTimesItsNeighbours * usual + 1 ? step - usual : 0;
        even.points[i].offset -= jumped;
    }
    return recentStepsOf(even, resumedMs);
}

bool isReadingSteadily(const timeline::Trail& commits, const RecentSteps& steps, qint64 nowMs) {
    constexpr qint64 kPauseMs = 30'000;
    return steps.largest > 0 && nowMs - commits.stillSinceMs() <= std::max(kPauseMs, 2 * steps.apartMs);
}

/// Whether a steady consumer may have read its way to `reached`. One commit may be found after any time, and may be
/// somewhat larger than those before it. Several commits take their time.
bool mayHaveRead(const timeline::Trail& commits, const RecentSteps& steps, const timeline::Trail::Point& reached) {
    const qint64 length = reached.offset - commits.last();
    const bool mayBeOneCommit = length <= steps.largest * 3 / 2;
    return mayBeOneCommit || (length <= kStepsPlausible * steps.largest &&
                              speedOf(commits.points.last(), reached) <= kStepsPlausible * steps.fastest);
}

/// For how long the partition's messages had been waiting for a commit at the previous reading.
qint64 waitedMs(const timeline::Progress& before, const Presence& presence) {
    return presence.beforeMs - std::max(before.commits.stillSinceMs(), before.clearMs);
}

/// Whether a job's next run is expected now, because its last two began this far apart.
bool isRunDue(const timeline::GroupRecord& record) {
    const auto& runs = record.runs;
    if (runs.size() < 2)
        return false;
    const qint64 intervalMs = runs.last().fromMs - runs.at(runs.size() - 2).fromMs;
    return std::abs(record.nowMs - runs.last().fromMs - intervalMs) <= intervalMs / 4;
}

/// For how long a running consumer that commits at these times leaves messages uncommitted.
qint64 memberlessPatienceMs(const QList<qint64>& commitsMs) {
    constexpr qint64 kLeastMs = 15'000, kWithoutIntervalMs = 150'000, kIntervalMaxMs = 10 * 60'000;
    QList<qint64> intervalsMs;
    for (qsizetype i = 1; i < commitsMs.size(); ++i)
        intervalsMs.append(commitsMs[i] - commitsMs[i - 1]);
    if (intervalsMs.isEmpty())
        return kWithoutIntervalMs;
    std::ranges::sort(intervalsMs);
    const qint64 usualMs = intervalsMs.at((intervalsMs.size() - 1) / 2); // An outage must not stretch it.
    return usualMs > kIntervalMaxMs ? kWithoutIntervalMs : std::max(kLeastMs, 3 * usualMs);
}

/// Whether the step does what tools are used for: it undoes a reset, or passes all of an old backlog.
bool looksLikeMoveByHand(const timeline::Progress& before, const GroupPartition& seen, const Presence& presence) {
    constexpr qint64 kOldBacklogMs = 2 * 60'000;
    if (before.commits.stillSinceMs() == before.resetMs && seen.committed >= before.position + before.resetBy)
        return true;
    return waitedMs(before, presence) > kOldBacklogMs && seen.committed >= before.position + before.lag;
}

/// Whether a commit without a member and without an epoch may still be a consumer's. One that crashes within a second
/// is rarely seen as a member, and some clients name no epoch.
bool mayBeFleetingConsumer(const timeline::GroupRecord& record, const timeline::Progress& before,
                           const GroupPartition& seen, const Presence& presence) {
    constexpr qint64 kStuckMs = 20'000, kReturnAwaitedMs = 15 * 60'000;
    const bool skipsStuckMessage =
        seen.committed == before.commits.last() + 1 && seen.lag > 0 && waitedMs(before, presence) >= kStuckMs;
    if (presence.seesEveryMember || before.hasEpoch || skipsStuckMessage)
        return false;
    const auto lastOf = [](const QList<qint64>& timesMs) { return timesMs.isEmpty() ? 0 : timesMs.last(); };
    const qint64 activeMs =
        std::max({record.membersChangedMs, lastOf(record.rebalancesMs), lastOf(record.memberlessMs)});
    return presence.leavesSomeWaiting || (activeMs > 0 && record.nowMs - activeMs <= kReturnAwaitedMs);
}

/// A consumer that retention has overtaken continues at the start of the log, with most of the log still before it.
bool isNearLogStart(const GroupPartition& seen) {
    return seen.committed - seen.begin < seen.end - seen.committed;
}

/// The first offset of the step that is not known to be a marker or a gap.
qint64 firstUnreadOf(const timeline::Progress& before, const GroupPartition& seen) {
    return std::clamp(before.position - before.deletedUnread, before.commits.last(), seen.committed);
}

/// The step passes the start of the log. The messages before that are gone, but they may have been read first.
std::optional<Step> explainPassedStart(const timeline::Progress& before, const GroupPartition& seen,
                                       Committer committer, qint64 resumedMs, qint64 nowMs) {
    const qint64 from = before.commits.last();
    const RecentSteps steps = stepsOfReading(before, resumedMs);
    const bool wasReading = isReadingSteadily(before.commits, steps, nowMs);
    const qint64 plausible = kStepsPlausible * steps.largest;
    // Kafka Streams deletes what it has read from its repartition topics, right up to its commit.
    const bool wasPurged = seen.partition.topic.endsWith(u"-repartition") || seen.committed == seen.begin;
    const bool wasFarBehind = steps.largest > 0 && before.lag > plausible;
    if (wasReading && mayHaveRead(before.commits, steps, {nowMs, seen.committed})) {
        // A spurt just as messages were deleted may be a small loss.
        const bool isSpurt = speedOf(before.commits.points.last(), {nowMs, seen.committed}) > kSpurt * steps.fastest;
        return isSpurt && wasFarBehind && !wasPurged ? std::optional(Step{.awaitsNext = true}) : std::nullopt;
    }
    // Without the size of its commits, reading and expiry look alike.
    if (before.deletedUnread == 0 && !wasPurged && steps.largest == 0)
        return Step{.mayHoldExpired = isNearLogStart(seen), .awaitsNext = true};
    if (before.deletedUnread == 0 && (wasPurged || !wasFarBehind))
        return std::nullopt;

    // A consumer continues at the start of the log, or at its end if auto.offset.reset says so.
    const qint64 firstUnread = firstUnreadOf(before, seen);
    Step step{.markers = firstUnread - from, .expired = seen.begin - firstUnread};
    const qint64 rest = seen.committed - seen.begin;
    if (wasReading)
        (rest <= plausible ? step.read : step.skipped) = rest;
    else if ((!before.memberId.isEmpty() || committer == Committer::Consumer) && isNearLogStart(seen))
        step.read = rest;
    return step;
}

/// The step ends before the start of the log. The consumer may be working through what it had fetched. But if the step
/// is far too long for that, it has jumped to an earlier start, and retention has moved on since.
std::optional<Step> explainJumpToEarlierStart(const timeline::Progress& before, const GroupPartition& seen,
                                              qint64 resumedMs, qint64 nowMs) {
    const qint64 from = before.commits.last();
    const RecentSteps steps = stepsOfReading(before, resumedMs);
    if (before.deletedUnread == 0 || !isReadingSteadily(before.commits, steps, nowMs) ||
        seen.committed - from <= kStepsPlausible * steps.largest + kMarkersMax)
        return std::nullopt;
    const qint64 firstUnread = firstUnreadOf(before, seen);
    // A commit comes late, so even the start that the previous reading saw may be a later one.
    const qint64 seenStart = before.position <= seen.committed ? before.position : firstUnread;
    const qint64 start = std::max(seenStart, seen.committed - steps.largest);
    return Step{.markers = firstUnread - from, .expired = start - firstUnread, .read = seen.committed - start};
}

} // namespace

RecentSteps recentStepsOf(const timeline::Trail& commits, qint64 resumedMs) {
    constexpr int kStepsMax = 8;
    constexpr int kStepsTimed = 2;
    RecentSteps steps;
    const auto& points = commits.points;
    int found = 0, timed = 0;
    qint64 laterMs = 0;
    for (qsizetype i = points.size() - 1; i > 0 && found < kStepsMax; --i) {
        if (points[i - 1].timeMs < commits.observedFromMs)
            break;
        if (points[i].offset == points[i - 1].offset)
            continue;
        constexpr qint64 kUnwatchedMs = 45'000; // An earlier break lies between readings that are this far apart.
        if (points[i].timeMs != resumedMs && points[i].timeMs - points[i - 1].timeMs < kUnwatchedMs) {
            steps.largest = std::max(steps.largest, points[i].offset - points[i - 1].offset);
            steps.fastest = std::max(steps.fastest, speedOf(points[i - 1], points[i]));
        }
        const bool isTimed = laterMs > 0 && laterMs != resumedMs && points[i].timeMs != resumedMs;
        if (const qint64 apartMs = laterMs - points[i].timeMs; isTimed && timed++ < kStepsTimed)
            steps.apartMs = steps.apartMs == 0 ? apartMs : std::min(steps.apartMs, apartMs);
        laterMs = points[i].timeMs;
        ++found;
    }
    return steps;
}

Committer committerOf(const timeline::GroupRecord& record, const timeline::Progress& before, const GroupPartition& seen,
                      const Presence& presence) {
    // Consumers name the leader's epoch in their commits. Most tools do not, but some do.
    const bool hasEpoch = seen.leaderEpoch >= 0;
    if (presence.hasJustStarted) { // A script may have moved the offsets and then started the consumers.
        const bool mayBeScript = !hasEpoch || (looksLikeMoveByHand(before, seen, presence) && !isRunDue(record));
        return mayBeScript ? Committer::Unknown : Committer::Consumer;
    }
    if (presence.hasHadMembers)
        return Committer::Consumer;
    const qsizetype earlier = record.memberlessMs.size();
    if (earlier >= (record.hasProtocol ? 2 : 1) &&
        waitedMs(before, presence) <= memberlessPatienceMs(record.memberlessMs))
        return Committer::Consumer;
    if (record.hasProtocol && !hasEpoch && !record.commitsWithoutMembers(record.nowMs) &&
        !mayBeFleetingConsumer(record, before, seen, presence))
        return Committer::Tool;
    // A short job may join and leave between two readings.
    return isRunDue(record) ? Committer::Consumer : Committer::Unknown;
}

Step explainStep(const timeline::Progress& before, const GroupPartition& seen, Committer committer, qint64 resumedMs,
                 qint64 nowMs) {
    const qint64 from = before.commits.last();
    const qint64 length = seen.committed - from;
    const qint64 firstUnread = firstUnreadOf(before, seen);
    const qint64 markers = firstUnread - from;
    const qint64 deleted = seen.begin - firstUnread;
    if (resumedMs == nowMs) { // Anything may have happened, but what was gone before the break was not read in it.
        const qint64 expired = before.memberId.isEmpty() ? std::min(length - markers, before.deletedUnread) : 0;
        return expired > 0 ? Step{.markers = markers, .expired = expired}
                           : Step{.mayHoldExpired = deleted > kMarkersMax && isNearLogStart(seen)};
    }
    if (seen.committed < seen.begin && committer == Committer::Consumer) {
        if (const auto step = explainJumpToEarlierStart(before, seen, resumedMs, nowMs))
            return *step;
    }
    if (deleted > (before.deletedUnread > 0 ? 0 : kMarkersMax) && seen.committed >= seen.begin) {
        if (committer == Committer::Tool)
            return {.markers = markers, .expired = deleted, .skipped = seen.committed - seen.begin};
        if (const auto step = explainPassedStart(before, seen, committer, resumedMs, nowMs))
            return *step;
    }
    switch (committer) {
    case Committer::Consumer:
        return {.read = length};
    case Committer::Tool:
        return {.skipped = length};
    case Committer::Unknown:
        break;
    }
    return {};
}

Step explainByNextStep(const OpenStep& open, const timeline::Progress& before, const GroupPartition& seen,
                       qint64 nowMs) {
    const qint64 length = open.to.offset - open.from.offset;
    const qint64 plausible = kStepsPlausible * (seen.committed - open.to.offset);
    const double nextSpeed = speedOf(before.commits.points.last(), {nowMs, seen.committed});
    if (length <= plausible && speedOf(open.from, open.to) <= kSpurt * nextSpeed)
        return {.read = length};
    // A consumer that is far behind reads as fast as it can, and one that was overtaken continues at the start.
    const qint64 rest = open.to.offset - open.logStart;
    if (open.mayHoldExpired && seen.lag > plausible && rest <= plausible && length - rest > plausible)
        return {.expired = length - rest, .read = rest};
    return {};
}

qint64 finishedUpTo(const GroupPartition& seen) {
    return std::max(seen.committed, seen.end - seen.lag - seen.deletedUnread);
}

qint64 shareDoubt(const timeline::Log* log, qint64 nowMs) {
    constexpr qint64 kApartMs = 2000;
    if (log == nullptr)
        return 0;
    return log->ends.last() - static_cast<qint64>(log->ends.at(std::min(nowMs, log->ends.lastMs()) - kApartMs));
}

} // namespace models::session
