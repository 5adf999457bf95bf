#pragma once
// The pure part of charts: what is drawn where, and how a value reads. No widgets.

#include "models/series/series.h"

#include <QList>
#include <QLocale>
#include <QString>
#include <QVector>

namespace ui::charts {

/// A Duration is in milliseconds, too, but reads as "42 min".
enum class Unit { Messages, MessagesPerSecond, Bytes, BytesPerSecond, Milliseconds, Percent, Duration };

/// A value of NaN says that the line ends here, and begins again with the next point.
struct ChartPoint {
    qint64 timeMs = 0;
    double value = 0;
};

struct Stretch {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    bool operator==(const Stretch&) const = default;
    [[nodiscard]] bool contains(qint64 timeMs) const { return timeMs >= fromMs && timeMs <= toMs; }
};

/// How many columns a chart cuts. They are a few pixels and a few seconds wide, so that their means make a calm line.
int columnsFor(qint64 spanMs, int widthPx);
/// One point with the mean in the middle of each column. A line also reaches the outer edges of its first and last
/// columns, but not beyond `nowMs`.
QVector<ChartPoint> pointsOf(const QList<models::series::Bucket>& buckets, qint64 nowMs);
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

/// The highest value of any line, which the scale must hold.
double highestOf(const QList<QVector<ChartPoint>>& lines);

/// A value axis from 0 to `top` with a line every `step`.
struct ValueScale {
    double top = 4;
    double step = 1;
    bool operator==(const ValueScale&) const = default;
};
/// The smallest round scale that holds `highest`. `before` stays while it is not more than twice too large, so that the axis does not jump.
ValueScale scaleFor(double highest, Unit unit, const ValueScale& before = {0, 0});

/// "750", "6,000", "1.2 M", "750 kB/s". A label has the unit of its own value, so it is never a fraction of a unit.
QString axisLabel(double value, const ValueScale& scale, Unit unit, const QLocale& locale = QLocale());
/// "2,431/s", "3.1 MB/s", "48,204"; an en dash for NaN.
QString valueText(double value, Unit unit, const QLocale& locale = QLocale());

/// Round moments of local time in [fromMs, toMs], at least `minDistancePx` apart on `widthPx`.
struct TimeTicks {
    QVector<qint64> timesMs;
    qint64 stepMs = 0;
};
TimeTicks timeTicks(qint64 fromMs, qint64 toMs, int widthPx, int minDistancePx, qint64 offsetFromUtcMs);
/// "14:03:30" for steps below a minute, "14:03" above, "21 Nov" from a day on and at midnight.
QString timeLabel(qint64 timeMs, qint64 stepMs, const QLocale& locale = QLocale());
/// "14:03:30"; with the day in front where that is not the day of `nowMs`.
QString momentLabel(qint64 timeMs, qint64 nowMs, const QLocale& locale = QLocale());
/// The same without seconds.
QString minuteLabel(qint64 timeMs, qint64 nowMs);

} // namespace ui::charts
