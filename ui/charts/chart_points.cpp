#include "ui/charts/chart_points.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"

#include <QDateTime>
#include <cmath>

namespace ui::charts {

int columnsFor(qint64 spanMs, int widthPx) {
    constexpr int kColumnPxMin = 3;
    constexpr qint64 kColumnMsMin = 5000;
    constexpr qint64 kColumnsMin = 12;
    return static_cast<int>(std::max(kColumnsMin, std::min<qint64>(widthPx / kColumnPxMin, spanMs / kColumnMsMin)));
}

double drawnValueAt(const QVector<ChartPoint>& points, qint64 timeMs) {
    const auto after = std::ranges::lower_bound(points, timeMs, {}, &ChartPoint::timeMs);
    if (after != points.end() && after->timeMs == timeMs)
        return after->value;
    if (after == points.begin() || after == points.end())
        return models::series::kGap;
    const auto before = after - 1;
    if (std::isnan(before->value) || std::isnan(after->value))
        return models::series::kGap;
    return timeMs - before->timeMs < after->timeMs - timeMs ? before->value : after->value;
}

QList<Stretch> drawnStretches(const QList<QVector<ChartPoint>>& lines) {
    QList<Stretch> segments;
    for (const auto& points : lines)
        for (qsizetype i = 1; i < points.size(); ++i)
            if (!std::isnan(points[i - 1].value) && !std::isnan(points[i].value))
                segments.append({points[i - 1].timeMs, points[i].timeMs});
    return united(std::move(segments));
}

QList<Stretch> united(QList<Stretch> stretches) {
    std::ranges::sort(stretches, {}, &Stretch::fromMs);
    QList<Stretch> merged;
    for (const auto& segment : std::as_const(stretches)) {
        if (merged.isEmpty() || segment.fromMs > merged.last().toMs)
            merged.append(segment);
        else
            merged.last().toMs = std::max(merged.last().toMs, segment.toMs);
    }
    return merged;
}

QList<Stretch> stretchesOutside(const QList<Stretch>& stretches, const Stretch& whole) {
    QList<Stretch> outside;
    qint64 fromMs = whole.fromMs;
    for (const auto& stretch : stretches + QList<Stretch>{{whole.toMs, whole.toMs}}) {
        if (const qint64 toMs = std::min(stretch.fromMs, whole.toMs); fromMs < toMs)
            outside.append({fromMs, toMs});
        fromMs = std::max(fromMs, stretch.toMs);
    }
    return outside;
}

QList<Stretch> without(const QList<Stretch>& stretches, const QList<Stretch>& taken) {
    QList<Stretch> parts;
    for (const auto& stretch : stretches)
        parts += stretchesOutside(taken, stretch);
    return parts;
}

QString momentLabel(qint64 timeMs, qint64 nowMs, const QLocale& locale) {
    const auto moment = models::zone::at(timeMs);
    const auto today = models::zone::at(nowMs).date();
    if (moment.date() == today)
        return models::format::clock(timeMs, false);
    if (moment.date().year() == today.year())
        return models::format::dayAndClock(timeMs, true, locale);
    return models::format::day(moment.date(), true, locale) + moment.toString(u" HH:mm");
}

QString minuteLabel(qint64 timeMs, qint64 nowMs) {
    const QDateTime time = models::zone::at(timeMs);
    return time.date() == models::zone::at(nowMs).date() ? time.toString(u"HH:mm")
                                                         : models::format::dayAndClock(timeMs, false);
}

} // namespace ui::charts
