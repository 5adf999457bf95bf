#pragma once
// Inside ui/charts: what one chart shows at one moment, and the painting of everything except its axes and lines.

#include "models/metrics/metrics_store.h"
#include "ui/charts/chart_plot.h"

namespace ui::charts {

/// A stretch in which no line has a value.
struct UnknownStretch {
    Stretch time;
    QString label;  ///< Two or three words that stand in the stretch.
    QString reason; ///< A sentence that stands beside the cursor.
    bool operator==(const UnknownStretch&) const = default;
};

struct ChartScene {
    Stretch time;
    qint64 stepMs = 0; ///< The width of a column.
    Unit unit = Unit::Messages;
    ValueScale scale{0, 0};
    QVector<ChartPlot::Line> lines;
    QStringList names;      ///< Of the lines.
    QList<Stretch> known;   ///< Where a line is drawn.
    QList<Stretch> watched; ///< The part of that which Samsa measured itself.
    QList<UnknownStretch> unknown;
    QList<models::metrics::Mark> marks;
    QString emptyText;  ///< It stands in the middle if nothing is known.
    QString pausedText; ///< It is empty while the axis is live.
    QString note;       ///< It stands in the lower left corner.
    bool isNoteTrouble = false;

    /// The pixels above the lines that the labels of the marks and `pausedText` need.
    [[nodiscard]] int headroom() const;
    /// Whether the two give the same picture in a plot of this size, to the pixel.
    [[nodiscard]] bool looksLike(const ChartScene& other, const QSize& size) const;
};

bool areSameMarks(const QList<models::metrics::Mark>& a, const QList<models::metrics::Mark>& b);

void paintScene(QPainter* painter, const ChartPlot& plot, const ChartScene& scene);
/// A line at `timeMs`, and a box with the time, the marks near it, and the reason if nothing is known there.
void paintCursor(QPainter* painter, const ChartPlot& plot, const ChartScene& scene, qint64 timeMs, qint64 nowMs,
                 bool listsValues);

} // namespace ui::charts
