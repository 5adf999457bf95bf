#include "models/session/commit_step.h"

#include <algorithm>

namespace models::session {
namespace {

/// A consumer that reads steadily never commits more than this many times its largest recent step.
constexpr qint64 kStepsPlausible = 2;

bool isReadingSteadily(const timeline::Trail& commits, const RecentSteps& steps, qint64 nowMs) {
    constexpr qint64 kPauseMs = 30'000;
    return steps.largest > 0 && nowMs - commits.stillSinceMs() <= std::max(kPauseMs, 2 * steps.apartMs);
}

/// The step passes the start of the log. The messages before that are gone, but they may have been read first.
std::optional<Step> explainPassedStart(const timeline::Progress& before, const GroupPartition& seen, qint64 resumedMs,
                                       qint64 nowMs) {
    const qint64 from = before.commits.last();
    const RecentSteps steps = recentStepsOf(before.commits, resumedMs);
    const bool wasReading = isReadingSteadily(before.commits, steps, nowMs);
    const qint64 plausible = kStepsPlausible * steps.largest;
    if (wasReading && seen.committed - from <= plausible)
        return std::nullopt;
    // Kafka Streams deletes what it has read from its repartition topics, right up to its commit.
    const bool wasPurged = seen.partition.topic.endsWith(u"-repartition") || seen.committed == seen.begin;
    const bool wasFarBehind = steps.largest > 0 && before.lag > plausible;
    if (before.deletedUnread == 0 && !wasPurged && steps.largest == 0)
        return Step(); // Without the size of its commits, reading and expiry look alike.
    if (before.deletedUnread == 0 && (wasPurged || !wasFarBehind))
        return std::nullopt;

    // A consumer continues at the start of the log, or at its end if auto.offset.reset says so.
    Step step{.expired = seen.begin - from};
    const qint64 rest = seen.committed - seen.begin;
    if (wasReading)
        (rest <= plausible ? step.read : step.skipped) = rest;
    return step;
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
        if (points[i].timeMs != resumedMs && points[i].timeMs - points[i - 1].timeMs < kUnwatchedMs)
            steps.largest = std::max(steps.largest, points[i].offset - points[i - 1].offset);
        const bool isTimed = laterMs > 0 && laterMs != resumedMs && points[i].timeMs != resumedMs;
        if (const qint64 apartMs = laterMs - points[i].timeMs; isTimed && timed++ < kStepsTimed)
            steps.apartMs = steps.apartMs == 0 ? apartMs : std::min(steps.apartMs, apartMs);
        laterMs = points[i].timeMs;
        ++found;
    }
    return steps;
}

Step explainStep(const timeline::Progress& before, const GroupPartition& seen, Committer committer, qint64 resumedMs,
                 qint64 nowMs) {
    const qint64 from = before.commits.last();
    const qint64 length = seen.committed - from;
    if (resumedMs == nowMs) // Anything may have happened, but what was gone before the break was not read in it.
        return {.expired = before.memberId.isEmpty() ? std::min(length, before.deletedUnread) : 0};
    if (from < seen.begin && seen.committed >= seen.begin) {
        if (committer == Committer::Tool)
            return {.expired = seen.begin - from, .skipped = seen.committed - seen.begin};
        if (const auto step = explainPassedStart(before, seen, resumedMs, nowMs))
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

} // namespace models::session
