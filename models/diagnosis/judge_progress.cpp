// Turns the diagnoses of groups into their problems.
#include "models/diagnosis/judge.h"

#include "models/diagnosis/left_over.h"
#include "models/diagnosis/rare_commits.h"
#include "models/timeline/last_break.h"

#include <algorithm>

namespace models::diagnosis {

using problems::Problem;
using timeline::GroupRecord;
using timeline::Progress;

namespace {

/// A partition whose messages have waited for this long without a commit stands still.
constexpr qint64 kStandstillMs = 60'000;
constexpr qint64 kRestartBackoffMaxMs = 10 * 60'000LL; // Kubernetes waits for up to five minutes.

bool hasWaitingMessages(const GroupRecord& record, const Progress& progress) {
    return progress.lag > 0 && progress.clearMs < record.nowMs;
}

qint64 standingSinceMs(const Progress& progress) {
    return std::max(progress.commits.stillSinceMs(), progress.clearMs);
}

bool isStandstill(Problem::Kind kind) {
    return kind == Problem::Kind::Stalled || kind == Problem::Kind::Stopped;
}

/// The group's partitions among these that it still reads.
QList<const Progress*> progressIn(const GroupRecord& record, const QList<client::TopicPartition>& partitions) {
    QList<const Progress*> found;
    for (const auto& partition : partitions) {
        if (const Progress* progress = record.find(partition))
            found.append(progress);
    }
    return found;
}

/// A group is also pending while its backlogs are being counted, which is no reason to wait.
bool awaitsOffsets(const session::Group& group) {
    const auto isUnknown = [](const session::GroupPartition& each) { return !each.lagCertainty.isUpperBound(); };
    return group.pending && !group.lagCertainty.isUpperBound() &&
           (group.lagCertainty.kind >= Certainty::Kind::Stale || std::ranges::any_of(group.partitions, isUnknown));
}

/// Whether a diagnosis could find anything. A steady group that commits every few seconds needs none.
bool needsDiagnosis(const Hearing& hearing, const GroupRecord& record) {
    constexpr qint64 kInFlightMs = 12'000;
    constexpr qint64 kUnsettledMs = 60'000;
    const qint64 unsettledAtMs = std::max(record.membersChangedMs, record.disturbedMs);
    const bool isUnsettled = unsettledAtMs > record.resumedMs && record.nowMs - unsettledAtMs < kUnsettledMs;
    return std::ranges::any_of(record.partitions, [&](const Progress& progress) {
        if (progress.lag == 0)
            return false;
        const timeline::Log* log = hearing.timeline.logOf(progress.partition);
        if (log == nullptr)
            return progress.lag > 0;
        // The lag is not known while a broker is down, but it is known that messages have not been read.
        if (progress.lag < 0)
            return !progress.commits.isEmpty() && log->ends.last() > progress.commits.last() &&
                   progress.clearMs < progress.commits.lastMs();
        if (!hasWaitingMessages(record, progress))
            return false;
        const qint64 oldestMs = std::max(log->ends.timeOf(progress.position + 1), progress.clearMs);
        return isUnsettled || record.nowMs - oldestMs > kInFlightMs;
    });
}

/// Whether a member has been silent for about as long as it takes to count as stuck.
bool isAboutToStall(const GroupRecord& record) {
    constexpr qint64 kFromMs = 50'000, kUntilMs = 110'000;
    return std::ranges::any_of(record.partitions, [&record](const Progress& progress) {
        const qint64 waitedMs = record.nowMs - standingSinceMs(progress);
        return !progress.memberId.isEmpty() && hasWaitingMessages(record, progress) && waitedMs >= kFromMs &&
               waitedMs <= kUntilMs;
    });
}

/// The longer a group has stayed the same, and the more groups need watching, the more rarely it is diagnosed.
qint64 diagnosisIntervalMs(const GroupRecord& record, bool hasProblem, qsizetype watchedGroups) {
    constexpr qint64 kLeastMs = 5000, kWithProblemMs = 10'000, kCrowdedMs = 30'000, kMostMs = 60'000;
    constexpr qint64 kMsForEachGroup = 100;
    constexpr qint64 kPartOfSameness = 20;
    constexpr qint64 kBeforeStallMs = 3000;
    if (!hasProblem && isAboutToStall(record))
        return std::clamp<qint64>(watchedGroups * kMsForEachGroup / 10, kBeforeStallMs, kCrowdedMs);
    qint64 changedMs = std::max(record.membersChangedMs, record.disturbedMs);
    for (const Progress& progress : record.partitions) {
        const bool isWaiting = hasWaitingMessages(record, progress);
        changedMs = std::max(changedMs, isWaiting ? standingSinceMs(progress) : progress.commits.stillSinceMs());
    }
    const qint64 leastMs =
        std::clamp<qint64>(watchedGroups * kMsForEachGroup, hasProblem ? kWithProblemMs : kLeastMs, kCrowdedMs);
    return std::clamp((record.nowMs - changedMs) / kPartOfSameness, leastMs, kMostMs);
}

/// A stuck partition or a missing consumer outweighs the other findings. Returns null if none is alarming.
const Finding* decisiveFinding(const Diagnosis& diagnosis, const GroupRecord& record) {
    if (!isAlarming(diagnosis.progress().cause))
        return nullptr;
    for (const Cause cause : {Cause::Stuck, Cause::NoMembers}) {
        const auto found = std::ranges::find_if(
            diagnosis.findings, [&](const Finding& each) { return each.cause == cause && !isLeftOver(record, each); });
        if (found != diagnosis.findings.end())
            return &*found;
    }
    // A stream processor keeps each transaction open until its next checkpoint, which is often a minute away. A short
    // outage is the broker's problem, and not one of each group.
    constexpr qint64 kPassingMaxMs = 90'000;
    const Finding& finding = diagnosis.progress();
    const bool mayPass = finding.cause == Cause::OpenTransaction || finding.cause == Cause::Unavailable;
    const qint64 lastedMs = finding.sinceMs > 0 ? diagnosis.takenMs - finding.sinceMs : diagnosis.watchedMs;
    return mayPass && lastedMs < kPassingMaxMs ? nullptr : &finding;
}

Problem::Kind kindOfFinding(const Finding& finding, const GroupRecord& record) {
    const auto concerned = progressIn(record, finding.partitions);
    const auto standsStill = [&record](const Progress* progress) {
        return hasWaitingMessages(record, *progress) &&
               record.nowMs - std::max(standingSinceMs(*progress), record.resumedMs) >= kStandstillMs;
    };
    const auto hasMoved = [&record](const Progress* progress) {
        return record.nowMs - progress->commits.stillSinceMs() < kStandstillMs;
    };
    const bool hasStandstill = std::ranges::any_of(concerned, standsStill);
    switch (finding.cause) {
    case Cause::Stuck:
        return Problem::Kind::Stalled;
    case Cause::NoMembers:
        return Problem::Kind::Stopped;
    case Cause::Rebalancing:
        return hasStandstill && std::ranges::none_of(concerned, hasMoved) ? Problem::Kind::Stalled
                                                                          : Problem::Kind::Rebalancing;
    case Cause::OpenTransaction:
    case Cause::Unavailable:
        if (!hasStandstill)
            return Problem::Kind::Behind;
        return record.members.isEmpty() && record.hasProtocol ? Problem::Kind::Stopped : Problem::Kind::Stalled;
    default:
        return Problem::Kind::Behind;
    }
}

/// A finding without a time began before Samsa watched, or cannot say when it began.
void dateProblem(Problem& problem, const Finding& finding, const GroupRecord& record) {
    constexpr qint64 kFirstMinutesMs = 10 * 60'000LL;
    const auto concerned = progressIn(record, finding.partitions);
    qint64 startMs = finding.sinceMs;
    if (isStandstill(problem.kind) && !concerned.isEmpty()) {
        // Members may have left long before the first message had to wait.
        qint64 waitingSinceMs = record.nowMs;
        for (const Progress* progress : concerned)
            waitingSinceMs = std::min(waitingSinceMs, standingSinceMs(*progress));
        if (problem.kind == Problem::Kind::Stopped || startMs == 0)
            startMs = std::max(startMs, waitingSinceMs);
    } else if (startMs == 0 && record.nowMs - record.resumedMs > kFirstMinutesMs) {
        startMs = record.nowMs;
    }
    problem.beganEarlier = startMs <= record.resumedMs;
    problem.startMs = std::max(startMs, record.resumedMs);
}

Problem problemOfFinding(const Finding& finding, const Diagnosis& diagnosis, const GroupRecord& record) {
    Problem problem{.kind = kindOfFinding(finding, record),
                    .subject = record.group,
                    .cause = recordedCauseOf(finding),
                    .amount = static_cast<double>(std::max<qint64>(0, diagnosis.lag.value)),
                    .partitions = finding.partitions};
    problem.isSevere = problem.kind == Problem::Kind::Stalled || stateOf(finding.cause) == u"error";
    if (problem.kind == Problem::Kind::Rebalancing)
        problem.amount = finding.figures[u"rebalances"].toDouble(finding.figures[u"departures"].toDouble(1));
    dateProblem(problem, finding, record);
    return problem;
}

/// Whether each partition of a standstill has been read since, or has nothing left to read.
bool hasLeftStandstill(const Problem& problem, const GroupRecord& record, qint64 movedAfterMs) {
    return std::ranges::all_of(progressIn(record, problem.partitions), [&](const Progress* progress) {
        if (progress->lag < 0)
            return false;
        const timeline::Trail& commits = progress->commits;
        return !hasWaitingMessages(record, *progress) ||
               standingSinceMs(*progress) > std::max(movedAfterMs, commits.firstMs());
    });
}

/// A lag that falls after a wave of traffic has not come down yet.
bool hasLagComeDown(const Problem& problem, const Diagnosis& diagnosis, const GroupRecord& record) {
    constexpr double kPartOfPeak = 5;
    const auto isKnown = [](const Progress* progress) { return progress->lag >= 0; };
    return diagnosis.lag.value >= 0 && std::ranges::all_of(progressIn(record, problem.partitions), isKnown) &&
           static_cast<double>(diagnosis.lag.value) <= problem.amount / kPartOfPeak;
}

/// Whether the last reading shows all of the group. A partition whose topic was deleted has no log.
bool isInSight(const Hearing& hearing, const GroupRecord& record) {
    return record.disturbedMs < record.nowMs && std::ranges::none_of(
                                                    record.partitions,
                                                    [&](const Progress& progress) {
                                                        return progress.lag < 0 &&
                                                               hearing.timeline.logOf(progress.partition) != nullptr;
                                                    });
}

/// The diagnosis's cause for the topics that the group still reads.
Cause causeBesideLeftOver(const Diagnosis& diagnosis, const GroupRecord& record) {
    if (!isLeftOver(record, diagnosis.progress()))
        return diagnosis.progress().cause;
    for (const Cause cause : {Cause::Unknown, Cause::Harmless}) {
        if (std::ranges::count(diagnosis.partitions, cause, &PartitionVerdict::cause) > 0)
            return cause;
    }
    return Cause::None;
}

/// For a diagnosis that is not alarming. Commits and a small lag are evidence even when the diagnosis has no word yet.
bool looksRecovered(const Problem& problem, const Diagnosis& diagnosis, const GroupRecord& record) {
    const Finding& finding = diagnosis.progress();
    const Cause cause = causeBesideLeftOver(diagnosis, record);
    if (cause == Cause::None)
        return true;
    if (diagnosis.lag.value < 0 || diagnosis.lag.certainty.kind >= Certainty::Kind::Stale)
        return false;
    const bool isHarmless = cause == Cause::Harmless;
    if (isStandstill(problem.kind))
        return hasLeftStandstill(problem, record, isHarmless ? problem.startMs : record.nowMs - kStandstillMs);
    if (problem.kind == Problem::Kind::Rebalancing)
        return isHarmless;
    const QString reason = finding.figures[u"reason"].toString();
    // A lag that is higher than ever has not recovered, even if the group has worked off such waves before.
    const bool isStillRising = reason == u"waves" && static_cast<double>(diagnosis.lag.value) > problem.amount;
    return (isHarmless && reason != u"catching-up" && !isStillRising) || hasLagComeDown(problem, diagnosis, record);
}

/// Whether the record should keep its kind and cause, although the diagnosis now names others.
bool keepsItsWords(const Problem& open, const Problem& seen, const GroupRecord& record, qint64 differsForMs) {
    constexpr qint64 kCauseSettlesMs = 3 * 60'000LL;
    // A broker's outage hides the problem that the group already had.
    if (seen.cause == nameOf(Cause::Unavailable) && seen.cause != open.cause)
        return isStandstill(open.kind) || !isStandstill(seen.kind);
    if (open.kind == Problem::Kind::Stalled && seen.kind == Problem::Kind::Stopped)
        return record.nowMs - std::max(record.membersChangedMs, record.resumedMs) < kRestartBackoffMaxMs;
    if (isStandstill(seen.kind))
        return open.kind == seen.kind && differsForMs < kCauseSettlesMs && open.cause != problems::details::kNoCommits;
    if (isStandstill(open.kind))
        return !hasLeftStandstill(open, record, record.nowMs - kStandstillMs);
    return differsForMs < kCauseSettlesMs;
}

/// A crash loop looks like a stop until its attempts are seen, so it has had its kind since that stop began.
void dateCrashLoop(Problem& seen, const Problem& open, const Finding& finding) {
    const bool isCrashLoop = finding.cause == Cause::Stuck && finding.figures.contains(u"departures");
    if (!isCrashLoop || open.kind != Problem::Kind::Stopped || open.seenMs - open.kindSinceMs() > kRestartBackoffMaxMs)
        return;
    seen.kindChangedMs = open.kindSinceMs();
    seen.kindChangedEarlier = open.kindBeganEarlier();
}

/// If the offsets advanced while Samsa did not watch, a standstill that it finds afterwards is another one.
void endStandstillOfBreak(const Hearing& hearing, const GroupRecord& record, qint64 resumedMs) {
    const Problem* open = hearing.problems.find(Problem::Kind::Stalled, record.group);
    if (open == nullptr || !isStandstill(open->kind) || open->seenMs >= resumedMs)
        return;
    // Nothing can be compared unless the offsets were saved during the standstill.
    const bool hasOlderOffsets = open->seenMs < hearing.timeline.resumedMs &&
                                 timeline::lastReadingBeforeBreakMs(hearing.timeline) < open->kindSinceMs();
    if (record.fromMs > open->seenMs || hasOlderOffsets)
        return;
    const auto concerned = progressIn(record, open->partitions);
    const qint64 unwatchedMs = std::max(open->seenMs, hearing.timeline.breakMs);
    const auto advanced = std::ranges::count_if(concerned, [&](const Progress* progress) {
        return progress->commits.stillSinceMs() > unwatchedMs && progress->resetMs <= open->seenMs;
    });
    // One commit shows that a stopped group has run. A stalled one may get further in some partitions.
    if (advanced > 0 && (open->kind == Problem::Kind::Stopped || advanced == concerned.size()))
        hearing.problems.reportGone(Problem::Kind::Stalled, record.group, resumedMs - 1);
}

} // namespace

void ProgressJudge::conclude(Look& look, const Hearing& hearing, const GroupRecord& record,
                             const Diagnosis& diagnosis) {
    const Problem* open = hearing.problems.find(Problem::Kind::Stalled, record.group);
    const qint64 differsSinceMs = look.differsSinceMs > 0 ? look.differsSinceMs : hearing.nowMs;
    const bool isStopped = open != nullptr && open->kind == Problem::Kind::Stopped;
    look = {.atMs = hearing.nowMs,
            .isOfLeftOver = isStopped && (look.isOfLeftOver || countLeftOver(record, open->partitions) > 0)};
    look.isUndecided = diagnosis.progress().cause == Cause::Unknown;
    const Finding* finding = decisiveFinding(diagnosis, record);
    const bool findsLeftOver = finding != nullptr && isLeftOver(record, *finding);
    // A left-over topic never recovers, so it shares no record with another trouble, and waits until that has ended.
    if (finding != nullptr && (!findsLeftOver || open == nullptr || isStopped)) {
        look.problem = problemOfFinding(*finding, diagnosis, record);
        if (std::exchange(look.isOfLeftOver, findsLeftOver) && !findsLeftOver) {
            hearing.problems.reportGone(Problem::Kind::Stopped, record.group, look.problem->startMs - 1);
            return;
        }
        if (open != nullptr)
            dateCrashLoop(*look.problem, *open, *finding);
        const bool differs =
            open != nullptr && (open->kind != look.problem->kind || open->cause != look.problem->cause);
        if (differs && keepsItsWords(*open, *look.problem, record, hearing.nowMs - differsSinceMs)) {
            const double amount = open->kind == look.problem->kind ? look.problem->amount : open->amount;
            look.problem = *open;
            look.problem->amount = amount;
            look.differsSinceMs = differsSinceMs;
        }
    } else if (open != nullptr) {
        look.isFine = isInSight(hearing, record) && looksRecovered(*open, diagnosis, record);
        const bool isStillBehind =
            !look.isFine && open->kind == Problem::Kind::Behind && diagnosis.progress().cause == Cause::Harmless;
        if (isStillBehind)
            look.problem = *open;
    }
}

void ProgressJudge::judge(const Hearing& hearing, const session::GroupsSnapshot& groups, const Diagnose& diagnose) {
    QHash<QString, Look> looks;
    for (const session::Group& group : groups.groups) {
        const GroupRecord* record = hearing.timeline.groupOf(group.id);
        // A record from before a break says nothing about the present.
        if (record == nullptr || record->nowMs < hearing.timeline.resumedMs || awaitsOffsets(group))
            continue;
        const qint64 resumedMs = std::max(record->resumedMs, hearing.timeline.resumedMs);
        const auto isTroubled = [&] { return hearing.problems.find(Problem::Kind::Stalled, group.id) != nullptr; };
        if (isTroubled() && m_looks.value(group.id).atMs < resumedMs)
            endStandstillOfBreak(hearing, *record, resumedMs);
        const bool hasProblem = isTroubled();
        if (!hasProblem && (group.isReplay || !needsDiagnosis(hearing, *record)))
            continue;
        Look& look = looks[group.id] = m_looks.value(group.id);
        const bool isAfterBreak = look.atMs < resumedMs;
        const qint64 ageMs = hearing.nowMs - look.atMs;
        if (isAfterBreak || look.knownFromMs != record->resumedMs || ageMs < 0 ||
            ageMs >= diagnosisIntervalMs(*record, hasProblem, m_looks.size()))
            conclude(look, hearing, *record, *diagnose(group.id));
        look.knownFromMs = record->resumedMs;
        if (look.problem)
            hearing.problems.report(*look.problem, hearing.nowMs);
        else if (look.isFine && isInSight(hearing, *record))
            hearing.problems.reportFine(Problem::Kind::Stalled, group.id, hearing.nowMs);
    }
    m_looks = std::move(looks);
}

} // namespace models::diagnosis
