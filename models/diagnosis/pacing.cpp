#include "models/diagnosis/pacing.h"

#include <QHash>
#include <algorithm>
#include <numeric>
#include <optional>

namespace models::diagnosis {
namespace {

constexpr qint64 kDelayMinMs = 20'000;
/// What a topic whose name speaks of retries is granted, until Samsa has seen its delay.
constexpr qint64 kAssumedDelayMs = 15 * 60'000;
/// The timer of commits and the polls make an age vary by this much.
constexpr qint64 kAgeJitterMs = 8000;

bool isNamedForDelays(const PartitionHistory* partition) {
    const QString& topic = partition->partition.topic;
    return topic.contains(u"retry", Qt::CaseInsensitive) || topic.contains(u"delay", Qt::CaseInsensitive);
}

struct Age {
    qint64 ms = 0;
    qint64 slackMs = 0; ///< The message may be older or younger by this much, because the ends have been thinned.
};

/// The age of the newest message that was committed at this time. It is unknown if that was written before Samsa
/// watched.
std::optional<Age> committedAge(const PartitionHistory& partition, qint64 timeMs) {
    const Trail& ends = partition.log.ends;
    const qint64 writtenMs = ends.timeOf(static_cast<qint64>(partition.commits.at(timeMs)));
    if (writtenMs == 0)
        return std::nullopt;
    Age age{timeMs - writtenMs};
    if (writtenMs > ends.firstMs() && writtenMs < ends.observedFromMs) {
        const auto next = std::ranges::lower_bound(ends.points, writtenMs, {}, &Trail::Point::timeMs);
        age.slackMs = std::min((next->timeMs - std::prev(next)->timeMs) / 2, age.ms / 5);
    }
    return age;
}

/// The same for the oldest of the partitions that were committed at this trough.
std::optional<Age> committedAge(const Reader& reader, const Trough& trough) {
    std::optional<Age> oldest;
    for (const auto* each : reader.partitions) {
        if (each->commits.at(trough.beforeMs) >= each->commits.at(trough.timeMs))
            continue;
        const auto age = committedAge(*each, trough.timeMs);
        if (!age)
            return std::nullopt;
        if (!oldest || age->ms > oldest->ms)
            oldest = age;
    }
    return oldest;
}

/// The age below which no message of the partition has been committed lately.
std::optional<qint64> shownDelayMs(const PartitionHistory& partition) {
    const auto& points = partition.commits.points;
    if (points.isEmpty() || points.first().offset == points.last().offset)
        return std::nullopt;
    const qint64 lastMs = partition.commits.stillSinceMs();
    const auto latest = committedAge(partition, lastMs);
    if (!latest)
        return std::nullopt;
    qint64 delayMs = latest->ms;
    for (qsizetype i = points.size() - 1;
         i > 0 && delayMs >= kDelayMinMs && points[i].timeMs >= lastMs - 2 * latest->ms; --i)
        if (points[i].offset > points[i - 1].offset)
            delayMs = std::min(delayMs, committedAge(partition, points[i].timeMs).value_or(*latest).ms * 5 / 4);
    return delayMs;
}

/// The delays of a reader's topics. One partition that is read promptly rules a delay out.
QHash<QString, qint64> delaysOf(const Partitions& partitions) {
    QHash<QString, qint64> delaysMs;
    for (const auto* each : partitions) {
        const qint64 knownMs = delaysMs.value(each->partition.topic, std::numeric_limits<qint64>::max());
        if (const auto shownMs = knownMs >= kDelayMinMs ? shownDelayMs(*each) : std::nullopt)
            delaysMs.insert(each->partition.topic, std::min(knownMs, *shownMs));
    }
    return delaysMs;
}

/// One step of a committed offset, beside what was written around it.
struct CommitStep {
    qint64 timeMs = 0;
    qint64 length = 0;
    double rest = 0;    ///< What had certainly been written by then, and was not committed.
    double written = 0; ///< Since just before the previous poll.
    qint64 ahead = 0;   ///< How far the next end that was seen lay beyond the commit.
};

CommitStep commitStepOf(const Trail& ends, const Trail::Point& before, const Trail::Point& after) {
    constexpr qint64 kHandlingMs = 1000;
    const double earlierEnd = ends.at(before.timeMs - kHandlingMs);
    const auto nextEnd = std::ranges::lower_bound(ends.points, after.timeMs, {}, &Trail::Point::timeMs);
    return {.timeMs = after.timeMs,
            .length = after.offset - before.offset,
            .rest = earlierEnd - static_cast<double>(after.offset),
            .written = ends.at(after.timeMs) - earlierEnd,
            .ahead = nextEnd == ends.points.end() ? 0 : nextEnd->offset - after.offset};
}

/// Any consumer commits even steps if its producer writes even batches, or at a constant rate. But it leaves nothing,
/// and one poll finds several of its steps only if there was time to write their messages.
bool showsBatch(QList<CommitStep> steps, qint64 batch) {
    // A consumer's first step may have any length. If it has got stuck, so may its last, which also leaves a rest.
    const qint64 firstMs = std::ranges::min(steps, {}, &CommitStep::timeMs).timeMs;
    const qint64 lastMs = std::ranges::max(steps, {}, &CommitStep::timeMs).timeMs;
    steps.removeIf([lastMs](const CommitStep& step) { return step.timeMs == lastMs; });
    const auto leavesRest = [](const CommitStep& step) { return step.rest > 2; };
    const auto isSingle = [=](const CommitStep& step) { return step.timeMs > firstMs && step.length == batch; };
    const auto isSeveralAtOnce = [batch](const CommitStep& step) {
        return step.ahead % batch != 0 && static_cast<double>(step.length - batch) > step.written + 2;
    };
    return std::ranges::any_of(steps, leavesRest) ||
           (std::ranges::any_of(steps, isSingle) && std::ranges::any_of(steps, isSeveralAtOnce));
}

/// The number that divides every commit, if the reader leaves no more than a part of that uncommitted.
qint64 batchOf(const History& history, const Reader& reader) {
    constexpr qint64 kBatchMin = 10;
    qint64 batch = 0;
    QList<CommitStep> steps;
    for (const auto* each : reader.partitions) {
        const auto& points = each->commits.points;
        for (qsizetype i = points.size() - 1; i > 0 && points[i - 1].timeMs >= each->commits.observedFromMs; --i) {
            if (points[i].offset == points[i - 1].offset)
                continue;
            batch = std::gcd(batch, points[i].offset - points[i - 1].offset);
            if (batch < kBatchMin)
                return 0;
            steps.append(commitStepOf(each->log.ends, points[i - 1], points[i]));
        }
    }
    if (steps.size() < 2 || std::ranges::max(steps, {}, &CommitStep::rest).rest >= 1.5 * static_cast<double>(batch))
        return 0;
    return history.group.startsWith(u"connect-") || (steps.size() >= 4 && showsBatch(steps, batch)) ? batch : 0;
}

std::optional<qint64> medianAgeMs(const Reader& reader, Troughs troughs) {
    QList<qint64> agesMs;
    for (const auto& each : troughs)
        if (const auto age = committedAge(reader, each))
            agesMs.append(age->ms);
    std::ranges::sort(agesMs);
    return agesMs.isEmpty() ? std::nullopt : std::optional(agesMs[agesMs.size() / 2]);
}

} // namespace

void measurePacing(const History& history, Reader& reader) {
    Partitions waiting = reader.partitions;
    waiting.removeIf([&](const auto* each) { return !isWaiting(history, *each); });
    if (waiting.isEmpty())
        return;
    reader.batch = batchOf(history, reader);
    const auto delaysMs = delaysOf(reader.partitions);
    for (const auto* each : std::as_const(waiting)) {
        const qint64 delayMs = delaysMs.value(each->partition.topic, isNamedForDelays(each) ? kAssumedDelayMs : 0);
        if (delayMs < kDelayMinMs)
            continue;
        reader.dueMs.insert(each, history.nowMs - ageMs(*each, each->position, history.nowMs) + delayMs);
        reader.delayMs = std::max(reader.delayMs, delaysMs.value(each->partition.topic));
    }
}

bool fillsBatch(const Reader& reader, const PartitionHistory& partition, qint64 nowMs) {
    // A full file is committed at the next turn of a timer, which is a minute by default.
    constexpr qint64 kCommitTimerMs = 75'000;
    return reader.batch > 0 && partition.log.ends.at(nowMs - kCommitTimerMs) - static_cast<double>(partition.position) <
                                   static_cast<double>(reader.batch);
}

bool keepsDelay(const Reader& reader, Troughs episode) {
    constexpr qint64 kKeptMinMs = 4 * 60'000;
    if (reader.delayMs == 0)
        return false;
    const qint64 nowMs = episode.back().timeMs, halfMs = std::max(kKeptMinMs, reader.delayMs);
    const Troughs recent = troughsSince(episode, nowMs - halfMs / 2);
    const Troughs before = episode.first(episode.size() - troughsSince(episode, nowMs - halfMs).size());
    const auto recentMs = medianAgeMs(reader, recent);
    const auto beforeMs = medianAgeMs(reader, troughsSince(before, nowMs - 2 * halfMs));
    if (!recentMs || !beforeMs || std::abs(*recentMs - *beforeMs) > kAgeJitterMs + *recentMs / 20)
        return false;
    // A reader that is only a little too slow shows in the long run: its messages were younger at first.
    const Troughs firstHalf =
        episode.first(episode.size() - troughsSince(episode, nowMs - lengthMs(episode) / 2).size());
    return medianAgeMs(reader, firstHalf).value_or(*recentMs) >= *recentMs * 2 / 3;
}

bool mayKeepDelay(const Reader& reader, Troughs troughs) {
    const auto first = committedAge(reader, troughs.front()), last = committedAge(reader, troughs.back());
    if (!first || !last)
        return std::ranges::any_of(reader.partitions, [&](const auto* each) {
            return isNamedForDelays(each) && reader.dueMs.value(each) > troughs.back().timeMs - kAgeJitterMs;
        });
    return first->ms >= kDelayMinMs && last->ms <= first->ms * 7 / 5 &&
           std::abs(last->ms - first->ms) <= kAgeJitterMs + first->slackMs + last->slackMs;
}

} // namespace models::diagnosis
