#include "models/series/series.h"

#include "models/series/columns.h"

#include <algorithm>

namespace models::series {

qint64 columnStepMs(qint64 spanMs, int columns) {
    const qint64 leastMs = (spanMs - 1) / std::max(columns, 1) + 1;
    for (const qint64 seconds : {1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10'800, 21'600, 43'200})
        if (seconds * 1000 >= leastMs)
            return seconds * 1000;
    return roundedUp(leastMs, kDayMs);
}

QList<Bucket> cutOf(const Pieces& pieces, qint64 fromMs, qint64 toMs, int columns) {
    if (columns <= 0 || toMs <= fromMs)
        return {};
    const qint64 stepMs = columnStepMs(toMs - fromMs, columns);
    QList<Bucket> buckets;
    for (const auto& run : columnRunsOf(pieces, roundedDown(fromMs, stepMs), roundedUp(toMs, stepMs), stepMs)) {
        const qint64 startMs = roundedDown(run.startMs, stepMs);
        if (!buckets.isEmpty() && buckets.last().endMs < startMs)
            buckets.append({buckets.last().endMs, startMs});
        for (qint64 i = 0; i < run.columns; ++i)
            buckets.append({startMs + i * stepMs, startMs + (i + 1) * stepMs, run.min, run.max, run.mean()});
    }
    return buckets;
}

bool Series::append(const Piece& piece) {
    if (!isEmpty() && piece.startMs < lastMs())
        return false;
    appendPiece(m_pieces, piece);
    return true;
}

void Series::age(qint64 nowMs, qint64 keptFromMs) {
    m_pieces.remove(0, std::ranges::upper_bound(m_pieces, keptFromMs, {}, &Piece::endMs) - m_pieces.begin());
    if (!isEmpty() && m_pieces.first().source != Source::Unwatched)
        m_pieces.first() = partOf(m_pieces.first(), keptFromMs, lastMs());
    for (const auto& tier : kTiers)
        thin(m_pieces, tier.stepMs, nowMs - tier.ageMs);
}

void Series::dropBefore(qint64 timeMs) {
    m_pieces.removeIf([timeMs](const Piece& piece) { return piece.startMs < timeMs; });
}

double Series::last() const {
    return isEmpty() ? kGap : valueAt(lastMs() - 1);
}

double Series::valueAt(qint64 timeMs) const {
    const auto found = overlapping(m_pieces, timeMs, timeMs + 1);
    return found.empty() || found.front().source == Source::Unwatched ? kGap : found.front().value();
}

} // namespace models::series
