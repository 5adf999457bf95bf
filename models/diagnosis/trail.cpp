#include "models/diagnosis/trail.h"

#include <algorithm>

namespace models::diagnosis {

void Trail::note(qint64 timeMs, qint64 offset) {
    if (offset < last())
        points.clear();
    const qsizetype count = points.size();
    if (count > 0 && timeMs <= points.constLast().timeMs)
        points.last().offset = offset;
    else if (count > 1 && last() == offset && points.at(count - 2).offset == offset)
        points.last().timeMs = timeMs;
    else
        points.append({timeMs, offset});
}

void Trail::prune(qint64 fromMs, qsizetype pointsMax) {
    while (points.size() > 2 && points.at(1).timeMs < fromMs)
        points.removeFirst();
    if (points.size() <= pointsMax)
        return;
    const qsizetype half = points.size() / 2;
    qsizetype kept = 0;
    for (qsizetype i = 0; i < points.size(); ++i)
        if (i >= half || i % 2 == 0)
            points[kept++] = points.at(i);
    points.resize(kept);
}

qint64 Trail::stillSinceMs() const {
    return isEmpty() ? 0 : std::ranges::lower_bound(points, last(), {}, &Point::offset)->timeMs;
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

} // namespace models::diagnosis
