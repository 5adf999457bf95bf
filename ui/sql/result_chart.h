#pragma once
// The rows of a query as bars. The table below it has the same numbers for whoever cannot see them.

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
    /// It draws the first rows, in their order.
    void setRows(const models::PlainTable& table);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    [[nodiscard]] QRect plot() const;
    [[nodiscard]] QString nameOf(qsizetype row) const;
    void paintLegend(QPainter& painter) const;

    models::PlainTable m_table;
    QList<qsizetype> m_series;
    qsizetype m_allRows = 0;
    double m_low = 0, m_high = 1, m_step = 1;
};

} // namespace ui::sql
