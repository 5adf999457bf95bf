#pragma once
// Turns the columns of a series into the line that a chart draws. Tables and totals keep the round columns. Pure.

#include "models/series/chart_axes.h"

namespace models::series {

struct LineSource {
    Quantity quantity = Quantity::MessagesPerSecond;
    Pieces pieces = {};
    QList<Bucket> columns = {}; ///< A cut of the pieces. Another source may have filled its holes.
    double messageAmount = 1;   ///< As in levelled().
};

/// Like pointsOf(), with three rules for counters. A slow one is levelled. A column at an end of the line joins its
/// neighbour while it has too few seconds to tell a rate. The line of reading steps down where a standstill begins, and
/// up where a commit showed that reading had surged, so that no slope reaches into a stall.
QVector<ChartPoint> lineOf(const LineSource& source, qint64 nowMs);

} // namespace models::series
