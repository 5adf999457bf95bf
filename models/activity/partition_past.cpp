#include "models/activity/partition_past.h"

#include <algorithm>

namespace models::activity {

using timeline::Trail;

namespace {

Trail risingTrail(QList<Trail::Point> points) {
    std::ranges::stable_sort(points, {}, &Trail::Point::timeMs);
    Trail trail;
    for (const auto& point : std::as_const(points))
        trail.note(point.timeMs, std::max(trail.last(), point.offset));
    return trail;
}

/// Compaction removes the messages that a lookup should have found, so only those that it did find prove an end.
Trail provenEndsOf(const past::TopicLog& log, int partition, const Trail& known) {
    QList<Trail::Point> points =
        log.facts.isCompacted.value_or(false) || log.hasGaps ? QList<Trail::Point>() : known.points;
    for (const auto& lookup : log.partitions.value(partition).lookups)
        if (lookup.timestampMs >= 0)
            points.append({lookup.timestampMs + 1, lookup.offset + 1});
    return risingTrail(points);
}

/// A standstill may have begun before the oldest end that is known, because retention has deleted its first messages.
/// It then counts from its last commit, and not from that end.
Trail leastEndsOf(const past::TopicLog& log, int partition, const Trail& known, const QList<past::Commit>& commits) {
    constexpr qint64 kStandstillMs = 60'000, kMarkersMax = 2;
    const Trail proven = provenEndsOf(log, partition, known);
    QList<Trail::Point> points = proven.points;
    for (qsizetype i = 0; i < commits.size(); ++i) {
        const past::Commit& commit = commits[i];
        const qint64 untilMs = i + 1 < commits.size() ? commits[i + 1].timeMs : log.facts.readMs;
        const auto next = std::ranges::upper_bound(proven.points, commit.timeMs, {}, &Trail::Point::timeMs);
        if (commit.offset >= 0 && next != proven.points.end() && untilMs - next->timeMs >= kStandstillMs &&
            next->offset > commit.offset + kMarkersMax + 1 && !past::endAt(log, partition, commit.timeMs))
            points.append({commit.timeMs, commit.offset + kMarkersMax + 1});
    }
    return risingTrail(points);
}

} // namespace

PartitionPast::PartitionPast(const past::TopicLog& log, int partition, QList<past::Commit> commits, bool isExact)
    : m_log(&log)
    , m_partition(partition)
    , m_commits(std::move(commits))
    , m_isExact(isExact)
    , m_ends(past::knownEnds(log, partition))
    , m_leastEnds(leastEndsOf(log, partition, m_ends, m_commits)) {}

const past::Commit* PartitionPast::commitAt(qint64 timeMs) const {
    const auto next = std::ranges::upper_bound(m_commits, timeMs, {}, &past::Commit::timeMs);
    return next == m_commits.begin() ? nullptr : &*std::prev(next);
}

std::optional<qint64> PartitionPast::lagAt(qint64 timeMs) const {
    constexpr qint64 kClocksApartMs = 2 * series::kMinuteMs;
    const past::Commit* commit = commitAt(timeMs);
    const auto end = past::endAt(*m_log, m_partition, timeMs);
    if (commit == nullptr || commit->offset < 0 || !end)
        return std::nullopt;
    // A group cannot have read what was written much later. The timestamps are wrong, or the topic was recreated.
    const auto later = std::ranges::lower_bound(m_ends.points, timeMs + kClocksApartMs, {}, &Trail::Point::timeMs);
    const qint64 present = m_log->facts.partitions.value(m_partition).end;
    if (commit->offset > (later == m_ends.points.end() ? std::max(*end, present) : later->offset) &&
        timeMs + kClocksApartMs < m_log->facts.readMs)
        return std::nullopt;
    return std::max<qint64>(0, *end - commit->offset);
}

std::optional<qint64> PartitionPast::behindMsAt(qint64 timeMs, qint64 stepMs) const {
    const auto lag = lagAt(timeMs);
    if (!lag || *lag == 0)
        return lag;
    const qint64 unread = commitAt(timeMs)->offset;
    // The trail has the time of each message that a lookup found, as the last point with that offset.
    const auto next = std::ranges::upper_bound(m_ends.points, unread, {}, &Trail::Point::offset);
    if (next == m_ends.points.begin())
        return std::nullopt;
    const Trail::Point& before = *std::prev(next);
    const bool isFound = before.offset == unread && next - m_ends.points.begin() > 1 && (next - 2)->offset == unread;
    const qint64 apartMs = next == m_ends.points.end() ? 0 : next->timeMs - before.timeMs;
    if (!isFound && apartMs > 2 * stepMs && apartMs > (timeMs - before.timeMs) * 3 / 5)
        return std::nullopt;
    return std::max<qint64>(0, timeMs - (isFound ? before.timeMs : m_ends.timeOf(unread + 1)));
}

qint64 PartitionPast::cautiousEndAt(qint64 timeMs) const {
    const auto next = std::ranges::upper_bound(m_leastEnds.points, timeMs, {}, &Trail::Point::timeMs);
    if (next == m_leastEnds.points.begin())
        return 0;
    const qint64 least = std::prev(next)->offset;
    const past::Commit* later = next == m_leastEnds.points.end() ? nullptr : commitAt(next->timeMs);
    const bool waitsThroughout = later != nullptr && later->offset >= 0 && later->offset < least;
    return waitsThroughout ? static_cast<qint64>(m_leastEnds.at(timeMs)) : least;
}

QList<std::pair<qint64, qint64>> PartitionPast::doubtfulSteps() const {
    constexpr qsizetype kNeighbours = 4;
    constexpr qint64 kTimesLarger = 3, kStepMin = 100;
    const qint64 begin = m_log->facts.partitions.value(m_partition).begin;
    const auto stepAt = [this](qsizetype i) {
        const bool isStep = i > 0 && i < m_commits.size() && m_commits[i - 1].offset >= 0;
        return isStep ? m_commits[i].offset - m_commits[i - 1].offset : 0;
    };
    QList<std::pair<qint64, qint64>> steps;
    for (qsizetype i = 1; i < m_commits.size(); ++i) {
        if (m_commits[i - 1].offset >= begin || stepAt(i) < kStepMin)
            continue;
        qint64 usual = 0;
        for (qsizetype distance = 1; distance <= kNeighbours; ++distance)
            usual = std::max({usual, stepAt(i - distance), stepAt(i + distance)});
        if (stepAt(i) > kTimesLarger * usual)
            steps.append({m_commits[i - 1].timeMs, m_commits[i].timeMs});
    }
    return steps;
}

QList<qint64> PartitionPast::standstillsMs(qint64 fromMs, qint64 toMs) const {
    constexpr qint64 kPauseMinMs = 30'000;
    QList<std::pair<double, qint64>> found;
    for (qsizetype i = 0; i < m_commits.size(); ++i) {
        const past::Commit& commit = m_commits[i];
        const qint64 untilMs = i + 1 < m_commits.size() ? std::min(toMs, m_commits[i + 1].timeMs) : toMs;
        if (commit.offset < 0 || untilMs <= fromMs || untilMs - commit.timeMs < kPauseMinMs)
            continue;
        if (const double waiting = m_ends.at(untilMs - kPauseMinMs / 2) - static_cast<double>(commit.offset);
            waiting >= 1)
            found.append({waiting, commit.timeMs});
    }
    std::ranges::sort(found, std::greater());
    QList<qint64> timesMs;
    for (const auto& [waiting, timeMs] : std::as_const(found))
        timesMs.append(timeMs);
    return timesMs;
}

} // namespace models::activity
