#include "models/timeline/past_join.h"

#include "models/timeline/departures.h"

#include <algorithm>

namespace models::timeline {
namespace {

/// The time from `startMs` to `seamMs` is taken from the past. What the first reading after a break noticed is dated at
/// the seam, although it happened at some time in that break.
struct Seam {
    qint64 startMs = 0;
    qint64 seamMs = 0;

    /// Gives a time of "since" or "last" its real value, unless it has changed while Samsa watched.
    void take(qint64& watchedMs, qint64 pastMs) const {
        if (watchedMs <= seamMs)
            watchedMs = pastMs;
    }

    /// `timeOf` projects an item to its time.
    template <class T>
    void splice(QList<T>& watched, const QList<T>& past, const auto& timeOf) const {
        watched.removeIf(
            [&](const T& each) { return std::invoke(timeOf, each) > startMs && std::invoke(timeOf, each) <= seamMs; });
        watched += past;
        std::ranges::stable_sort(watched, {}, timeOf);
    }
};

const Member* memberIn(const QList<Member>& members, const QString& id) {
    const auto found = std::ranges::find(members, id, &Member::id);
    return found == members.end() ? nullptr : &*found;
}

void joinMembers(GroupRecord& watched, const GroupRecord& past, const Seam& seam) {
    for (auto* list : {&watched.members, &watched.departed})
        for (Member& member : *list) {
            const Member* before = memberIn(past.members, member.id);
            if (before != nullptr && (before->joinedMs > 0 || member.joinedMs > seam.startMs))
                member.joinedMs = before->joinedMs;
        }
    for (Member& member : watched.departed) // One that the past does not know had left before it.
        if (member.leftMs == seam.seamMs && memberIn(past.departed, member.id) == nullptr &&
            memberIn(past.members, member.id) == nullptr)
            member.leftMs = seam.startMs;
    QList<Member> departed = past.departed;
    for (Member member : past.members) { // One that no poll has seen left just after the past ends.
        member.leftMs = seam.seamMs;
        const Member* seen = memberIn(watched.departed, member.id);
        if (!member.clientId.isEmpty() && memberIn(watched.members, member.id) == nullptr &&
            (seen == nullptr || seen->leftMs <= seam.seamMs))
            departed.append(member);
    }
    seam.splice(watched.departed, departed, &Member::leftMs);
    seam.splice(watched.rebalancesMs, past.rebalancesMs, std::identity());
    seam.splice(watched.memberlessMs, watched.members.isEmpty() ? past.memberlessMs : QList<qint64>(), std::identity());
    seam.take(watched.membersChangedMs, past.membersChangedMs);
}

bool isSameJump(const Jump& a, const Jump& b) {
    return a.kind == b.kind && a.partition == b.partition && a.from < b.to && b.from < a.to;
}

void joinJumps(GroupRecord& watched, const GroupRecord& past, const Seam& seam) {
    QList<Jump> jumps = past.jumps;
    jumps.removeIf([&watched](const Jump& loss) { // The past only estimates a loss that was also watched.
        return loss.kind == Jump::Kind::Expired &&
               std::ranges::any_of(watched.jumps, [&loss](const Jump& each) { return isSameJump(each, loss); });
    });
    for (const Jump& jump : std::as_const(watched.jumps)) {
        if (jump.timeMs <= seam.startMs || jump.timeMs > seam.seamMs)
            continue;
        if (jump.kind == Jump::Kind::Expired) // The past tells only some of what retention had deleted.
            jumps.append(jump);
        else if (std::ranges::count(past.jumps, jump.partition, &Jump::partition) == 0)
            jumps.append({jump.kind, seam.startMs, jump.partition, jump.from, jump.to});
    }
    seam.splice(watched.jumps, jumps, &Jump::timeMs);
}

void joinRuns(GroupRecord& watched, const GroupRecord& past, const Seam& seam) {
    constexpr qint64 kPauseMinMs = 30'000;
    QList<Run> runs = watched.runs;
    runs.removeIf([&](const Run& run) { return run.toMs >= seam.startMs; });
    runs += past.runs;
    for (Run run : std::as_const(watched.runs)) {
        if (run.toMs <= seam.seamMs)
            continue;
        const qint64 pauseMs = past.runs.isEmpty() ? 0 : run.fromMs - runs.last().toMs;
        if (!past.runs.isEmpty() && pauseMs < kPauseMinMs) {
            runs.last().toMs = run.toMs;
            runs.last().caughtUp = runs.last().caughtUp || run.caughtUp;
            continue;
        }
        run.pauseMs = std::max(run.pauseMs, pauseMs);
        runs.append(run);
    }
    watched.runs = runs;
}

/// The points of `earlier` that lie before `seamMs` and do not contradict `later`, and then the rest of `later`.
Trail joinedTrail(const Trail& earlier, const Trail& later, qint64 seamMs) {
    const auto rest = std::ranges::lower_bound(later.points, seamMs, {}, &Trail::Point::timeMs);
    if (rest == later.points.end() || earlier.isEmpty())
        return later;
    Trail joined;
    for (const auto& point : earlier.points)
        if (point.timeMs < rest->timeMs && point.offset <= rest->offset)
            joined.note(point.timeMs, point.offset);
    for (const auto& point : std::ranges::subrange(rest, later.points.end()))
        joined.note(point.timeMs, point.offset);
    joined.observedFromMs = later.observedFromMs > seamMs ? later.observedFromMs : earlier.observedFromMs;
    return joined;
}

/// The watched commits have been raised by what expired later, so that their steps are reading. The past's must follow.
Trail raisedByLaterLosses(const Progress& past, const QList<Jump>& jumps, qint64 seamMs) {
    qint64 lost = 0;
    for (const Jump& jump : jumps)
        if (jump.kind == Jump::Kind::Expired && jump.partition == past.partition && jump.timeMs > seamMs)
            lost += jump.to - jump.from;
    Trail raised = past.commits;
    for (auto& point : raised.points)
        point.offset += lost;
    return raised;
}

/// Whether the past shows that the member of a partition without a commit has to read messages that Samsa found there.
bool owesEarlierMessages(const Progress& watched, const Progress& past) {
    return !past.hasCommit && !past.memberId.isEmpty() && past.memberId == watched.memberId &&
           !past.commits.isEmpty() && past.commits.last() < watched.commits.last() && !past.pastEnds.isEmpty() &&
           past.pastEnds.firstMs() <= past.commits.firstMs();
}

/// A partition may answer later than its group, as after a restart of its leader. Its trail then begins after the seam,
/// like one that a jump has cut, but at the offset where the past ends.
bool continuesPast(const Progress& watched, const Progress& past, const Seam& seam) {
    if (watched.commits.isEmpty())
        return false;
    return watched.commits.firstMs() <= seam.seamMs || (watched.resetMs <= seam.seamMs && !past.commits.isEmpty() &&
                                                        watched.commits.points.first().offset == past.commits.last());
}

void joinProgress(Progress& watched, const Progress& past, const QList<Jump>& jumps, const Seam& seam) {
    watched.pastEnds = past.pastEnds;
    if (watched.memberId == past.memberId)
        seam.take(watched.ownerSinceMs, past.ownerSinceMs);
    if (watched.resetMs <= seam.seamMs && past.resetMs > 0) {
        watched.resetMs = past.resetMs;
        watched.resetBy = past.resetBy;
        watched.resets = past.resets;
    }
    if (watched.hasCommit != past.hasCommit || !continuesPast(watched, past, seam))
        return;
    if (owesEarlierMessages(watched, past)) {
        const qint64 lastMs = watched.commits.lastMs();
        watched.commits = past.commits;
        watched.commits.note(lastMs, past.commits.last());
        watched.clearMs = past.clearMs;
        return;
    }
    watched.commits = joinedTrail(raisedByLaterLosses(past, jumps, seam.seamMs), watched.commits, seam.seamMs);
    const bool isOfShorterPast = watched.clearMs > seam.startMs && watched.clearMs < seam.seamMs;
    // Until the session has counted a backlog of one or two offsets, it takes them for markers.
    constexpr qint64 kCountedWithinMs = 8000;
    const bool wasUncounted = watched.lag > 0 && watched.clearMs <= seam.seamMs + kCountedWithinMs &&
                              past.clearMs < past.commits.lastMs() && watched.commits.last() == past.commits.last();
    watched.clearMs = isOfShorterPast || wasUncounted ? past.clearMs : std::max(watched.clearMs, past.clearMs);
}

/// Polls miss a member that stays for less than a round, and the coordinator does not record one whose rebalance fails.
/// So both lists count.
void addMissedMembers(GroupRecord& watched, const GroupRecord& past) {
    constexpr qint64 kNoticedWithinMs = 10'000;
    QList<Member> departed = past.departed;
    departed.removeIf([&](const Member& each) { return memberIn(watched.members, each.id) != nullptr; });
    for (Member& member : departed) {
        if (const Member* seen = memberIn(watched.departed, member.id); seen != nullptr && member.joinedMs == 0)
            member.joinedMs = seen->joinedMs;
        watched.membersChangedMs = std::max(watched.membersChangedMs, member.leftMs);
        watched.rebalancesMs.removeIf([&](qint64 timeMs) {
            return std::min(std::abs(timeMs - member.joinedMs), std::abs(timeMs - member.leftMs)) <= kNoticedWithinMs;
        });
    }
    watched.departed.removeIf(
        [&](const Member& each) { return each.leftMs > past.resumedMs && memberIn(departed, each.id) != nullptr; });
    watched.departed += departed;
    std::ranges::stable_sort(watched.departed, {}, &Member::leftMs);
    limitDepartures(watched.departed);
}

/// Whether the past has the commit that made this jump. Its trail begins again after each jump of its own.
bool hasCommitOf(const GroupRecord& past, const Jump& jump) {
    constexpr qint64 kNoticedLateMs = 90'000;
    const Progress* progress = past.find(jump.partition);
    if (progress == nullptr || progress->commits.last() < jump.to || jump.timeMs < past.resumedMs)
        return false;
    return progress->commits.points.value(0).offset <= jump.from || jump.timeMs - past.resumedMs > kNoticedLateMs;
}

/// The commit of a member that no poll saw looks like a tool's.
void takeBackSkips(GroupRecord& watched, const GroupRecord& past) {
    watched.jumps.removeIf([&past, all = watched.jumps](const Jump& jump) {
        const auto confirms = [&jump](const Jump& each) { return isSameJump(each, jump); };
        // A consumer that has lost messages may continue at the end, which only the watching can tell.
        const auto isItsLoss = [&jump](const Jump& each) {
            return each.kind == Jump::Kind::Expired && each.partition == jump.partition && each.timeMs == jump.timeMs;
        };
        return jump.kind == Jump::Kind::Skip && hasCommitOf(past, jump) && std::ranges::none_of(past.jumps, confirms) &&
               std::ranges::none_of(all, isItsLoss);
    });
}

} // namespace

Trail withGapsFilled(const Trail& watched, const Trail& past) {
    constexpr qint64 kGapMinMs = 60'000;
    if (watched.isEmpty() || past.isEmpty())
        return watched;
    Trail filled{.observedFromMs = watched.observedFromMs};
    filled.points.reserve(watched.points.size() + past.points.size());
    auto point = past.points.begin();
    for (const Trail::Point& next : watched.points) {
        const bool isGap = filled.isEmpty() || next.timeMs - filled.lastMs() > kGapMinMs;
        for (; point != past.points.end() && point->timeMs < next.timeMs; ++point) {
            if (!isGap || point->timeMs <= filled.lastMs() || point->offset < filled.last() ||
                point->offset > next.offset)
                continue;
            filled.note(point->timeMs, point->offset);
            filled.observedFromMs = std::max(filled.observedFromMs, point->timeMs);
        }
        filled.note(next.timeMs, next.offset);
    }
    return filled;
}

void joinPast(GroupRecord& watched, const GroupRecord& past) {
    constexpr qint64 kApartMaxMs = 15'000;
    const bool meets = past.nowMs >= watched.resumedMs - kApartMaxMs && past.nowMs <= watched.nowMs;
    if (past.fromMs == 0 || watched.fromMs == 0 || !meets)
        return;
    const Seam seam{past.resumedMs, std::max(past.nowMs, watched.resumedMs)};
    if (past.resumedMs >= watched.resumedMs) {
        addMissedMembers(watched, past);
        takeBackSkips(watched, past);
        if (watched.members.isEmpty() && !past.departed.isEmpty())
            seam.splice(watched.memberlessMs, past.memberlessMs, std::identity());
        return;
    }
    joinMembers(watched, past, seam);
    joinJumps(watched, past, seam);
    joinRuns(watched, past, seam);
    for (Progress& progress : watched.partitions)
        if (const Progress* before = past.find(progress.partition))
            joinProgress(progress, *before, watched.jumps, seam);
    seam.take(watched.disturbedMs, past.disturbedMs);
    watched.fromMs = std::min(watched.fromMs, past.fromMs);
    watched.resumedMs = past.resumedMs;
}

} // namespace models::timeline
