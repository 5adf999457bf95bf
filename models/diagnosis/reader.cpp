#include "models/diagnosis/reader.h"

#include "models/diagnosis/overtaking.h"
#include "models/diagnosis/pacing.h"
#include "models/diagnosis/waves.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace models::diagnosis {
namespace {

/// Two automatic commits of five seconds each, and a poll.
constexpr qint64 kOrdinaryAgeMs = 12'000;
constexpr qint64 kRareWaitMs = 20'000;
/// A shorter rise may be a burst, or a member that warms up.
constexpr qint64 kGrowthMinMs = 30'000;
constexpr qint64 kFallMinMs = 10'000;
constexpr qint64 kWindowMs = 120'000;
constexpr qint64 kShortWindowMs = 45'000;

/// The lowest lag has risen from each third to the next, by more than it ever fell, and it is not falling now.
bool isGrowing(const Reader& reader, Troughs troughs) {
    if (troughs.size() < 3 || lengthMs(troughs) < kGrowthMinMs)
        return false;
    // Older troughs lie further apart, so the thirds of a long stretch are those of its time.
    const bool isLong = lengthMs(troughs) > kWindowMs + 5 * reader.usualWaitMs;
    std::array<std::size_t, 4> bounds{0, troughs.size() / 3, 2 * troughs.size() / 3, troughs.size()};
    for (std::size_t third = 1; isLong && third < 3; ++third) {
        const qint64 fromMs = troughs.front().timeMs + lengthMs(troughs) * static_cast<qint64>(third) / 3;
        bounds.at(third) = troughs.size() - troughsSince(troughs, fromMs).size();
    }
    if (bounds[1] == bounds[2])
        return false;
    const auto floorOf = [&](std::size_t third) {
        const std::size_t from = bounds.at(third), to = bounds.at(third + 1);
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
    // A lag that stands for a fixed time of writing varies by chance, as the number of messages in that time does.
    const double chance = first.low > written ? 3 * std::sqrt(2 * written) : 0;
    const double enough = std::max({noise, fall, chance, troughs.size() < 6 ? written / 4 : 0});
    const bool goesOn = !isLong || last.lag() - middle.lag() >= enough / 2;
    return first.high < middle.high && middle.high < last.high && growth >= enough && goesOn &&
           peak - troughs.back().high <= 1.2 * earlierFall + (isLong ? 2 * noise : 2);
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

/// Sets when the reader was last caught up, and returns its troughs for as long as it has had these partitions. Those
/// before both that time and `windowFromMs` are left out.
std::vector<Trough> findTroughs(const History& history, Reader& reader, qint64 windowFromMs) {
    qint64 comparableMs = 0, clearMs = history.nowMs;
    for (const auto* each : std::as_const(reader.partitions)) {
        comparableMs = std::max({comparableMs, each->ownerSinceMs, each->log.ends.firstMs(), each->resetMs,
                                 each->hasCommit ? each->commits.firstMs() : 0});
        clearMs = std::min(clearMs, each->clearMs);
    }
    const auto noteCaughtUp = [&](Troughs troughs) {
        // The ends at the time of rare commits have been thinned, and are less exact.
        const qint64 inFlightMs = std::max(kInFlightMs, reader.usualWaitMs / 10);
        for (auto each = troughs.rbegin(); each != troughs.rend() && each->timeMs > clearMs; ++each)
            if (gapAt(reader.partitions, each->beforeMs - inFlightMs, each->timeMs, 1) == 0)
                clearMs = each->timeMs;
    };
    std::vector<Trough> troughs = troughsOf(reader, std::max(comparableMs, windowFromMs - 1));
    noteCaughtUp(troughs);
    if (comparableMs < windowFromMs && (clearMs < windowFromMs || troughs.empty())) {
        troughs = troughsOf(reader, comparableMs);
        noteCaughtUp(troughs);
    }
    reader.wasCaughtUp = clearMs >= comparableMs;
    reader.behindSinceMs = std::max(clearMs, comparableMs);
    reader.fellBehindMs = reader.wasCaughtUp ? clearMs : 0;
    return troughs;
}

/// Whether the reader has time to spare, although it leaves some partition untouched.
bool hasTimeToSpare(const History& history, const Reader& reader, const Trough& last) {
    Partitions moving = reader.partitions;
    moving.removeIf(
        [&](const auto* each) { return stillMs(history, *each) >= std::max(kOrdinaryAgeMs, reader.usualWaitMs); });
    return moving.size() < reader.partitions.size() &&
           gapAt(moving, last.beforeMs - kInFlightMs, last.timeMs, 1) == 0 &&
           std::ranges::any_of(moving, [&](const auto* each) { return each->commits.stillSinceMs() == last.timeMs; });
}

/// A reader counts as caught up while it is less than a poll behind. With slow polls, its lag has been growing by then.
qint64 growthStartMs(Troughs troughs, qint64 caughtUpMs) {
    const auto last = std::ranges::find(troughs, caughtUpMs, &Trough::timeMs);
    if (last == troughs.end())
        return caughtUpMs;
    const auto hasGrown = [](const Trough& before, const Trough& after) {
        return after.beforeMs == before.timeMs && after.high > before.high &&
               after.high > after.written * kInFlightMs / 1000;
    };
    auto first = last;
    while (first != troughs.begin() && hasGrown(*std::prev(first), *first))
        --first;
    return first->timeMs;
}

/// Sets when the reader fell behind, which lies between the episode's first two troughs. If they are far apart, the
/// later growth tells where.
void dateEpisode(Reader& reader, Troughs episode) {
    const Trough &before = episode[0], &after = episode[1], &last = episode.back();
    if (after.timeMs - before.timeMs > kShortWindowMs && last.high > 2 * after.high) {
        const double msForEach = static_cast<double>(last.timeMs - after.timeMs) / (last.high - after.high);
        reader.fellBehindMs = std::max(before.timeMs, after.timeMs - static_cast<qint64>(after.high * msForEach));
    } else if (!reader.wasCaughtUp) {
        reader.fellBehindMs = before.timeMs;
    }
}

bool readsFasterIn(const Reader& reader, Troughs troughs) {
    const qint64 fromMs = troughs.front().timeMs, toMs = troughs.back().timeMs;
    return readRate(reader.partitions, fromMs, toMs) > writeRate(reader.partitions, fromMs, toMs);
}

/// The trend of a reader that is behind, where the whole history of its partitions decides it. `growth` has the
/// recent troughs if they show a growing lag.
std::optional<Trend> longTrendOf(Reader& reader, Troughs growth) {
    qint64 firstMs = 0;
    for (const auto* each : std::as_const(reader.partitions))
        firstMs = std::max({firstMs, each->log.ends.firstMs(), each->hasCommit ? each->commits.firstMs() : 0});
    const std::vector<Trough> all = troughsOf(reader, firstMs);
    if (all.empty())
        return std::nullopt;
    reader.fellBehindMs = growthStartMs(all, reader.fellBehindMs);
    const Troughs episode = lastEpisodeOf(reader, all);
    if (episode.size() > 1 && !isBehind(reader, episode.front()))
        dateEpisode(reader, episode);
    if (keepsDelay(reader, episode))
        return Trend::Delayed;
    if (hasWorkedOffAsMuch(reader, all, episode))
        return Trend::InWaves;
    const Troughs settled = troughsSince(episode, episode.front().timeMs + lengthMs(episode) / 4);
    const bool growsForLong =
        lengthMs(episode) > kWindowMs && isGrowing(reader, episode) && !mayKeepDelay(reader, settled);
    const auto waves = trendOfWaves(reader, episode);
    if (waves && (waves->trend == Trend::Growing || waves->trend == Trend::Falling || !growsForLong)) {
        reader.hasWaves = true;
        measureRates(reader, waves->measured);
        const bool mayBeDelay = waves->trend == Trend::Growing && mayKeepDelay(reader, waves->measured);
        return mayBeDelay ? Trend::Steady : waves->trend;
    }
    // Within two minutes, one late poll can outweigh a small deficit.
    if (growsForLong && (growth.empty() || readsFasterIn(reader, growth)))
        growth = settled;
    if (growth.empty())
        return std::nullopt;
    const auto isAsHigh = [&](const Trough& each) {
        return each.timeMs < reader.behindSinceMs && each.timeMs > reader.behindSinceMs - 5 * kWindowMs &&
               each.low >= 0.7 * growth.back().high;
    };
    if (growth.back().timeMs - reader.behindSinceMs < kWindowMs && std::ranges::any_of(all, isAsHigh))
        return Trend::Unclear;
    if (!growsForLong && mayKeepDelay(reader, growth))
        return Trend::Unclear;
    measureRates(reader, growth);
    if (mayBeFirstWave(reader, all, episode))
        return Trend::Rising;
    // A reader that was still working off an old backlog began to fall behind where its lag was lowest.
    const Trough& lowest = *std::ranges::min_element(episode, {}, &Trough::high);
    if (reader.fellBehindMs == 0 && episode.front().low - lowest.high > noiseOf(reader, episode))
        reader.fellBehindMs = lowest.timeMs;
    return Trend::Growing;
}

/// The trend of a reader whose lag does not grow, from its recent troughs.
Trend shortTrendOf(Reader& reader, Troughs behind, qint64 oldestMs) {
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
    const bool isInFlight = highest <= reader.written * 20 && oldestMs <= 30'000 + 2 * reader.usualWaitMs;
    return isInFlight ? Trend::KeepingUp : Trend::Steady;
}

Trend trendOf(const History& history, Reader& reader) {
    const qint64 usualWaitMs = reader.usualWaitMs;
    const qint64 windowFromMs = history.nowMs - std::max(kWindowMs, 5 * usualWaitMs);
    const std::vector<Trough> own = findTroughs(history, reader, windowFromMs);
    measureRates(reader, troughsSince(own, windowFromMs));

    qint64 oldestMs = 0, quietMs = 0;
    for (const auto* each : std::as_const(reader.partitions))
        if (isWaiting(history, *each)) {
            oldestMs = std::max(
                oldestMs, std::min(history.nowMs - each->clearMs, ageMs(*each, each->commits.last(), history.nowMs)));
            quietMs = std::max(quietMs, stillMs(history, *each));
        }
    const Trend otherwise = oldestMs <= kOrdinaryAgeMs ? Trend::KeepingUp : Trend::Unclear;
    if (otherwise != Trend::KeepingUp)
        measurePacing(history, reader);
    const auto fillsItsBatch = [&](const auto* each) { return fillsBatch(reader, *each, history.nowMs); };
    if (std::ranges::all_of(reader.partitions, fillsItsBatch))
        return Trend::CommitsRarely;
    if (oldestMs == 0 || own.empty() || reader.commits.isEmpty())
        return otherwise;
    quietMs = std::min(quietMs, history.nowMs - own.back().timeMs);
    if (reader.wasCaughtUp && reader.behindSinceMs >= own.back().timeMs) {
        if (quietMs > usualWaitMs * 5 / 4 + 5000)
            return otherwise;
        return usualWaitMs >= kRareWaitMs ? Trend::CommitsRarely : Trend::KeepingUp;
    }
    // What a reader did before it fell silent says nothing about the present.
    if (quietMs > std::max({kRareWaitMs, 2 * usualWaitMs, reader.commits.last().waitMs * 5 / 2}) ||
        hasTimeToSpare(history, reader, own.back()))
        return otherwise;

    const Troughs behind = troughsSince(own, std::max(reader.behindSinceMs, windowFromMs));
    Troughs growth;
    for (const Troughs troughs : {behind, troughsSince(behind, history.nowMs - kShortWindowMs)})
        if (growth.empty() && isGrowing(reader, troughs))
            growth = troughs;
    if (growth.empty() && otherwise == Trend::KeepingUp && !isBehind(reader, own.back()))
        return otherwise;
    // A lag that grew in a pause is still higher than before it, while the reader works it off.
    if (const auto trend = longTrendOf(reader, growth);
        trend && (trend != Trend::Growing || reader.read <= reader.written))
        return *trend;
    return otherwise == Trend::KeepingUp ? otherwise : shortTrendOf(reader, behind, oldestMs);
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

/// The observed commits of one partition, oldest first.
QList<Commit> commitsIn(const PartitionHistory& partition) {
    const auto& points = partition.commits.points;
    const qint64 firstMs = std::max(partition.commits.firstMs(), partition.commits.observedFromMs);
    qint64 previousMs = firstMs;
    const qsizetype first = std::ranges::lower_bound(points, firstMs, {}, &Trail::Point::timeMs) - points.begin();
    QList<Commit> commits;
    commits.reserve(points.size() - first);
    for (qsizetype i = first + 1; i < points.size(); ++i) {
        const auto &before = points[i - 1], &after = points[i];
        if (after.offset == before.offset)
            continue;
        const qint64 ownedMs = partition.ownerSinceMs <= after.timeMs ? partition.ownerSinceMs : 0;
        // The first offset of the step may be a transaction marker that had been there for long.
        const qint64 arrivedMs = partition.log.ends.timeOf(std::min(before.offset + 2, after.offset));
        const qint64 waitFromMs = std::max({previousMs, arrivedMs, ownedMs});
        commits.append({.beforeMs = before.timeMs,
                        .timeMs = after.timeMs,
                        .waitMs = std::max<qint64>(0, before.timeMs - waitFromMs),
                        .isWaitCut = waitFromMs == firstMs || waitFromMs == ownedMs});
        previousMs = after.timeMs;
    }
    return commits;
}

/// The commits that one poll found in several partitions become one.
QList<Commit> mergedCommits(const QList<Commit>& first, const QList<Commit>& second) {
    if (first.isEmpty())
        return second;
    QList<Commit> merged;
    merged.reserve(std::max(first.size(), second.size()));
    auto other = second.begin();
    for (Commit commit : first) {
        for (; other != second.end() && other->timeMs < commit.timeMs; ++other)
            merged.append(*other);
        for (; other != second.end() && other->timeMs == commit.timeMs; ++other) {
            commit.beforeMs = std::max(commit.beforeMs, other->beforeMs);
            commit.waitMs = std::max(commit.waitMs, other->waitMs);
            commit.isWaitCut = commit.isWaitCut || other->isWaitCut;
        }
        merged.append(commit);
    }
    std::copy(other, second.end(), std::back_inserter(merged));
    return merged;
}

} // namespace

QList<Commit> commitsOf(const Partitions& partitions) {
    QList<Commit> commits;
    for (const auto* each : partitions)
        commits = mergedCommits(commits, commitsIn(*each));
    return commits;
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
        {usualWaitMs * 5 / 2, commits.last().waitMs * 5 / 2, waits[waits.size() - 2] * 3 / 2, shortestMs * 3 / 2});
}

bool Reader::isEarly(const History& history, const PartitionHistory& partition) const {
    constexpr qint64 kDueSlackMs = 45'000;
    return fillsBatch(*this, partition, history.nowMs) || history.nowMs < dueMs.value(&partition) + kDueSlackMs;
}

Reader readerOf(Partitions partitions) {
    Reader reader{.partitions = std::move(partitions)};
    reader.commits = commitsOf(reader.partitions);
    const auto waits = recentWaitsMs(reader.commits);
    reader.usualWaitMs = waits.value(waits.size() / 2);
    return reader;
}

Reader measureReader(const History& history, const Member* member, Partitions partitions) {
    Reader reader = readerOf(std::move(partitions));
    reader.member = member;
    reader.trend = trendOf(history, reader);
    if (Reader overtaken = reader; const auto trend = trendOfOvertaken(history, overtaken)) {
        reader = std::move(overtaken);
        reader.trend = *trend;
        reader.hasWaves = false;
    }
    return reader;
}

qint64 watchedFromMs(const History& history) {
    return std::max(history.fromMs, history.resumedMs);
}

bool isWaiting(const History& history, const PartitionHistory& partition) {
    return partition.lag > 0 && partition.clearMs < history.nowMs;
}

qint64 uncommittedMs(const History& history, const PartitionHistory& partition) {
    if (!isWaiting(history, partition))
        return 0;
    // The group may not have been read for long, so the wait begins no earlier than the message was seen. Where the
    // ends have been thinned, its timestamp is more exact.
    constexpr qint64 kPollMaxMs = 10'000;
    const Trail& ends = partition.log.ends;
    const auto seen = std::ranges::upper_bound(ends.points, partition.commits.last(), {}, &Trail::Point::offset);
    qint64 arrivedMs = 0;
    if (seen != ends.points.begin() && seen != ends.points.end()) {
        const qint64 unseenMs = std::prev(seen)->timeMs;
        if (seen->timeMs <= ends.observedFromMs)
            arrivedMs = std::min(seen->timeMs, partition.unreadSinceMs);
        else
            arrivedMs = seen->timeMs - unseenMs <= kPollMaxMs ? unseenMs : seen->timeMs;
    }
    return std::max<qint64>(0,
                            history.nowMs - std::max({partition.commits.stillSinceMs(), partition.clearMs, arrivedMs}));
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
