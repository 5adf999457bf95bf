#include "ui/charts/forecast_chart.h"

#include "ui/charts/chart_plot.h"
#include "ui/charts/text.h"
#include "ui/widgets/accessible.h"

#include <QPainter>

namespace ui::charts {

ForecastChart::ForecastChart(models::report::Chart chart, QWidget* parent)
    : QWidget(parent)
    , m_chart(std::move(chart))
    , m_plot(new ChartPlot(this)) {
    constexpr qint64 kSparePart = 30; // The dot at the end of a line needs room.
    QVector<ChartPlot::Line> measured;
    QStringList labels;
    for (const auto& line : m_chart.lines) {
        if (!line.isForecast)
            measured.append({line.points, line.colour, line.isFilled});
        labels.append(Text::tr("%1: %2").arg(line.name, valueText(line.points.last().value, m_chart.unit)));
    }
    widgets::setAccessibleRole(this, QAccessible::Chart);
    setAccessibleName(m_chart.title);
    setAccessibleDescription(labels.join(u"; "));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_plot->setTime(m_chart.fromMs, m_chart.toMs + (m_chart.toMs - m_chart.fromMs) / kSparePart);
    m_plot->setScale(scaleOf(m_chart), m_chart.unit);
    m_plot->setHeadroom(theme::scaled(this, 12));
    m_plot->setLines(measured);
    m_plot->setOverlay([this](QPainter* painter) { paintOver(painter); });
}

QSize ForecastChart::sizeHint() const {
    return {400, theme::scaled(this, 210)};
}

void ForecastChart::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    m_plot->fit(size());
}

QString ForecastChart::labelOf(const models::report::Line& line) const {
    return line.isForecast ? line.name : valueText(line.points.last().value, m_chart.unit);
}

QRectF ForecastChart::placeLabel(const QSizeF& size, const QPointF& end, const QList<QRectF>& taken) const {
    constexpr double kDistance = 4;
    const double left = std::max<double>(m_plot->plotRect().left(), end.x() + kDistance - size.width());
    const QRectF above({left, std::max(0.0, end.y() - kDistance - size.height())}, size);
    const bool isFree = std::ranges::none_of(taken, [&above](const QRectF& each) { return each.intersects(above); });
    return isFree ? above : QRectF({left, end.y() + kDistance}, size);
}

void ForecastChart::paintOver(QPainter* painter) const {
    constexpr double kDotRadius = 3;
    const theme::Theme& t = theme::of(this);
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setFont(t.font(theme::Face::SmallStrong));
    QList<QRectF> taken;
    for (const auto& line : m_chart.lines) {
        const QColor colour = lineColour(t, line.colour);
        QPolygonF points;
        for (const auto& point : line.points)
            points.append({m_plot->xOf(point.timeMs), m_plot->yOf(point.value)});
        painter->setPen(QPen(colour, 1.4, Qt::DashLine));
        if (line.isForecast)
            painter->drawPolyline(points);
        painter->setPen(Qt::NoPen);
        painter->setBrush(colour);
        painter->drawEllipse(points.last(), kDotRadius, kDotRadius);
        const QString label = labelOf(line);
        taken.append(placeLabel(painter->fontMetrics().size(Qt::TextSingleLine, label), points.last(), taken));
        painter->setPen(t.ink);
        painter->drawText(taken.last(), Qt::AlignCenter | Qt::TextDontClip, label);
    }
}

} // namespace ui::charts
