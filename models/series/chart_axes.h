#pragma once
// The points, scales and labels of a chart, for the window and for reports. These are pure functions.

#include "models/series/series.h"

#include <QLocale>

namespace models::series {

/// A Duration is in milliseconds, too, but reads as "42 min".
enum class Unit { Messages, MessagesPerSecond, Bytes, BytesPerSecond, Milliseconds, Percent, Duration };

/// A value of NaN says that the line ends here, and begins again with the next point.
struct ChartPoint {
    qint64 timeMs = 0;
    double value = 0;
};

/// One point with the mean in the middle of each column. A line also reaches the outer edges of its first and last
/// columns, but not beyond `nowMs`.
QVector<ChartPoint> pointsOf(const QList<Bucket>& buckets, qint64 nowMs);

/// The highest value of any line, which the scale must hold.
double highestOf(const QList<QVector<ChartPoint>>& lines);

/// A value axis from 0 to `top` with a line every `step`.
struct ValueScale {
    double top = 4;
    double step = 1;
    bool operator==(const ValueScale&) const = default;
};
/// The smallest round scale that holds `highest`. `before` stays while it is not more than twice too large, so that the
/// axis does not jump.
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

} // namespace models::series
