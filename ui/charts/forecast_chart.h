#pragma once
// A small chart of a fixed period that reaches into the future. A forecast is dashed and has its name at its end, and a
// measured line has its last value there. It has no cursor, so screen readers get the same labels as its description.

#include "models/report/chart.h"

#include <QWidget>

namespace ui::charts {

class ChartPlot;

class ForecastChart : public QWidget {
public:
    /// Each line must have at least one point.
    ForecastChart(models::report::Chart chart, QWidget* parent);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QString labelOf(const models::report::Line& line) const;
    void paintOver(QPainter* painter) const;
    /// Returns a place near `end` that overlaps none of `taken`, if there is one.
    [[nodiscard]] QRectF placeLabel(const QSizeF& size, const QPointF& end, const QList<QRectF>& taken) const;

    const models::report::Chart m_chart;
    ChartPlot* m_plot;
};

} // namespace ui::charts
