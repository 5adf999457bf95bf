#include "models/session/group_verdict.h"

#include <algorithm>
#include <cmath>

namespace models::session {

using problems::Problem;

namespace {

constexpr qint64 kPaceMs = 60'000, kRecentMs = 20'000;

/// Completes the verdict on a partition in which messages wait after a commit.
void assessWaiting(GroupPartition& partition, const timeline::Progress& progress, qint64 nowMs) {
    constexpr qint64 kRewindStillMaxMs = 5 * 60'000;
    const timeline::Trail& commits = progress.commits;
    if (commits.isEmpty())
        return;
    Assessment& judgement = partition.judgement;
    const qint64 first = commits.points.first().offset;
    const bool isReadingAgain = progress.resetMs == commits.firstMs() && progress.clearMs < progress.resetMs &&
                                partition.committed < first + progress.resetBy;
    if (isReadingAgain && nowMs - commits.stillSinceMs() <= kRewindStillMaxMs) {
        judgement.verdict = Verdict::Rewind;
        judgement.sinceMs = progress.resetMs;
        judgement.before = first + progress.resetBy;
        judgement.after = first;
    } else if (commits.last() > first || progress.clearMs > 0) {
        judgement.verdict = Verdict::Ok;
    }
}

std::vector<std::array<qint64, 3>> samplesOf(const Group& group, const timeline::GroupRecord& record,
                                             const timeline::Timeline& timeline) {
    const qint64 nowMs = record.nowMs;
    qint64 fromMs = std::max(record.resumedMs, nowMs - kPaceMs);
    for (const auto& progress : record.partitions)
        fromMs = std::max(fromMs, progress.commits.firstMs());
    std::vector<std::array<qint64, 3>> samples;
    for (const qint64 timeMs : {fromMs, std::max(fromMs, nowMs - kRecentMs), nowMs}) {
        double written = 0, read = 0;
        for (const auto& progress : record.partitions) {
            if (const auto* log = timeline.logOf(progress.partition))
                written += log->ends.at(nowMs) - log->ends.at(timeMs);
            read += progress.commits.at(nowMs) - progress.commits.at(timeMs);
        }
        samples.push_back({timeMs, group.lag - std::llround(written - read), -std::llround(read)});
    }
    return samples;
}

void concludeVerdict(Group& group) {
    QList<Assessment> assessments;
    for (const auto& partition : std::as_const(group.partitions))
        assessments.append(partition.judgement);
    group.judgement = worstOf(assessments);
    const auto beyondEnd = std::ranges::find_if(assessments, &Assessment::isPastEnd);
    if (beyondEnd != assessments.end() && group.judgement.verdict <= Verdict::Ok)
        group.judgement = *beyondEnd;
}

Verdict verdictOf(Problem::Kind kind) {
    if (kind == Problem::Kind::Stalled)
        return Verdict::Stall;
    return kind == Problem::Kind::Stopped ? Verdict::Stop : Verdict::Warn;
}

void showProblem(Group& group, const Problem& problem) {
    if (group.lagCertainty.kind == Certainty::Kind::Stale || group.judgement.isPastEnd())
        return;
    const Verdict verdict = verdictOf(problem.kind);
    const QSet<client::TopicPartition> named(problem.partitions.begin(), problem.partitions.end());
    QList<Assessment> concerned;
    for (auto& partition : group.partitions) {
        if (named.isEmpty() ? partition.lag <= 0 : !named.contains(partition.partition))
            continue;
        Assessment& judgement = partition.judgement;
        judgement.partition = partition.partition;
        judgement.verdict = verdict;
        judgement.sinceMs = problem.startMs;
        judgement.before = 0;
        judgement.after = std::max<qint64>(0, partition.lag);
        concerned.append(judgement);
    }
    group.judgement =
        concerned.isEmpty() ? Assessment{.verdict = verdict, .sinceMs = problem.startMs} : worstOf(concerned);
}

} // namespace

void deriveVerdict(Group& group, const timeline::Timeline& timeline, qint64 nowMs) {
    const auto* record = timeline.groupOf(group.id);
    if (record != nullptr && group.lagCertainty.kind != Certainty::Kind::Stale) {
        group.commitsWithoutMembers = record->commitsWithoutMembers(nowMs);
        for (auto& partition : group.partitions) {
            partition.judgement.hasReader = partition.judgement.hasReader || group.commitsWithoutMembers;
            if (partition.lag <= 0 || partition.committed < 0 || partition.lagCertainty.kind == Certainty::Kind::Stale)
                continue;
            if (const auto* progress = record->find(partition.partition))
                assessWaiting(partition, *progress, nowMs);
        }
    }
    concludeVerdict(group);
    if (group.lag < 0 || !group.lagCertainty.isUpperBound())
        return;
    if (group.lag == 0) {
        group.pace = GroupPace::UpToDate;
    } else if (record != nullptr) {
        const auto samples = samplesOf(group, *record, timeline);
        group.lagPerSecond = lagGrowth(samples);
        group.pace = paceOf(samples, static_cast<int>(group.members.size()));
    }
    // Between two checkpoints, a job that commits without members only seems to stand still.
    if (group.pace == GroupPace::Stopped && group.commitsWithoutMembers)
        group.pace = GroupPace::Unknown;
}

void showProblems(GroupsSnapshot& groups, const QList<Problem>& problems) {
    QHash<QString, const Problem*> byGroup;
    for (const auto& problem : problems)
        if (problem.isOfProgress())
            byGroup.insert(problem.subject, &problem);
    for (auto& group : groups.groups)
        if (const auto* problem = byGroup.value(group.id))
            showProblem(group, *problem);
}

double lagGrowth(const std::vector<std::array<qint64, 3>>& samples) {
    if (samples.size() < 2)
        return 0;
    const auto& newest = samples.back();
    const auto recent =
        std::ranges::find_if(samples, [&](const auto& sample) { return sample[0] >= newest[0] - kRecentMs; });
    const auto& from = *recent;
    // A lag that falls without a commit was only counted better, or its messages were deleted. That is no progress.
    if (newest[2] == from[2] && newest[1] < from[1])
        return 0;
    return newest[0] > from[0]
               ? static_cast<double>(newest[1] - from[1]) * 1000.0 / static_cast<double>(newest[0] - from[0])
               : 0.0;
}

GroupPace paceOf(const std::vector<std::array<qint64, 3>>& samples, int members) {
    if (samples.empty())
        return GroupPace::Unknown;
    const auto& newest = samples.back();
    if (newest[1] == 0)
        return GroupPace::UpToDate;
    if (samples.size() < 3)
        return GroupPace::Unknown;
    const auto& oldest = samples.front();
    const double seconds = static_cast<double>(newest[0] - oldest[0]) / 1000;
    if (seconds < 5)
        return GroupPace::Unknown;
    const double commits = static_cast<double>(newest[2] - oldest[2]) / seconds;
    const double growth = lagGrowth(samples);
    if (commits <= 0 && (members == 0 || seconds >= 20))
        return GroupPace::Stopped;
    const double lag = static_cast<double>(newest[1]);
    // Within five seconds of its own speed of the end is as close as commits every few seconds can show.
    if (commits > 0 && lag <= commits * 5)
        return GroupPace::UpToDate;
    // A change below two in a hundred of what flows is noise.
    const double noise = std::max(0.5, 0.02 * std::abs(commits));
    if (growth > noise)
        return GroupPace::FallingBehind;
    if (growth < -noise)
        return GroupPace::CatchingUp;
    return GroupPace::Steady;
}

} // namespace models::session
