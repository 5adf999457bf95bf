#include "models/timeline/trail.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace models::timeline {
namespace {

constexpr qint64 kMinuteMs = 60'000, kHourMs = 60 * kMinuteMs, kDayMs = 24 * kHourMs;
constexpr qint64 kOldestMs = 100 * kDayMs;

/// The stretch between two round times.
struct Cell {
    qint64 fromMs = 0;
    qint64 toMs = 0;
};

Cell cellOf(qint64 timeMs, qint64 nowMs) {
    struct Resolution {
        qint64 ageMs;
        qint64 stepMs;
    };
    // Each step divides the one before it, so a round time stays round as it ages.
    constexpr std::array<Resolution, 4> kResolutions{
        {{2 * kDayMs, kDayMs}, {6 * kHourMs, kHourMs}, {30 * kMinuteMs, 5 * kMinuteMs}, {0, 30'000}}};
    Cell cell;
    for (const auto& [ageMs, stepMs] : kResolutions) {
        cell.fromMs = timeMs / stepMs * stepMs;
        cell.toMs = cell.fromMs + stepMs;
        if (nowMs - cell.toMs >= ageMs)
            break;
    }
    return cell;
}

} // namespace

void Trail::note(qint64 timeMs, qint64 offset) {
    if (offset < last())
        *this = {};
    const qsizetype count = points.size();
    if (count > 0 && timeMs <= points.constLast().timeMs)
        points.last().offset = offset;
    else if (count > 1 && last() == offset && points.at(count - 2).offset == offset)
        points.last().timeMs = timeMs;
    else
        points.append({timeMs, offset});
}

void Trail::thin(qsizetype observedMax) {
    // A change that stands alone takes two points, which is no more than its cell would.
    constexpr qsizetype kPointsInCellMax = 2;
    const QList<Point>& all = points;
    const auto observed = all.end() - std::ranges::lower_bound(all, observedFromMs, {}, &Point::timeMs);
    if (observed <= observedMax + observedMax / 4)
        return;
    const auto kept = all.end() - observedMax;
    const auto roundAt = [this](qint64 timeMs) { return std::llround(at(timeMs)); };
    Trail thinned;
    thinned.points.reserve(all.size());
    for (auto point = std::ranges::lower_bound(all.begin(), kept, lastMs() - kOldestMs, {}, &Point::timeMs);
         point != kept;) {
        Cell cell = cellOf(point->timeMs, lastMs());
        const auto next = std::ranges::lower_bound(point, kept, cell.toMs, {}, &Point::timeMs);
        if (next - point > kPointsInCellMax) {
            cell = {std::max(cell.fromMs, firstMs()), std::min(cell.toMs, kept->timeMs)};
            thinned.note(cell.fromMs, roundAt(cell.fromMs));
            thinned.note(cell.toMs, roundAt(cell.toMs));
            point = next;
        }
        for (; point != next; ++point)
            thinned.note(point->timeMs, point->offset);
    }
    for (auto point = kept; point != all.end(); ++point)
        thinned.note(point->timeMs, point->offset);
    thinned.observedFromMs = kept->timeMs;
    *this = std::move(thinned);
}

void Trail::shift(qint64 byMs) {
    for (auto& point : points)
        point.timeMs += byMs;
    if (observedFromMs > 0)
        observedFromMs += byMs;
}

qint64 Trail::stillSinceMs() const {
    // An offset takes only two points, so there is nothing to search.
    qsizetype first = points.size() - 1;
    while (first > 0 && points[first - 1].offset == points[first].offset)
        --first;
    return first < 0 ? 0 : points[first].timeMs;
}

double Trail::at(qint64 timeMs) const {
    const auto next = std::ranges::lower_bound(points, timeMs, {}, &Point::timeMs);
    if (next == points.end())
        return static_cast<double>(last());
    if (next == points.begin() || next->timeMs == timeMs)
        return static_cast<double>(next->offset);
    const Point& before = *std::prev(next);
    const double part = static_cast<double>(timeMs - before.timeMs) / static_cast<double>(next->timeMs - before.timeMs);
    return static_cast<double>(before.offset) + part * static_cast<double>(next->offset - before.offset);
}

qint64 Trail::timeOf(qint64 offset) const {
    const auto next = std::ranges::lower_bound(points, offset, {}, &Point::offset);
    if (next == points.begin())
        return 0;
    const Point& before = *std::prev(next);
    if (next == points.end())
        return before.timeMs;
    const double part = static_cast<double>(offset - before.offset) / static_cast<double>(next->offset - before.offset);
    return before.timeMs + static_cast<qint64>(part * static_cast<double>(next->timeMs - before.timeMs));
}

} // namespace models::timeline
