#pragma once
// Inside ui/charts: what one chart shows at one moment, and the painting of everything except its axes and lines.

#include "models/series/metrics_store.h"
#include "ui/charts/chart_plot.h"
#include "ui/charts/coverage.h"
#include "ui/charts/mark_labels.h"

namespace ui::charts {

struct ChartScene {
    Stretch time;
    qint64 stepMs = 0; ///< The width of a column.
    Unit unit = Unit::Messages;
    ValueScale scale{0, 0};
    QVector<ChartPlot::Line> lines;
    QStringList names;            ///< Of the lines.
    QList<LineCoverage> coverage; ///< Of the lines.
    QStringList doubts;           ///< Of the lines, for their figures in the legend.
    QList<Stretch> known;         ///< Where a line is drawn.
    QList<Stretch> watched;       ///< The part of that which Samsa measured itself.
    QList<Stretch> reconstructed;
    bool hasTimeAxis = true;
    QList<UnknownStretch> unknown;
    QList<models::series::Mark> marks;
    QList<models::series::Mark> ownMarks; ///< They get a line, but no label.
    QString emptyText;                    ///< It is centered if nothing is known.
    QString pausedText;                   ///< It is empty while the axis is live.
    QString note;                         ///< It is drawn in the lower left corner.
    bool isNoteTrouble = false;

    /// The pixels above the lines that the labels of the marks and `pausedText` need.
    [[nodiscard]] int headroom() const;
    /// Whether the two give the same picture in a plot of this size, to the pixel.
    [[nodiscard]] bool looksLike(const ChartScene& other, const QSize& size) const;
};

/// Where the time axis is dotted, with some room for the pointer. It is empty if nothing was reconstructed.
QRect dottedAxisRect(const ChartPlot& plot, const ChartScene& scene);

bool areSameMarks(const QList<models::series::Mark>& a, const QList<models::series::Mark>& b);

QList<MarkLabel> labelsOfMarks(const ChartPlot& plot, const ChartScene& scene);

void paintHatching(QPainter* painter, const theme::Theme& t, const QRect& area, bool isFaint = false);
/// A part of a time axis. It is solid where Samsa watched, and dotted where it reconstructed.
void paintAxisPart(QPainter* painter, const theme::Theme& t, int left, int right, int y, bool isWatched);
void paintScene(QPainter* painter, const ChartPlot& plot, const ChartScene& scene);
/// A line at `timeMs`, and a box with the time, the marks near it, and how the values there are known.
void paintCursor(QPainter* painter, const ChartPlot& plot, const ChartScene& scene, qint64 timeMs, qint64 nowMs,
                 bool listsValues, bool saysHowKnown);

} // namespace ui::charts
