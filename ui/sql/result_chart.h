#pragma once
// The rows of a query as bars. Columns of very different sizes, such as a count and a sum, get separate plots with
// their own axes. The table below has the same numbers for users who cannot see the chart.

#include "models/base/plain_table.h"

#include <QWidget>

namespace ui::sql {

/// Whether the column holds amounts, which can be summed and drawn. Offsets and the like are numbers, but no amounts.
bool isAmount(const models::Column& column);

class ResultChart : public QWidget {
    Q_OBJECT
public:
    static constexpr qsizetype kRowsMax = 200;
    explicit ResultChart(QWidget* parent);

    /// The columns that get bars. The first column names the rows, unless it is the only amount.
    static QList<qsizetype> seriesOf(const QList<models::Column>& columns);
    /// Groups the series so that each is visible on the axis of its group.
    static QList<QList<qsizetype>> groupByScale(const models::PlainTable& table, const QList<qsizetype>& series);
    /// It draws the first rows, in their order.
    void setRows(const models::PlainTable& table);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Plot {
        QList<qsizetype> series;
        double low = 0, high = 0, step = 1;
    };
    [[nodiscard]] Plot plotOf(const QList<qsizetype>& series) const;
    /// The part of the widget that a plot has, with its legend and its axes.
    [[nodiscard]] QRect areaOf(qsizetype plot) const;
    /// The part of that area that has the bars.
    [[nodiscard]] QRect barsOf(qsizetype plot) const;
    [[nodiscard]] QColor colorOf(qsizetype column) const;
    [[nodiscard]] QString nameOf(qsizetype row) const;
    void paintLegend(QPainter& painter, qsizetype plot) const;
    void paintPlot(QPainter& painter, qsizetype plot) const;

    models::PlainTable m_table;
    QList<qsizetype> m_series;
    qsizetype m_allRows = 0;
    QList<Plot> m_plots;
};

} // namespace ui::sql
