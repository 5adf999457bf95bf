#include "models/diagnosis/reader.h"

#include <algorithm>
#include <map>
#include <span>

namespace models::diagnosis {
namespace {

/// A consumer that keeps up has committed everything that was written this long before.
constexpr qint64 kInFlightMs = 3000;
/// Two automatic commits of five seconds each, and a poll.
constexpr qint64 kOrdinaryAgeMs = 12'000;
constexpr qint64 kRareWaitMs = 20'000;
/// A shorter rise may be a burst, or a member that warms up.
constexpr qint64 kGrowthMinMs = 30'000;
constexpr qint64 kFallMinMs = 10'000;
constexpr qint64 kWindowMs = 120'000;
constexpr qint64 kShortWindowMs = 45'000;

/// The lag just after a commit lay between `low` and `high`.
struct Trough {
    qint64 timeMs = 0;
    double low = 0;
    double high = 0;
};
using Troughs = std::span<const Trough>;

/// The offsets that were written by `writtenMs`, and not committed at `committedMs`.
double gapAt(const Partitions& partitions, qint64 writtenMs, qint64 committedMs, double slack) {
    double gap = 0;
    for (const auto* each : partitions) {
        const bool heldNoMessage = committedMs <= each->clearMs && committedMs >= each->commits.stillSinceMs();
        if (!heldNoMessage)
            gap += std::max(0.0, each->log.ends.at(writtenMs) - each->commits.at(committedMs) - slack);
    }
    return gap;
}

Troughs troughsSince(Troughs troughs, qint64 fromMs) {
    return {std::ranges::lower_bound(troughs, fromMs, {}, &Trough::timeMs), troughs.end()};
}

qint64 lengthMs(Troughs troughs) {
    return troughs.empty() ? 0 : troughs.back().timeMs - troughs.front().timeMs;
}

/// A change of the lag by less than this may come from the timing of polls and batches.
double noiseOf(const Reader& reader, Troughs troughs) {
    return std::max(6.0, 1.5 * writeRate(reader.partitions, troughs.front().timeMs, troughs.back().timeMs));
}

/// The lowest lag has risen from each third to the next, by more than it ever fell, and it is not falling now.
bool isGrowing(const Reader& reader, Troughs troughs) {
    if (troughs.size() < 3 || lengthMs(troughs) < kGrowthMinMs)
        return false;
    const auto floorOf = [troughs](std::size_t third) {
        const std::size_t from = third * troughs.size() / 3, to = (third + 1) * troughs.size() / 3;
        return std::ranges::min(troughs.subspan(from, to - from), {}, &Trough::high);
    };
    const Trough first = floorOf(0), middle = floorOf(1), last = floorOf(2);
    double peak = 0, fall = 0, earlierFall = 0;
    for (const auto& each : troughs) {
        if (each.low >= peak)
            earlierFall = fall;
        peak = std::max(peak, each.low);
        fall = std::max(fall, peak - each.high);
    }
    const double noise = noiseOf(reader, troughs), growth = last.low - first.high;
    // A few commits may each have met a larger burst by chance, so they must show a large deficit.
    const double written = writeRate(reader.partitions, first.timeMs, last.timeMs) *
                           static_cast<double>(last.timeMs - first.timeMs) / 1000;
    const double enough = std::max({noise, fall, troughs.size() < 6 ? written / 4 : 0});
    return first.high < middle.high && middle.high < last.high && growth >= enough &&
           peak - troughs.back().high <= 1.2 * earlierFall + 2;
}

/// Returns the troughs from the peak on, if the lag has been falling since.
Troughs fallOf(const Reader& reader, Troughs troughs) {
    if (troughs.size() < 2)
        return {};
    const Troughs fall{std::ranges::max_element(troughs, {}, &Trough::high), troughs.end()};
    const Troughs recent = troughsSince(fall, fall.back().timeMs - 2 * kFallMinMs);
    // A lag that is still above where it began may only be resting between two bursts.
    const bool isReal =
        reader.wasCaughtUp || fall.back().high < troughs.front().low || lengthMs(fall) >= kShortWindowMs;
    const bool falls = lengthMs(fall) >= kFallMinMs && fall.front().low - fall.back().high >= noiseOf(reader, fall) &&
                       (recent.size() < 2 || recent.back().high < recent.front().high);
    return isReal && falls ? fall : Troughs();
}

void measureRates(Reader& reader, Troughs troughs) {
    if (troughs.size() < 2)
        return;
    reader.fromMs = troughs.front().timeMs;
    reader.toMs = troughs.back().timeMs;
    reader.written = writeRate(reader.partitions, reader.fromMs, reader.toMs);
    reader.read = readRate(reader.partitions, reader.fromMs, reader.toMs);
}

/// Sets when the reader was last caught up, and returns its troughs for as long as it has had these partitions.
std::vector<Trough> findTroughs(const History& history, Reader& reader) {
    qint64 comparableMs = 0, clearMs = history.nowMs;
    for (const auto* each : std::as_const(reader.partitions)) {
        comparableMs = std::max({comparableMs, each->ownerSinceMs, each->log.ends.firstMs(), each->resetMs,
                                 each->hasCommit ? each->commits.firstMs() : 0});
        clearMs = std::min(clearMs, each->clearMs);
    }
    std::vector<Trough> troughs;
    for (const auto& commit : std::as_const(reader.commits)) {
        if (commit.timeMs <= comparableMs)
            continue;
        troughs.push_back({commit.timeMs, gapAt(reader.partitions, commit.beforeMs, commit.timeMs, 0),
                           gapAt(reader.partitions, commit.timeMs, commit.timeMs, 0)});
        if (gapAt(reader.partitions, commit.beforeMs - kInFlightMs, commit.timeMs, 1) == 0)
            clearMs = std::max(clearMs, commit.timeMs);
    }
    reader.wasCaughtUp = clearMs >= comparableMs;
    reader.behindSinceMs = std::max(clearMs, comparableMs);
    return troughs;
}

Trend trendOf(const History& history, Reader& reader) {
    const std::vector<Trough> all = findTroughs(history, reader);
    const qint64 usualWaitMs = reader.usualWaitMs();
    const qint64 windowFromMs = history.nowMs - std::max(kWindowMs, 5 * usualWaitMs);
    measureRates(reader, troughsSince(all, windowFromMs));

    qint64 oldestMs = 0, quietMs = 0;
    for (const auto* each : std::as_const(reader.partitions))
        if (isWaiting(history, *each)) {
            oldestMs = std::max(
                oldestMs, std::min(history.nowMs - each->clearMs, ageMs(*each, each->commits.last(), history.nowMs)));
            quietMs = std::max(quietMs, stillMs(history, *each));
        }
    const Trend otherwise = oldestMs <= kOrdinaryAgeMs ? Trend::KeepingUp : Trend::Unclear;
    if (oldestMs == 0 || all.empty())
        return otherwise;
    quietMs = std::min(quietMs, history.nowMs - all.back().timeMs);
    if (reader.wasCaughtUp && reader.behindSinceMs >= all.back().timeMs) {
        if (quietMs > usualWaitMs * 5 / 4 + 5000)
            return otherwise;
        return usualWaitMs >= kRareWaitMs ? Trend::CommitsRarely : Trend::KeepingUp;
    }
    // What a reader did before it fell silent says nothing about the present.
    if (quietMs > std::max({kRareWaitMs, 2 * usualWaitMs, reader.commits.last().waitMs * 5 / 2}))
        return otherwise;

    // A reader that has time to spare is not slow, even if it leaves some partition untouched.
    Partitions moving = reader.partitions;
    moving.removeIf([&](const auto* each) { return stillMs(history, *each) >= std::max(kOrdinaryAgeMs, usualWaitMs); });
    const Commit& last = reader.commits.last();
    if (moving.size() < reader.partitions.size() && gapAt(moving, last.beforeMs - kInFlightMs, last.timeMs, 1) == 0 &&
        std::ranges::any_of(moving, [&](const auto* each) { return each->commits.stillSinceMs() == last.timeMs; }))
        return otherwise;

    const Troughs behind = troughsSince(all, std::max(reader.behindSinceMs, windowFromMs));
    for (const Troughs troughs : {behind, troughsSince(behind, history.nowMs - kShortWindowMs)}) {
        if (!isGrowing(reader, troughs))
            continue;
        const bool hasManagedAsMuch = std::ranges::any_of(all, [&](const Trough& each) {
            return each.timeMs < reader.behindSinceMs && each.low >= 0.7 * troughs.back().high;
        });
        if (hasManagedAsMuch && history.nowMs - reader.behindSinceMs < kWindowMs)
            return Trend::Unclear;
        measureRates(reader, troughs);
        return Trend::Growing;
    }
    if (otherwise == Trend::KeepingUp)
        return otherwise;
    if (const Troughs fall = fallOf(reader, behind); !fall.empty()) {
        measureRates(reader, fall);
        return Trend::Falling;
    }
    if (behind.size() < 3 || lengthMs(behind) < kGrowthMinMs)
        return Trend::Unclear;
    const double highest = std::ranges::max(behind, {}, &Trough::low).low;
    if (highest - std::ranges::min(behind, {}, &Trough::high).high > noiseOf(reader, behind))
        return Trend::Unclear;
    measureRates(reader, behind);
    // A pipeline or a checkpoint keeps some seconds of messages in flight.
    const bool isInFlight = highest <= reader.written * 20 && oldestMs <= 30'000 + 2 * usualWaitMs;
    return isInFlight ? Trend::KeepingUp : Trend::Steady;
}

double rateOf(const Partitions& partitions, qint64 fromMs, qint64 toMs,
              const Trail& (*trailOf)(const PartitionHistory&)) {
    double offsets = 0;
    for (const auto* each : partitions)
        offsets += trailOf(*each).at(toMs) - trailOf(*each).at(fromMs);
    return toMs > fromMs ? offsets * 1000 / static_cast<double>(toMs - fromMs) : 0;
}

/// Of the last commits, shortest first.
QList<qint64> recentWaitsMs(const QList<Commit>& commits) {
    QList<qint64> waits;
    for (const auto& commit : commits.last(std::min<qsizetype>(12, commits.size())))
        waits.append(commit.waitMs);
    std::ranges::sort(waits);
    return waits;
}

} // namespace

QList<Commit> commitsOf(const Partitions& partitions) {
    std::map<qint64, Commit> byTime;
    for (const auto* each : partitions) {
        const auto& points = each->commits.points;
        qint64 previousMs = each->commits.firstMs();
        for (qsizetype i = 1; i < points.size(); ++i) {
            const auto &before = points[i - 1], &after = points[i];
            if (after.offset == before.offset)
                continue;
            // The first offset of the step may be a transaction marker that had been there for long.
            const qint64 arrivedMs = each->log.ends.timeOf(std::min(before.offset + 2, after.offset));
            const qint64 ownedMs = each->ownerSinceMs <= after.timeMs ? each->ownerSinceMs : 0;
            const qint64 waitFromMs = std::max({previousMs, arrivedMs, ownedMs});
            Commit& commit = byTime.try_emplace(after.timeMs, Commit{before.timeMs, after.timeMs}).first->second;
            commit.beforeMs = std::max(commit.beforeMs, before.timeMs);
            commit.waitMs = std::max(commit.waitMs, before.timeMs - waitFromMs);
            commit.isWaitCut = commit.isWaitCut || waitFromMs == each->commits.firstMs() || waitFromMs == ownedMs;
            previousMs = after.timeMs;
        }
    }
    QList<Commit> commits;
    for (const auto& [timeMs, commit] : byTime)
        commits.append(commit);
    return commits;
}

qint64 Reader::usualWaitMs() const {
    const auto waits = recentWaitsMs(commits);
    return waits.value(waits.size() / 2);
}

qint64 Reader::patienceMs() const {
    if (std::ranges::count(commits, false, &Commit::isWaitCut) < 3)
        return -1;
    // Messages that arrive just before a timer fires wait only briefly. Only two close commits rule out a slow timer.
    qint64 shortestMs = 100'000;
    for (qsizetype i = 1; i < commits.size(); ++i)
        shortestMs = std::min(shortestMs, commits[i].timeMs - commits[i - 1].timeMs);
    const auto waits = recentWaitsMs(commits);
    return std::max(
        {usualWaitMs() * 5 / 2, commits.last().waitMs * 5 / 2, waits[waits.size() - 2] * 3 / 2, shortestMs * 3 / 2});
}

Reader measureReader(const History& history, const Member* member, Partitions partitions) {
    Reader reader{.member = member, .partitions = std::move(partitions)};
    reader.commits = commitsOf(reader.partitions);
    reader.trend = trendOf(history, reader);
    return reader;
}

bool isWaiting(const History& history, const PartitionHistory& partition) {
    return partition.lag > 0 && partition.clearMs < history.nowMs;
}

qint64 uncommittedMs(const History& history, const PartitionHistory& partition) {
    return isWaiting(history, partition) ? history.nowMs - std::max(partition.commits.stillSinceMs(), partition.clearMs)
                                         : 0;
}

qint64 stillMs(const History& history, const PartitionHistory& partition) {
    return std::min(uncommittedMs(history, partition),
                    history.nowMs - std::max(partition.ownerSinceMs, history.disturbedMs));
}

qint64 ageMs(const PartitionHistory& partition, qint64 offset, qint64 atMs) {
    const qint64 arrivedMs = partition.log.ends.timeOf(offset + 1);
    const qint64 writtenMs = arrivedMs > 0 || offset != partition.position ? arrivedMs : partition.unreadSinceMs;
    return std::max<qint64>(1, atMs - writtenMs);
}

qint64 lagOf(const Partitions& partitions) {
    qint64 lag = 0;
    for (const auto* each : partitions)
        lag += std::max<qint64>(0, each->lag);
    return lag;
}

double writeRate(const Partitions& partitions, qint64 fromMs, qint64 toMs) {
    return rateOf(partitions, fromMs, toMs, [](const PartitionHistory& each) -> const Trail& { return each.log.ends; });
}

double readRate(const Partitions& partitions, qint64 fromMs, qint64 toMs) {
    return rateOf(partitions, fromMs, toMs, [](const PartitionHistory& each) -> const Trail& { return each.commits; });
}

} // namespace models::diagnosis
