#include "models/session/current_rate.h"

#include "models/series/series.h"

#include <algorithm>

namespace models::session {
namespace {

constexpr qint64 kRateWindowMinMs = 10'000;
constexpr qint64 kRateWindowMaxMs = 10 * 60'000;

/// The last readings at which the end had grown.
struct Arrivals {
    int count = 0;
    timeline::Trail::Point oldest = {};
    timeline::Trail::Point newest = {};
    qint64 longestPauseMs = 0; ///< Between two of them, apart from a break in Samsa's watching.
    qint64 afterBreakMs = 0;   ///< The one that found what was written during that break, or 0.
};

Arrivals lastArrivalsOf(const timeline::Trail& ends, qint64 resumedMs) {
    constexpr int kArrivalsWanted = 9;
    Arrivals found;
    const auto& points = ends.points;
    for (qsizetype i = points.size() - 1; i > 0 && ends.lastMs() - points[i].timeMs <= kRateWindowMaxMs; --i) {
        const auto& point = points[i];
        if (point.offset == points[i - 1].offset)
            continue;
        if (found.count++ == 0)
            found.newest = point;
        else if (point.timeMs >= resumedMs || found.oldest.timeMs < resumedMs)
            found.longestPauseMs = std::max(found.longestPauseMs, found.oldest.timeMs - point.timeMs);
        found.oldest = point;
        if (point.timeMs >= resumedMs && points[i - 1].timeMs < resumedMs)
            found.afterBreakMs = point.timeMs;
        if (found.count >= kArrivalsWanted && found.newest.timeMs - point.timeMs >= kRateWindowMinMs)
            break;
    }
    return found;
}

double rateBetween(const timeline::Trail& ends, qint64 fromMs, qint64 toMs) {
    return (ends.at(toMs) - ends.at(fromMs)) * 1000 / static_cast<double>(toMs - fromMs);
}

} // namespace

double currentRate(const timeline::Trail& ends, qint64 resumedMs) {
    constexpr int kArrivalsForRhythm = 3;
    constexpr qint64 kTimesThePause = 3;
    constexpr qint64 kWithoutRhythmMs = 60'000;
    if (ends.points.size() < 2 || ends.lastMs() < resumedMs)
        return series::kGap;
    const Arrivals arrivals = lastArrivalsOf(ends, resumedMs);
    if (arrivals.count >= kArrivalsForRhythm) {
        const qint64 patienceMs = std::max(kRateWindowMinMs, kTimesThePause * arrivals.longestPauseMs);
        const bool hasStopped = ends.lastMs() - arrivals.newest.timeMs > patienceMs;
        return hasStopped ? 0 : rateBetween(ends, arrivals.oldest.timeMs, arrivals.newest.timeMs);
    }
    const qint64 fromMs = std::max({ends.firstMs(), arrivals.afterBreakMs, ends.lastMs() - kWithoutRhythmMs});
    // A partition that grew during the break is not called idle after a few seconds.
    if (fromMs == arrivals.afterBreakMs && arrivals.newest.timeMs == fromMs)
        return series::kGap;
    return rateBetween(ends, fromMs, ends.lastMs());
}

} // namespace models::session
