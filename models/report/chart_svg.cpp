#include "models/report/chart.h"

#include "models/base/time_zone.h"
#include "models/report/markup.h"

namespace models::report {

using namespace Qt::StringLiterals;

namespace {

constexpr int kWidth = 800, kHeight = 200;
constexpr int kLeft = 72, kRight = kWidth - 24, kTop = 12, kBottom = kHeight - 28;
constexpr int kTimeLabelDistance = 80;
constexpr int kLabelGap = 8;

QString coordinate(double value) {
    return QString::number(value, 'f', 1);
}

/// Turns times and values into coordinates.
struct Frame {
    qint64 fromMs;
    qint64 toMs;
    series::ValueScale scale;

    [[nodiscard]] double xOf(qint64 timeMs) const {
        const double share = static_cast<double>(timeMs - fromMs) / static_cast<double>(toMs - fromMs);
        return kLeft + std::clamp(share, 0.0, 1.0) * (kRight - kLeft);
    }
    [[nodiscard]] double yOf(double value) const { return kBottom - value / scale.top * (kBottom - kTop); }
};

QString pointAt(double x, double y) {
    return coordinate(x) + u',' + coordinate(y);
}

QString pathElement(const QString& classes, const QStringList& points, const QString& markup = {}) {
    return element(u"path", markup, {{u"class", classes}, {u"d", u'M' + points.join(u" L")}});
}

QString labelAt(const QString& text, double x, double y, const QString& anchor) {
    return textElement(u"text", text, {{u"x", coordinate(x)}, {u"y", coordinate(y)}, {u"text-anchor", anchor}});
}

QString axesOf(const Frame& frame, series::Unit unit) {
    QString markup;
    for (int i = 0; i <= qRound(frame.scale.top / frame.scale.step); ++i) {
        const double value = i * frame.scale.step, y = frame.yOf(value);
        markup += pathElement(u"grid"_s, {pointAt(kLeft, y), pointAt(kRight, y)});
        markup += labelAt(axisLabel(value, frame.scale, unit), kLeft - kLabelGap, y + 4, u"end"_s);
    }
    const qint64 offsetMs = zone::at(frame.toMs).offsetFromUtc() * 1000LL;
    const auto ticks = series::timeTicks(frame.fromMs, frame.toMs, kRight - kLeft, kTimeLabelDistance, offsetMs);
    for (const qint64 timeMs : ticks.timesMs)
        markup += labelAt(series::timeLabel(timeMs, ticks.stepMs), frame.xOf(timeMs), kHeight - kLabelGap, u"middle"_s);
    return markup;
}

/// `run` has no gap.
QString runOf(const Frame& frame, const Line& line, const QList<series::ChartPoint>& run) {
    if (run.isEmpty())
        return {};
    QStringList points;
    for (const auto& point : run)
        points.append(pointAt(frame.xOf(point.timeMs), frame.yOf(point.value)));
    const QString colour = u" c%1"_s.arg(line.colour);
    QString stroke = pathElement((line.isForecast ? u"line forecast"_s : u"line"_s) + colour, points);
    if (!line.isFilled)
        return stroke;
    points << pointAt(frame.xOf(run.last().timeMs), kBottom) << pointAt(frame.xOf(run.first().timeMs), kBottom);
    return pathElement(u"area"_s + colour, points) + stroke;
}

QString lineOf(const Frame& frame, const Line& line) {
    QString markup;
    QList<series::ChartPoint> run;
    for (const auto& point : line.points) {
        if (std::isnan(point.value))
            markup += runOf(frame, line, std::exchange(run, {}));
        else
            run.append(point);
    }
    return markup + runOf(frame, line, run);
}

} // namespace

series::ValueScale scaleOf(const Chart& chart) {
    QList<QList<series::ChartPoint>> points;
    for (const Line& line : chart.lines)
        points.append(line.points);
    return scaleFor(highestOf(points), chart.unit);
}

QString svgOf(const Chart& chart) {
    const Frame frame{chart.fromMs, std::max(chart.toMs, chart.fromMs + 1), scaleOf(chart)};
    QString markup = axesOf(frame, chart.unit);
    for (const Line& line : chart.lines)
        markup += lineOf(frame, line);
    for (const Mark& mark : chart.marks) {
        const double x = frame.xOf(mark.timeMs);
        markup += pathElement(u"mark"_s, {pointAt(x, kTop), pointAt(x, kBottom)}, textElement(u"title", mark.text));
    }
    const QString box = u"0 0 %1 %2"_s.arg(kWidth).arg(kHeight);
    return element(u"svg", markup, {{u"viewBox", box}, {u"role", u"img"_s}, {u"aria-label", chart.title}});
}

} // namespace models::report
