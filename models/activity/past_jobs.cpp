#include "models/activity/past_jobs.h"

#include "models/activity/misdated_times.h"
#include "models/past/arrivals.h"
#include "models/problems/problem_log.h"
#include "models/timeline/last_break.h"

#include <algorithm>
#include <ranges>

namespace models::activity {

using series::kMinuteMs;
using series::Piece;
using series::Pieces;

namespace {

constexpr qint64 kLeadUpMs = 15 * kMinuteMs;

/// The diagnosis needs the timeline, so a watched time that is missing from it must be read like a gap.
Pieces piecesInTimeline(Pieces watched, const timeline::Timeline& timeline) {
    const qint64 untilMs = timeline::lastReadingBeforeBreakMs(timeline);
    watched.removeIf([untilMs](const Piece& piece) { return piece.startMs >= untilMs; });
    if (!watched.isEmpty() && watched.last().endMs > untilMs)
        watched.last() = series::partOf(watched.last(), watched.last().startMs, untilMs);
    return watched;
}

/// Where a watched line stops and resumes within the period, oldest first.
QList<qint64> watchedEdgesMs(const Pieces& pieces, const past::Period& period) {
    QList<qint64> edgesMs;
    for (const Piece& piece : series::overlapping(pieces, period.fromMs, period.toMs)) {
        if (piece.source != series::Source::Watched)
            continue;
        if (!edgesMs.isEmpty() && edgesMs.last() == piece.startMs)
            edgesMs.last() = piece.endMs;
        else
            edgesMs << piece.startMs << piece.endMs;
    }
    edgesMs.removeIf([&period](qint64 timeMs) { return timeMs <= period.fromMs || timeMs >= period.toMs; });
    return edgesMs;
}

GroupPast withoutWatchedProblems(GroupPast past, const Pieces& watched, qint64 watchedSinceMs) {
    past.problems.removeIf([&](const auto& problem) { return wasWatchedThroughout(problem, watched, watchedSinceMs); });
    return past;
}

} // namespace

series::SeriesKey clusterKey() {
    return {series::Quantity::MessagesPerSecond, series::Scope::Cluster, {}};
}

series::SeriesKey topicKey(const QString& topic) {
    return {series::Quantity::MessagesPerSecond, series::Scope::Topic, topic};
}

series::PiecesByKey watchedPieces(const PastJob& job, const QList<series::SeriesKey>& keys, qint64 earlierMs) {
    auto all = job.reconstructor->readWatched(job.cluster, keys, job.period.fromMs - earlierMs, job.period.toMs);
    for (const auto& [key, recent] : job.recent.asKeyValueRange()) {
        Pieces& pieces = all[key];
        if (recent.isEmpty())
            continue;
        const qint64 seamMs = recent.first().startMs;
        pieces.removeIf([seamMs](const Piece& piece) { return piece.startMs >= seamMs; });
        if (!pieces.isEmpty())
            pieces.last() = series::partOf(pieces.last(), pieces.last().startMs, seamMs);
        pieces += recent;
    }
    return all;
}

QList<past::Period> gapsIn(const Pieces& watched, const past::Period& period, qint64 watchedSinceMs) {
    constexpr qint64 kGapMinMs = 20'000;
    constexpr qint64 kFirstReadingsMs = 2 * kMinuteMs;
    constexpr qsizetype kGapsMax = 12;
    const qint64 apartMinMs = std::max(kLeadUpMs, 2 * period.stepMs);
    const qint64 toMs = std::min(period.toMs, watchedSinceMs);
    QList<past::Period> gaps;
    qint64 laterMs = toMs;
    const auto noteGapFrom = [&](qint64 timeMs) {
        if (laterMs - timeMs < kGapMinMs)
            return;
        const qint64 fromMs = period.fromMs + (timeMs - period.fromMs) / period.stepMs * period.stepMs;
        if (!gaps.isEmpty() && (gaps.last().fromMs - laterMs < apartMinMs || gaps.size() == kGapsMax))
            gaps.last().fromMs = fromMs;
        else // Not every series begins at the same moment.
            gaps.append({fromMs, toMs - laterMs < kFirstReadingsMs ? toMs : laterMs, period.stepMs});
    };
    for (const Piece& piece : series::overlapping(watched, period.fromMs, toMs) | std::views::reverse) {
        if (piece.source != series::Source::Watched)
            continue;
        noteGapFrom(piece.endMs);
        laterMs = piece.startMs;
    }
    noteGapFrom(period.fromMs);
    return gaps;
}

bool wasWatchedThroughout(const problems::Problem& problem, const Pieces& watched, qint64 watchedSinceMs) {
    return !problem.isOpen() && gapsIn(watched, {problem.startMs, problem.endMs, kMinuteMs}, watchedSinceMs).isEmpty();
}

Result<TopicActivity> readActivity(PastJob& job, const QString& topic, const QStringList& readers) {
    return job.reconstructor->readActivity({.topic = topic,
                                            .period = job.period,
                                            .written = watchedPieces(job, {topicKey(topic)}).value(topicKey(topic)),
                                            .watched = job.watched,
                                            .readers = [&readers] { return readers; },
                                            .watchedSinceMs = job.resumedMs},
                                           job.budget);
}

Result<QList<Filling>> readTopicGaps(PastJob& job, const QStringList& topics) {
    QList<series::SeriesKey> keys;
    for (const QString& topic : topics)
        keys.append(topicKey(topic));
    const auto watched = watchedPieces(job, keys);
    // One request asks about a time for all topics, so they share their lookups.
    QHash<QString, QList<past::Period>> gaps;
    QList<qint64> timesMs;
    for (const QString& topic : topics)
        for (const past::Period& gap : gapsIn(watched.value(topicKey(topic)), job.period, job.watchedSinceMs)) {
            gaps[topic].append(gap);
            timesMs += gap.boundaries();
        }
    if (gaps.isEmpty())
        return {};
    std::ranges::sort(timesMs);
    timesMs.erase(std::unique(timesMs.begin(), timesMs.end()), timesMs.end());
    past::TopicLogs logs = TRY(job.reconstructor->readTopics(gaps.keys(), timesMs, job.budget));
    for (past::TopicLog& log : logs) {
        past::noteEarlierTopic(log, watched.value(topicKey(log.topic)));
        past::noteArrivals(log, {job.watched.get(), watched.value(topicKey(log.topic))});
        job.mayKnowMoreLater = job.mayKnowMoreLater || past::mayKnowMoreLater(log);
    }
    QList<Filling> fillings;
    for (const past::TopicLog& log : std::as_const(logs))
        for (const past::Period& gap : gaps.value(log.topic)) {
            const series::SeriesKey key = topicKey(log.topic);
            const series::Reconstruction written = past::writtenIn(logs, past::partitionsOf(log), gap);
            fillings.append({key, gap.fromMs, gap.toMs, withoutMisdated(written, watched.value(key))});
        }
    return fillings;
}

Result<QList<Filling>> readTrafficGaps(PastJob& job, const QStringList& topics) {
    const Pieces watched = watchedPieces(job, {clusterKey()}).value(clusterKey());
    const auto gaps = gapsIn(watched, job.period, job.watchedSinceMs);
    if (gaps.isEmpty())
        return {};
    QList<qint64> timesMs;
    for (const past::Period& gap : gaps | std::views::reverse)
        timesMs += gap.boundaries();
    const past::TopicLogs logs = TRY(job.reconstructor->readTopics(topics, timesMs, job.budget));
    QList<client::TopicPartition> partitions;
    for (const past::TopicLog& log : logs) {
        partitions += past::partitionsOf(log);
        job.mayKnowMoreLater = job.mayKnowMoreLater || past::mayKnowMoreLater(log);
    }
    QList<Filling> fillings;
    for (const past::Period& gap : gaps)
        fillings.append(
            {clusterKey(), gap.fromMs, gap.toMs, withoutMisdated(past::writtenIn(logs, partitions, gap), watched)});
    return fillings;
}

Result<void> readGroupGaps(PastJob& job, const GroupGaps& gaps) {
    const series::SeriesKey key = timeline::Timeline::writtenKey(gaps.group);
    const series::SeriesKey readKey{series::Quantity::ReadPerSecond, series::Scope::Group, gaps.group};
    const series::PiecesByKey lines = watchedPieces(job, {key, readKey}, kRhythmShowsMs);
    const Pieces watched = lines.value(key);
    QList<past::Period> periods = gapsIn(watched, job.period, job.watchedSinceMs);
    const qint64 leadUpMs = series::roundedDown(job.watchedSinceMs - kLeadUpMs, job.period.stepMs);
    if (!periods.isEmpty() && periods.first().toMs == job.watchedSinceMs)
        periods.first().fromMs = std::min(periods.first().fromMs, leadUpMs);
    else if (gaps.needsLeadUp)
        periods.prepend(past::Period::rounded(job.watchedSinceMs - kLeadUpMs, job.watchedSinceMs));
    for (const past::Period& period : std::as_const(periods)) {
        const Reconstructor::GroupQuestion question{
            .group = gaps.group,
            .period = period,
            .onsetWithinMs = period.toMs == job.watchedSinceMs ? gaps.onsetWithinMs : kRhythmShowsMs,
            .takePart = [&gaps](const GroupPast& part) { gaps.take(part, false); },
            .watched = job.watched,
            .watchedEdgesMs = watchedEdgesMs(lines.value(readKey), period)};
        GroupPast past = TRY(job.reconstructor->readGroup(question, job.budget));
        past.series[key] = withoutMisdated(past.series.value(key), watched);
        job.mayKnowMoreLater = job.mayKnowMoreLater || past.mayKnowMoreLater;
        gaps.take(withoutWatchedProblems(past, watched, job.watchedSinceMs), true);
    }
    return {};
}

Result<qint64> readClusterGaps(PastJob& job, QList<Reconstructor::SeenGroup> groups,
                               const std::function<void(const GroupPast&)>& take) {
    if (groups.isEmpty())
        return job.period.fromMs;
    qint64 knownSinceMs = job.period.fromMs;
    // A time that lies ahead comes from a wrong clock.
    if (const auto [fromMs, toMs] = job.reconstructor->readCoverage(job.cluster);
        toMs > job.period.fromMs && toMs <= job.watchedSinceMs) {
        knownSinceMs = fromMs;
        job.period.fromMs = toMs;
    }
    const Pieces watched = watchedPieces(job, {clusterKey()}, kRhythmShowsMs).value(clusterKey());
    const auto takeUnwatched = [&](const GroupPast& past) {
        take(withoutWatchedProblems(past, watched, job.watchedSinceMs));
    };
    const Pieces inTimeline = job.watched ? piecesInTimeline(watched, *job.watched) : watched;
    for (const past::Period& gap : gapsIn(inTimeline, job.period, job.watchedSinceMs)) {
        if (gap.toMs < job.watchedSinceMs) // Only the newest gap can date a present backlog.
            for (Reconstructor::SeenGroup& group : groups)
                group.hasBacklog = false;
        const auto coverage = TRY(job.reconstructor->readGroups(
            {groups, gap.fromMs - kLeadUpMs, gap.toMs, job.watched, takeUnwatched}, job.budget));
        job.mayKnowMoreLater = job.mayKnowMoreLater || coverage.mayKnowMoreLater;
        if (coverage.sinceMs == 0 && gap.toMs == job.watchedSinceMs)
            return 0;
        if (coverage.sinceMs == 0 || coverage.sinceMs > gap.fromMs) {
            knownSinceMs = coverage.sinceMs == 0 ? gap.toMs : coverage.sinceMs;
            break;
        }
    }
    if (!job.mayKnowMoreLater)
        job.reconstructor->saveCoverage(job.cluster, knownSinceMs, job.watchedSinceMs);
    return knownSinceMs;
}

void recordProblems(QList<problems::Problem>& found, problems::ProblemLog& log, qint64 nowMs) {
    constexpr qint64 kSeenAgainMs = 5 * kMinuteMs;
    for (const problems::Problem& problem : std::exchange(found, {})) {
        const problems::Problem* open = log.find(problem.kind, problem.subject);
        const bool isConfirmed = !problem.isOpen() || (open != nullptr && open->seenMs >= problem.seenMs);
        // A short one that is never seen again may only come from a cluster whose clock is behind.
        if (!isConfirmed && nowMs - problem.seenMs < kSeenAgainMs)
            found.append(problem);
        else if (isConfirmed || problem.seenMs - problem.startMs >= kSeenAgainMs)
            log.takePast(problem);
    }
}

} // namespace models::activity
