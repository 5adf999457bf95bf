#pragma once
// The pure part of charts: what is drawn where, and how a value reads. No widgets.

#include "models/series/chart_axes.h"

#include <QList>
#include <QLocale>
#include <QString>
#include <QVector>

namespace ui::charts {

using models::series::axisLabel;
using models::series::ChartPoint;
using models::series::highestOf;
using models::series::pointsOf;
using models::series::scaleFor;
using models::series::timeLabel;
using models::series::timeTicks;
using models::series::Unit;
using models::series::ValueScale;
using models::series::valueText;

struct Stretch {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    bool operator==(const Stretch&) const = default;
    [[nodiscard]] bool contains(qint64 timeMs) const { return timeMs >= fromMs && timeMs <= toMs; }
};

/// How many columns a chart cuts. They are a few pixels and a few seconds wide, so that their means make a calm line.
int columnsFor(qint64 spanMs, int widthPx);
/// The value of the nearest point, or NaN where no line is drawn.
double drawnValueAt(const QVector<ChartPoint>& points, qint64 timeMs);

/// The stretches in which at least one line is drawn, oldest first.
QList<Stretch> drawnStretches(const QList<QVector<ChartPoint>>& lines);
/// The same times in order and without overlaps.
QList<Stretch> united(QList<Stretch> stretches);
/// The parts of `stretches` that lie outside `taken`. Both are in order, and have no overlaps.
QList<Stretch> without(const QList<Stretch>& stretches, const QList<Stretch>& taken);
/// The parts of `whole` that lie outside `stretches`, which are in order and do not overlap.
QList<Stretch> stretchesOutside(const QList<Stretch>& stretches, const Stretch& whole);

/// "14:03:30"; with the day in front where that is not the day of `nowMs`.
QString momentLabel(qint64 timeMs, qint64 nowMs, const QLocale& locale = QLocale());
/// The same without seconds.
QString minuteLabel(qint64 timeMs, qint64 nowMs);

} // namespace ui::charts
