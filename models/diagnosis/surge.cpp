#include "models/diagnosis/surge.h"

#include <algorithm>
#include <cmath>

namespace models::diagnosis {
namespace {

constexpr qint64 kSurgeMinMs = 25'000;
constexpr double kSurgeFactor = 1.4;

/// The partition's ends, with those from its timestamps in front if they agree with what Samsa saw itself.
Trail longEndsOf(const Log& log) {
    if (log.ends.isEmpty())
        return {};
    const Trail::Point first = log.ends.points.first();
    Trail joined;
    for (const auto& point : log.earlierEnds.points) {
        // Timestamps come from producers, whose clocks may be wrong, and which may write old events.
        const auto offset = static_cast<double>(point.offset);
        const bool isEarlier = point.timeMs < first.timeMs;
        if (offset > log.ends.at(point.timeMs + 5000) + 2 ||
            (point.timeMs - 5000 > first.timeMs && offset < log.ends.at(point.timeMs - 5000) - 2))
            return log.ends;
        if (isEarlier && point.offset <= first.offset)
            joined.points.append(point);
    }
    joined.points += log.ends.points;
    return joined;
}

/// When a trail that has grown got its first message. Thinning spreads the first messages over the idle time before
/// them, which would look like a lower rate, so the end of such a step is taken.
qint64 firstWriteMsOf(const Trail& trail, const Trail& watched) {
    const qint64 offset = trail.points.first().offset + 1;
    const qint64 reachedMs = std::ranges::lower_bound(trail.points, offset, {}, &Trail::Point::offset)->timeMs;
    return reachedMs > watched.firstMs() && reachedMs <= watched.observedFromMs ? reachedMs : trail.timeOf(offset);
}

} // namespace

std::optional<Surge> findSurge(const Partitions& partitions, qint64 nowMs) {
    QList<Trail> trails;
    qint64 firstMs = 0, firstWriteMs = nowMs;
    for (const auto* each : partitions)
        if (const Trail trail = longEndsOf(each->log); !trail.isEmpty() && trail.points.first().offset < trail.last()) {
            trails.append(trail);
            firstMs = std::max(firstMs, trail.firstMs());
            firstWriteMs = std::min(firstWriteMs, firstWriteMsOf(trail, each->log.ends));
        }
    firstMs = std::max(firstMs, firstWriteMs);
    const auto rate = [&trails](qint64 fromMs, qint64 toMs) {
        double offsets = 0;
        for (const auto& trail : std::as_const(trails))
            offsets += trail.at(toMs) - trail.at(fromMs);
        return offsets * 1000 / static_cast<double>(toMs - fromMs);
    };
    const double present = rate(nowMs - kSurgeMinMs, nowMs);
    if (present <= 0)
        return std::nullopt;

    // Going back in time, the excess over most of the present rate grows until the moment at which the rise began.
    const double level = 0.8 * present;
    double excess = 0, largest = 0;
    qint64 sinceMs = nowMs;
    for (qint64 toMs = nowMs; toMs > firstMs && largest - excess < 10 * present;) {
        const qint64 fromMs = std::max(firstMs, toMs - std::max<qint64>(1000, (nowMs - toMs) / 50));
        excess += (rate(fromMs, toMs) - level) * static_cast<double>(toMs - fromMs) / 1000;
        if (excess > largest) {
            largest = excess;
            sinceMs = fromMs;
        }
        toMs = fromMs;
    }
    if (nowMs - sinceMs < kSurgeMinMs)
        return std::nullopt;

    // Between two points of a trail the rate is only an average, so the stretch just before may hold some of the rise.
    qint64 quietUntilMs = sinceMs;
    for (const auto& trail : std::as_const(trails))
        if (const auto next = std::ranges::lower_bound(trail.points, sinceMs, {}, &Trail::Point::timeMs);
            next != trail.points.begin() && next != trail.points.end() && next->offset > std::prev(next)->offset)
            quietUntilMs = std::min(quietUntilMs, std::prev(next)->timeMs);
    const double now = rate(sinceMs, nowMs);
    for (const qint64 untilMs : {quietUntilMs, sinceMs})
        for (const qint64 wantedMs : {600'000, 240'000, 120'000, 60'000, 30'000, 15'000}) {
            const qint64 thirdMs = std::min(wantedMs, untilMs - firstMs) / 3;
            if (thirdMs < 3000)
                break;
            std::array<double, 3> thirds{};
            for (qint64 i = 0; i < 3; ++i)
                thirds.at(static_cast<std::size_t>(i)) = rate(untilMs - (i + 1) * thirdMs, untilMs - i * thirdMs);
            // The newest third may hold the start of a gradual rise.
            const double before = (thirds[1] + thirds[2]) / 2, seconds = static_cast<double>(2 * thirdMs) / 1000;
            const bool wasSteady = std::ranges::min(thirds) >= before / 2 && before * seconds >= 5;
            // If nothing has changed, that stretch should have had as many messages as the present rate gives.
            const bool isBeyondChance = (now - before) * seconds >= 3 * std::sqrt(now * seconds);
            if (!wasSteady || !isBeyondChance || now < kSurgeFactor * std::max(thirds[1], thirds[2]))
                continue;
            const double risenPart =
                untilMs == sinceMs ? 0 : std::clamp((rate(untilMs, sinceMs) - before) / (now - before), 0.0, 1.0);
            return Surge{sinceMs - static_cast<qint64>(risenPart * static_cast<double>(sinceMs - untilMs)), 3 * thirdMs,
                         before, now};
        }
    return std::nullopt;
}

} // namespace models::diagnosis
