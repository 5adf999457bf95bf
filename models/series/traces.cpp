#include "models/series/traces.h"

#include "models/series/downsampler.h"

#include <utility>

namespace models::series {

qint64 roundStepMs(qint64 spanMs, int points) {
    for (const qint64 seconds : {5, 15, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21'600, 43'200})
        if (seconds * 1000 * points >= spanMs)
            return seconds * 1000;
    return ((spanMs - 1) / (kDayMs * points) + 1) * kDayMs;
}

const Trace* Traces::find(const QString& name) const {
    const auto found = std::ranges::find(lines, name, &Trace::name);
    return found == lines.end() ? nullptr : &*found;
}

QList<Bucket> Traces::cut(const QString& name, qint64 fromMs, qint64 toMs, int columns) const {
    const auto* line = find(name);
    if (line == nullptr || columns <= 0 || toMs <= fromMs)
        return {};
    Downsampler pieces(fromMs, toMs, columns);
    for (qsizetype i = 0; i < line->values.size(); ++i) {
        const double value = line->values[i];
        pieces.add(grid.timeAt(i), grid.timeAt(i) + 1, value, value, value, std::isnan(value) ? 0 : 1,
                   static_cast<double>(grid.stepMs));
    }
    return pieces.take();
}

double Traces::valueAt(const QString& name, qint64 timeMs) const {
    const auto* line = find(name);
    if (line == nullptr || line->values.isEmpty() || timeMs < grid.fromMs - grid.stepMs ||
        timeMs > grid.toMs + grid.stepMs)
        return kGap;
    const qint64 nearest = (timeMs - grid.fromMs + grid.stepMs / 2) / grid.stepMs;
    return line->values[std::clamp<qint64>(nearest, 0, line->values.size() - 1)];
}

QList<Bucket> withHolesFilled(const QList<Bucket>& own, const QList<Bucket>& other, qint64 otherStepMs,
                              qint64 untilMs) {
    QList<Bucket> all;
    auto next = other.cbegin();
    const auto interruptBefore = [&all](qint64 timeMs) {
        if (!all.isEmpty() && !all.last().isGap())
            all.append({std::min(all.last().endMs, timeMs), timeMs, kGap, kGap, kGap});
    };
    const auto isFar = [&](qint64 timeMs) { return !all.isEmpty() && timeMs - all.last().endMs > 2 * otherStepMs; };
    // Returns whether `other` has anything between the last bucket and `endMs`.
    const auto fill = [&](qint64 endMs) {
        const qint64 beginMs = all.isEmpty() ? std::numeric_limits<qint64>::min() : all.last().endMs;
        bool filled = false;
        for (; next != other.cend() && next->startMs < std::min(endMs, untilMs); ++next) {
            if (next->startMs < beginMs)
                continue;
            if (next->isGap() || (!filled && isFar(next->startMs)))
                interruptBefore(next->startMs);
            if (!next->isGap()) {
                all.append(*next);
                filled = true;
            }
        }
        return filled;
    };
    bool inHole = true;
    for (const auto& bucket : own) {
        if (bucket.isGap()) {
            inHole = true;
            continue;
        }
        if (std::exchange(inHole, false) && (!fill(bucket.startMs) || isFar(bucket.startMs)))
            interruptBefore(bucket.startMs);
        all.append(bucket);
    }
    fill(untilMs);
    return all;
}

} // namespace models::series
