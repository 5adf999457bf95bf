#pragma once
// Lines over a fixed period, as a plain value.

#include "models/series/chart_axes.h"

#include <QStringList>

namespace models::report {

struct Line {
    QString name = {};
    QList<series::ChartPoint> points = {}; ///< Oldest first.
    int colour = 0;                        ///< Its place among the colors of the window's charts.
    bool isFilled = false;
    bool isForecast = false; ///< It is dashed.
};

/// A moment that gets a vertical line.
struct Mark {
    qint64 timeMs = 0;
    QString text = {};
};

struct Chart {
    QString title = {};
    series::Unit unit = series::Unit::Messages;
    qint64 fromMs = 0;
    qint64 toMs = 0;
    QList<Line> lines = {};
    QList<Mark> marks = {};
    QStringList doubts = {}; ///< Sentences about what is unknown or approximate.
};

/// The smallest round scale that holds all lines.
series::ValueScale scaleOf(const Chart& chart);
/// The chart as an <svg> element, whose classes need the style sheet of a Report. A line has gaps where it is unknown.
QString svgOf(const Chart& chart);

} // namespace models::report
