#include "models/activity/partition_past.h"

#include "models/past/arrivals.h"
#include "models/past/member_changes.h"

#include <QVarLengthArray>
#include <algorithm>
#include <numeric>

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

/// Whether the last message before this end is in one of the ranges.
bool isUndatedEnd(const OffsetRanges& undated, qint64 end) {
    return std::ranges::any_of(undated, [end](const auto& range) { return range.first < end && end <= range.second; });
}

/// Compaction removes the messages that a lookup should have found, so only those that it did find prove an end.
Trail provenEndsOf(const past::TopicLog& log, int partition, const Trail& known, const OffsetRanges& undated) {
    QList<Trail::Point> points =
        log.facts.isCompacted.value_or(false) || log.hasGaps ? QList<Trail::Point>() : known.points;
    for (const auto& lookup : log.partitions.value(partition).lookups)
        if (lookup.timestampMs >= 0)
            points.append({lookup.timestampMs + 1, lookup.offset + 1});
    points.removeIf([&](const Trail::Point& point) { return isUndatedEnd(undated, point.offset); });
    return risingTrail(points);
}

/// The times in which the end stayed where it was, or was looked up in each step.
QList<std::pair<qint64, qint64>> knownTimesOf(const Trail& ends, const OffsetRanges& undated, qint64 stepMs) {
    QList<std::pair<qint64, qint64>> known;
    for (qsizetype i = 1; i < ends.points.size(); ++i) {
        const Trail::Point &before = ends.points[i - 1], &after = ends.points[i];
        const bool isClose = after.offset == before.offset || after.timeMs - before.timeMs <= 2 * stepMs;
        if (!isClose || isUndatedEnd(undated, before.offset))
            continue;
        if (!known.isEmpty() && known.last().second == before.timeMs)
            known.last().second = after.timeMs;
        else
            known.append({std::max<qint64>(1, before.timeMs), after.timeMs});
    }
    return known;
}

/// By how much the commit with this index moved the offset forward.
qint64 stepOf(const QList<past::Commit>& commits, qsizetype index) {
    const bool isStep = index > 0 && index < commits.size() && commits[index - 1].offset >= 0;
    return isStep ? commits[index].offset - commits[index - 1].offset : 0;
}

/// The median of the steps around this one, or 0 without any.
qint64 usualStepAround(const QList<past::Commit>& commits, qsizetype index) {
    constexpr qsizetype kNeighbours = 8;
    QVarLengthArray<qint64, 2 * kNeighbours> steps;
    for (qsizetype i = index - kNeighbours; i <= index + kNeighbours; ++i)
        if (i != index && stepOf(commits, i) > 0)
            steps.append(stepOf(commits, i));
    std::ranges::sort(steps);
    return steps.isEmpty() ? 0 : steps[steps.size() / 2];
}

/// Whether the group reached the oldest remaining message so late that retention may have overtaken it.
bool wasNearLogStart(const past::TopicLog& log, int partition, const QList<past::Commit>& commits) {
    constexpr qint64 kLateMinMs = 60'000;
    const qint64 begin = log.facts.partitions.value(partition).begin;
    const qint64 firstMs = log.partitions.value(partition).firstMessageMs;
    const qint64 halfOfLogMs = std::max(kLateMinMs, (log.facts.readMs - firstMs) / 2);
    // Between two checks of a short retention, the log holds several times as much.
    const qint64 retentionMs = log.facts.retentionMs;
    const qint64 lateMs = firstMs + (retentionMs > 0 ? std::min(halfOfLogMs, retentionMs / 2) : halfOfLogMs);
    for (qsizetype i = commits.size() - 1; firstMs >= 0 && i > 0 && commits[i].timeMs >= lateMs; --i)
        if (commits[i - 1].offset < begin && stepOf(commits, i) > 0)
            return true;
    return false;
}

bool isFarTooLarge(qint64 step, qint64 usual) {
    constexpr qint64 kTimesLarger = 3, kChanceOffsets = 10;
    return step > kTimesLarger * usual + kChanceOffsets;
}

/// Whether a group that had been reading steadily was without members after this commit, and then passed a backlog.
bool wasAwayFromBacklog(const past::GroupSpan& span, const QList<past::Commit>& commits, qsizetype index) {
    constexpr qsizetype kSteadyCommits = 3;
    if (index < kSteadyCommits || !isFarTooLarge(stepOf(commits, index + 1), usualStepAround(commits, index + 1)))
        return false;
    const qint64 steadyFromMs = commits[index - kSteadyCommits].timeMs, lastMs = commits[index].timeMs;
    return lastMs - steadyFromMs <= kSteadyCommits * kCommitPauseMinMs &&
           !past::membersAt(span.members, steadyFromMs).isEmpty() &&
           past::membersAt(span.members, std::midpoint(lastMs, commits[index + 1].timeMs)).isEmpty();
}

/// A standstill may have begun before the oldest end that is known, because retention has deleted its first messages,
/// or all of them. It then counts from its last commit, and not from that end.
Trail leastEndsOf(const PartitionEvidence& evidence, const Trail& proven, const QList<past::Commit>& commits) {
    constexpr qint64 kStandstillMs = 60'000, kMarkersMax = 2;
    const past::TopicLog& log = evidence.log;
    const qint64 begin = log.facts.partitions.value(evidence.partition).begin;
    QList<Trail::Point> points = proven.points;
    for (qsizetype i = 0; i < commits.size(); ++i) {
        const past::Commit& commit = commits[i];
        const qint64 untilMs = i + 1 < commits.size() ? commits[i + 1].timeMs : log.facts.readMs;
        if (commit.offset < 0 || untilMs - commit.timeMs < kStandstillMs ||
            past::endAt(log, evidence.partition, commit.timeMs))
            continue;
        const auto next = std::ranges::upper_bound(proven.points, commit.timeMs, {}, &Trail::Point::timeMs);
        const bool isProven = next != proven.points.end() && untilMs - next->timeMs >= kStandstillMs &&
                              next->offset > commit.offset + kMarkersMax + 1;
        if (isProven || (commit.offset < begin && wasAwayFromBacklog(evidence.span, commits, i)))
            points.append({commit.timeMs, commit.offset + kMarkersMax + 1});
    }
    return risingTrail(points);
}

/// Kafka does not record when it deleted a message, so only the size of a step shows a jump.
QList<std::pair<qint64, qint64>> doubtfulStepsOf(const past::TopicLog& log, int partition,
                                                 const QList<past::Commit>& commits) {
    const qint64 begin = log.facts.partitions.value(partition).begin;
    const bool wasNear = wasNearLogStart(log, partition, commits);
    QList<std::pair<qint64, qint64>> all, large;
    for (qsizetype i = 1; i < commits.size(); ++i) {
        if (commits[i - 1].offset >= begin || stepOf(commits, i) <= 0)
            continue;
        const qint64 usual = usualStepAround(commits, i);
        all.append({commits[i - 1].timeMs, commits[i].timeMs});
        if (wasNear ? stepOf(commits, i) > usual * 3 / 2 + 1 : isFarTooLarge(stepOf(commits, i), usual))
            large.append(all.last());
    }
    // If retention deletes something between every two commits, no step stands out.
    return wasNear && large.isEmpty() ? all : large;
}

} // namespace

PartitionPast::PartitionPast(const PartitionEvidence& evidence, qint64 stepMs, bool isExact)
    : m_log(&evidence.log)
    , m_partition(evidence.partition)
    , m_commits(evidence.commits())
    , m_stepMs(stepMs)
    , m_isExact(isExact)
    , m_undated(undatedOffsets(evidence))
    , m_ends(past::knownEnds(*m_log, m_partition))
    , m_provenEnds(provenEndsOf(*m_log, m_partition, m_ends, m_undated))
    , m_leastEnds(leastEndsOf(evidence, m_provenEnds, m_commits))
    , m_known(knownTimesOf(m_ends, m_undated, stepMs))
    , m_doubtfulSteps(doubtfulStepsOf(*m_log, m_partition, m_commits)) {}

const past::Commit* PartitionPast::commitAt(qint64 timeMs) const {
    const auto next = std::ranges::upper_bound(m_commits, timeMs, {}, &past::Commit::timeMs);
    return next == m_commits.begin() ? nullptr : &*std::prev(next);
}

std::optional<qint64> PartitionPast::lagAt(qint64 timeMs) const {
    constexpr qint64 kClocksApartMs = 2 * series::kMinuteMs;
    const past::Commit* commit = commitAt(timeMs);
    const auto dated = past::datedEndAt(*m_log, m_partition, timeMs);
    if (commit == nullptr || commit->offset < 0 || !dated)
        return std::nullopt;
    const qint64 end = dated->offset;
    if (end > commit->offset && isMisdatedAt(timeMs))
        return std::nullopt;
    // A group cannot have read what was written much later. The timestamps are wrong, or the topic was recreated.
    const auto later = std::ranges::lower_bound(m_ends.points, timeMs + kClocksApartMs, {}, &Trail::Point::timeMs);
    const qint64 present = m_log->facts.partitions.value(m_partition).end;
    if (commit->offset > (later == m_ends.points.end() ? std::max(end, present) : later->offset) &&
        timeMs + kClocksApartMs < m_log->facts.readMs)
        return std::nullopt;
    return std::max<qint64>(0, end - commit->offset);
}

bool PartitionPast::isMisdatedAt(qint64 timeMs) const {
    const auto dated = past::datedEndAt(*m_log, m_partition, timeMs);
    if (!dated || timeMs >= m_log->facts.readMs || past::witnessedEndAt(*m_log, m_partition, timeMs) >= dated->offset)
        return false;
    return dated->dating == past::Dating::Contradicted || isUndatedEnd(m_undated, dated->offset) ||
           (dated->dating == past::Dating::Unconfirmed && readsWithoutWrites(timeMs));
}

bool PartitionPast::readsWithoutWrites(qint64 timeMs) const {
    const auto next = std::ranges::upper_bound(m_ends.points, timeMs, {}, &Trail::Point::timeMs);
    const bool isStill = next != m_ends.points.begin() && next != m_ends.points.end() &&
                         std::prev(next)->offset == next->offset &&
                         next->timeMs - std::prev(next)->timeMs > 2 * kCommitPauseMinMs;
    return isStill && commitAt(timeMs) != commitAt(timeMs + kCommitPauseMinMs);
}

qint64 PartitionPast::mayHaveExpiredAt(qint64 timeMs) const {
    const qint64 lag = lagAt(timeMs).value_or(0);
    if (lag == 0)
        return 0;
    const qint64 committed = commitAt(timeMs)->offset, soonMs = timeMs + kCommitPauseMinMs;
    const auto isNear = [=](const auto& step) { return step.first < soonMs && timeMs < step.second; };
    if (commitAt(soonMs)->offset >= committed + lag && std::ranges::none_of(m_doubtfulSteps, isNear))
        return 0;
    return std::clamp<qint64>(past::latestBeginAt(*m_log, m_partition, timeMs) - committed, 0, lag);
}

bool PartitionPast::isUnconfirmedAt(qint64 timeMs) const {
    const auto dated = past::datedEndAt(*m_log, m_partition, timeMs);
    return dated && dated->dating != past::Dating::Trusted;
}

std::optional<qint64> PartitionPast::behindMsAt(qint64 timeMs, qint64 stepMs) const {
    const auto lag = lagAt(timeMs);
    if (!lag || *lag == 0)
        return lag;
    const qint64 unread = commitAt(timeMs)->offset;
    if (isUndatedEnd(m_undated, unread + 1))
        return std::nullopt;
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

qint64 PartitionPast::endsKnownSinceMs(qint64 timeMs) const {
    const auto known = std::ranges::lower_bound(m_known, timeMs, {}, &std::pair<qint64, qint64>::second);
    return known != m_known.end() && known->first <= timeMs ? known->first : 0;
}

QList<timeline::Jump> PartitionPast::losses() const {
    constexpr qint64 kStepsAfterLanding = 2, kLossesApartMaxMs = 15 * series::kMinuteMs;
    const qint64 begin = m_log->facts.partitions.value(m_partition).begin;
    if (!wasNearLogStart(*m_log, m_partition, m_commits))
        return {};
    // Only a step that lands at the present start of the log proves a jump. It vouches for those that led up to it.
    QList<timeline::Jump> found;
    for (qsizetype i = m_commits.size() - 1; i > 0 && stepOf(m_commits, i) >= 0; --i) {
        const past::Commit &before = m_commits[i - 1], &commit = m_commits[i];
        if (!found.isEmpty() && found.first().timeMs - commit.timeMs > kLossesApartMaxMs)
            break;
        if (before.offset >= begin || stepOf(m_commits, i) == 0)
            continue;
        const qint64 usual = usualStepAround(m_commits, i);
        const bool isJump = usual > 0 && isFarTooLarge(stepOf(m_commits, i), usual);
        const bool lands = commit.offset >= begin && commit.offset - begin <= kStepsAfterLanding * usual &&
                           m_log->facts.partitions.value(m_partition).end - commit.offset > commit.offset - begin;
        if (found.isEmpty() && !(isJump && lands))
            break;
        if (isJump)
            found.prepend({timeline::Jump::Kind::Expired, commit.timeMs, name(), before.offset,
                           found.isEmpty() ? begin : commit.offset - usual});
    }
    return found;
}

bool PartitionPast::mayHaveLostIn(qint64 fromMs, qint64 toMs) const {
    const qint64 retentionMs = m_log->facts.retentionMs;
    return retentionMs > 0 && std::ranges::any_of(m_doubtfulSteps, [=](const auto& step) {
               return std::min(step.second, toMs) - std::max(step.first, fromMs) > retentionMs;
           });
}

qint64 PartitionPast::resumedMs(qint64 fromMs, qint64 toMs) const {
    auto commit = std::ranges::upper_bound(m_commits, toMs, {}, &past::Commit::timeMs);
    while (commit - m_commits.begin() > 1 && std::prev(commit)->timeMs > fromMs) {
        --commit;
        const past::Commit& before = *std::prev(commit);
        if (commit->timeMs - before.timeMs >= kCommitPauseMinMs &&
            cautiousEndAt(commit->timeMs - kCommitPauseMinMs) > before.offset)
            return commit->timeMs;
    }
    return 0;
}

std::optional<qint64> PartitionPast::fellBehindMs(qint64 aroundMs) const {
    constexpr qint64 kStepsAround = 3, kInFlightMs = 8000;
    const auto hasKeptUp = [this](const past::Commit& commit) {
        return static_cast<double>(commit.offset) + 1 >= m_provenEnds.at(commit.timeMs - kInFlightMs);
    };
    const qint64 fromMs = aroundMs - kStepsAround * m_stepMs, toMs = aroundMs + kStepsAround * m_stepMs;
    const auto first = std::ranges::lower_bound(m_commits, fromMs, {}, &past::Commit::timeMs);
    const auto end = std::ranges::upper_bound(m_commits, toMs, {}, &past::Commit::timeMs);
    const auto behind = std::find_if(std::reverse_iterator(end), std::reverse_iterator(first), hasKeptUp).base();
    if (behind == first || behind == end || endsKnownSinceMs(std::prev(behind)->timeMs) == 0)
        return std::nullopt;
    return std::prev(behind)->timeMs;
}

} // namespace models::activity
