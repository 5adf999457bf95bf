#include "models/activity/undated_offsets.h"

#include "models/past/member_changes.h"

#include <algorithm>
#include <numeric>

namespace models::activity {

using timeline::Trail;

namespace {

/// The clocks of producers, coordinators and this computer may differ by this much.
constexpr qint64 kTimestampSlackMs = 60'000;

/// A time in which the committed offset stayed the same.
struct CommitPause {
    qint64 offset = 0;
    qint64 fromMs = 0;
    qint64 toMs = 0;
    bool hasEnded = false;
};

QList<CommitPause> pausesOf(const PartitionEvidence& evidence) {
    const QList<past::Commit> commits = evidence.commits();
    QList<CommitPause> pauses;
    for (qsizetype i = 0; i < commits.size(); ++i) {
        const bool hasEnded = i + 1 < commits.size();
        const qint64 toMs = hasEnded ? commits[i + 1].timeMs : evidence.span.toMs;
        if (commits[i].offset >= 0 && toMs - commits[i].timeMs >= kCommitPauseMinMs)
            pauses.append({commits[i].offset, commits[i].timeMs, toMs, hasEnded});
    }
    return pauses;
}

/// By the timestamps, the end was at least here.
qint64 leastEndAt(const Trail& ends, qint64 timeMs) {
    const auto next = std::ranges::upper_bound(ends.points, timeMs, {}, &Trail::Point::timeMs);
    return next == ends.points.begin() ? 0 : std::prev(next)->offset;
}

/// Whether the group had members, and the same ones, throughout this time.
bool hadSteadyMembers(const past::GroupSpan& span, qint64 fromMs, qint64 toMs) {
    const auto isWithin = [=](qint64 timeMs) { return timeMs > fromMs && timeMs <= toMs; };
    return span.membersKnownFromMs <= fromMs && std::ranges::none_of(span.rebalancesMs, isWithin) &&
           std::ranges::none_of(span.members, isWithin, &past::MemberChange::timeMs) &&
           !past::membersAt(span.members, fromMs).isEmpty();
}

/// If a running consumer seems to have let messages wait for long and then went on by itself, this is the middle of
/// that wait.
std::optional<qint64> middleOfWait(const PartitionEvidence& evidence, const Trail& ends, const CommitPause& pause) {
    constexpr qint64 kWaitMinMs = 45'000;
    const auto next = std::ranges::upper_bound(ends.points, pause.offset, {}, &Trail::Point::offset);
    if (!pause.hasEnded || next == ends.points.end())
        return std::nullopt;
    const qint64 sinceMs = std::max(pause.fromMs, next == ends.points.begin() ? 0 : std::prev(next)->timeMs);
    if (pause.toMs - sinceMs < kWaitMinMs || !hadSteadyMembers(evidence.span, sinceMs, pause.toMs))
        return std::nullopt;
    return std::midpoint(sinceMs, pause.toMs);
}

/// Whether the pause began with a backlog, and no message in order followed soon, which would prove that it was there.
bool hasUnprovenBacklog(const PartitionEvidence& evidence, const Trail& ends, const CommitPause& pause) {
    const auto end = past::endAt(evidence.log, evidence.partition, pause.fromMs);
    return end > pause.offset && leastEndAt(ends, pause.fromMs + kCommitPauseMinMs) == *end &&
           past::endAt(evidence.log, evidence.partition, pause.fromMs + kCommitPauseMinMs) == end;
}

/// The oldest timestamp in the sample at this offset, or -1.
qint64 sampledOldestMs(const PartitionEvidence& evidence, qint64 offset) {
    return evidence.log.partitions.value(evidence.partition).findings.value(offset).oldestMs;
}

/// Whether the unread messages are stamped before one that the group had read.
bool isOlderThanRead(const PartitionEvidence& evidence, const CommitPause& pause) {
    const qint64 oldestMs = sampledOldestMs(evidence, pause.offset);
    if (oldestMs < 0)
        return false;
    if (const auto newer = past::endAt(evidence.log, evidence.partition, oldestMs + 1))
        return *newer < pause.offset;
    return oldestMs < evidence.log.partitions[evidence.partition].firstMessageMs &&
           evidence.log.facts.partitions[evidence.partition].begin < pause.offset;
}

/// The end of the messages in the pause that cannot be dated, or its offset if there are none.
qint64 undatedUpTo(const PartitionEvidence& evidence, const Trail& ends, const CommitPause& pause) {
    const auto endAt = [&evidence](qint64 timeMs) { return past::endAt(evidence.log, evidence.partition, timeMs); };
    // Writes continue during a real stall. Otherwise the messages have probably arrived just before they were read.
    if (const auto middleMs = middleOfWait(evidence, ends, pause))
        if (const auto end = endAt(*middleMs); end > pause.offset && end == endAt(pause.toMs))
            return *end;
    return isOlderThanRead(evidence, pause) ? endAt(pause.fromMs).value_or(pause.offset) : pause.offset;
}

/// The first end at or after this time that Samsa saw itself. The partition cannot have been longer before.
Trail::Point seenEndAfter(const PartitionEvidence& evidence, qint64 timeMs) {
    constexpr qint64 kSameReadingMs = 1000;
    const auto& points = evidence.watchedEnds.points;
    const auto seen = std::ranges::lower_bound(points, timeMs - kSameReadingMs, {}, &Trail::Point::timeMs);
    const past::TopicFacts& facts = evidence.log.facts;
    return seen != points.end() ? *seen : Trail::Point{facts.readMs, facts.partitions.value(evidence.partition).end};
}

/// Whether the group was busy and up to date at the end of the span, although all messages were stamped long before.
/// The producers then write old timestamps all the time.
bool keepsUpWithOldTimestamps(const PartitionEvidence& evidence, const Trail& ends) {
    constexpr qsizetype kCommits = 3;
    constexpr qint64 kRecentMs = 2 * 60'000;
    const QList<past::Commit> commits = evidence.commits();
    if (commits.size() < kCommits)
        return false;
    const past::Commit &first = commits[commits.size() - kCommits], &last = commits.last();
    const qint64 end = seenEndAfter(evidence, evidence.span.toMs).offset;
    return first.offset >= 0 && evidence.span.toMs - first.timeMs <= kRecentMs &&
           end - last.offset <= last.offset - first.offset && end > first.offset &&
           leastEndAt(ends, first.timeMs - kTimestampSlackMs) >= end;
}

} // namespace

OffsetRanges undatedOffsets(const PartitionEvidence& evidence) {
    const Trail ends = past::knownEnds(evidence.log, evidence.partition);
    if (keepsUpWithOldTimestamps(evidence, ends))
        return {{0, std::numeric_limits<qint64>::max()}};
    OffsetRanges ranges;
    const QList<CommitPause> pauses = pausesOf(evidence);
    for (const CommitPause& pause : pauses)
        if (const qint64 upTo = undatedUpTo(evidence, ends, pause); upTo > pause.offset)
            ranges.append({pause.offset, upTo});
    // A group that still stands has let the messages after its commit wait, however old their timestamps are.
    const qint64 readTo =
        pauses.isEmpty() || pauses.last().hasEnded ? std::numeric_limits<qint64>::max() : pauses.last().offset;
    const past::Arrivals arrivals = evidence.log.partitions.value(evidence.partition).arrivals;
    // A single resent message matters only in a pause. Elsewhere it would hide how promptly the group commits.
    for (const past::Arrivals::Doubt& doubt : arrivals.doubts)
        if (doubt.dating == past::Dating::Contradicted && doubt.from < readTo && doubt.to - doubt.from > 1)
            ranges.append({doubt.from, std::min(doubt.to, readTo)});
    // Messages that Samsa saw arrive were not there before, whatever their timestamps say.
    const Trail::Point seen = seenEndAfter(evidence, evidence.span.toMs);
    if (const qint64 stamped = leastEndAt(ends, seen.timeMs - kTimestampSlackMs); stamped > seen.offset)
        ranges.append({seen.offset, stamped});
    return ranges;
}

PauseQuestions pauseQuestions(const PartitionEvidence& evidence, qint64 fromMs, qint64 toMs) {
    constexpr qsizetype kPausesMax = 12; // Each costs a request to each leader, for all partitions together.
    constexpr qint64 kMarkersMax = 2;
    const Trail ends = past::knownEnds(evidence.log, evidence.partition);
    const auto lateMs = [toMs](const CommitPause& pause) { return std::min(toMs, pause.toMs) - kCommitPauseMinMs / 2; };
    const auto waiting = [&](const CommitPause& pause) {
        return ends.at(lateMs(pause)) - static_cast<double>(pause.offset);
    };
    QList<CommitPause> pauses = pausesOf(evidence);
    pauses.removeIf([&](const CommitPause& pause) {
        return pause.toMs <= fromMs || toMs - pause.fromMs < kCommitPauseMinMs || waiting(pause) < 1;
    });
    std::ranges::stable_sort(pauses, std::greater(), waiting);

    PauseQuestions questions;
    for (const CommitPause& pause : pauses.mid(0, kPausesMax)) {
        questions.timesMs.append(pause.fromMs);
        if (!past::endAt(evidence.log, evidence.partition, pause.fromMs))
            continue; // The other questions follow from that answer.
        if (const auto middleMs = middleOfWait(evidence, ends, pause))
            questions.timesMs.append(*middleMs);
        const qint64 least = leastEndAt(ends, lateMs(pause)) - pause.offset;
        const bool mayBeMarkers = least > 0 && least <= kMarkersMax && questions.offsets.isEmpty();
        if (mayBeMarkers || hasUnprovenBacklog(evidence, ends, pause))
            questions.offsets.append(pause.offset);
        if (const qint64 oldestMs = sampledOldestMs(evidence, pause.offset); oldestMs >= 0)
            questions.timesMs.append(oldestMs + 1);
    }
    return questions;
}

} // namespace models::activity
