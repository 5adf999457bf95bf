#pragma once
// Lines over time, from the series of a MetricsStore. The time axis is solid where Samsa watched and dotted
// where it reconstructed, and unknown stretches are hatched. Marks say what happened.
//
//     auto* chart = new TimeChart(tr("Messages per second"), Unit::MessagesPerSecond, session->metrics(), axis, card);
//     card->body()->addWidget(chart, 1);
//     card->body()->addWidget(chart->legend());
//     chart->setLines({{tr("orders"), {Quantity::MessagesPerSecond, Scope::Topic, "orders"}}});
//
// Wheel or + and -: zoom. Drag or Shift+arrows: another time. Arrows: the cursor. Space: hold. Double click or Home:
// back to the present. T: the same as a table. P, C: a picture, a CSV file. Follows its TimeAxis; asks for nothing
// while hidden. Interface thread.

#include "models/report/chart.h"
#include "models/series/metrics_store.h"
#include "models/series/past_view.h"
#include "ui/charts/coverage.h"
#include "ui/charts/time_axis.h"

#include <QHash>
#include <QPointer>
#include <QWidget>
#include <memory>

class QAction;
class QImage;

namespace ui::widgets {
class Doubt;
}

namespace ui::charts {

class ChartLegend;
class ChartPlot;
struct ChartScene;

struct ChartLine {
    QString name;                   ///< The legend drops the parts that the names of topics or groups share.
    models::series::SeriesKey key;  ///< The line of an othersKey() is gray.
    QString unknownLabel = {};      ///< "Reads unknown". If it is empty, the name makes one.
    std::optional<int> colour = {}; ///< An index into Theme::series, for a line that always means the same.
    bool isFilled = false;
    bool operator==(const ChartLine&) const = default;
};

class TimeChart : public QWidget {
    Q_OBJECT
public:
    /// `store` and `axis` must outlive the chart.
    TimeChart(const QString& title, Unit unit, const models::series::MetricsStore* store, TimeAxis* axis,
              QWidget* parent = nullptr);
    ~TimeChart() override;

    void setTitle(const QString& title, Unit unit);
    /// A name keeps its color as long as the chart lives, unless more than six compete. The entities of `leftOut` have
    /// no line, and do not count in the line of an othersKey().
    void setLines(const QList<ChartLine>& lines, const QList<models::series::SeriesKey>& leftOut = {});
    [[nodiscard]] const QList<ChartLine>& lines() const { return m_lines; }
    /// Marks that only this chart has, oldest first. They get a dashed line, and only the cursor names them.
    void setMarks(const QList<models::series::Mark>& marks);
    /// Of two charts above one another, the upper shows the store's marks, and the lower the time axis.
    enum class Stacking { Alone, Upper, Lower };
    void setStacking(Stacking stacking);
    /// While it is set, a stretch without values says that it is being read.
    void setReadingPast(bool isReading);
    /// The time that is drawn, and how each line is known in it.
    [[nodiscard]] Stretch drawnTime() const;
    [[nodiscard]] const QList<LineCoverage>& coverage() const;
    /// Where the first line begins in the drawn time. It is 0 while the history is loading, or if there is no line.
    [[nodiscard]] qint64 knownSinceMs() const;
    /// The lines with their values, which are the newest or those under the cursor. Place it once, below the chart. It
    /// keeps the height of `linesReserved` lines. Without a legend, the values stand beside the cursor.
    [[nodiscard]] QWidget* legend(int linesReserved = 1);
    /// The lines with their newest values in one row, for the head of a card. Other values appear at the cursor.
    [[nodiscard]] QWidget* inlineLegend();
    /// "Full names: prod.eu-west-1.*.v1", or nothing if the legend shows whole names.
    [[nodiscard]] QString namesNote() const;
    /// A small button with all that can be done with the chart, for the head of the card. Place it once.
    [[nodiscard]] QWidget* menuButton();
    /// Where the lines are drawn, in this widget's coordinates.
    [[nodiscard]] QRect plotRect() const;
    /// An index into Theme::series.
    [[nodiscard]] int colourOf(const QString& name) const { return m_colours.value(name, 0); }
    /// Text in the middle while there is nothing to draw.
    void setEmptyText(const QString& text);

    /// From now on the lines are the reader's traces, named by the entities of their keys. tracesChanged() says when
    /// to set them. The page then shows sourceNote() itself.
    void showTraces(models::series::TraceReader reader);
    [[nodiscard]] const models::series::TraceLoader& traces() const { return m_past->outside(); }
    /// Which values come from outside Samsa, or why they do not arrive. It is empty if there is nothing to say.
    [[nodiscard]] const QString& sourceNote() const { return m_sourceNote; }

    /// "Messages per second in the last 5 min: orders now 2,431/s, highest 2,800/s; ..."
    [[nodiscard]] QString summary() const;
    void showAsTable();
    /// What is seen now with title and legend as a picture; and each moment of it as a line of CSV, numbers as they were measured.
    [[nodiscard]] QImage picture();
    [[nodiscard]] QString csv() const;
    /// What is seen now, as a value for a report.
    [[nodiscard]] models::report::Chart forReport() const;
    enum class Format { Png, Csv };
    /// Asks for a file, writes it, and tells by saved() or failed().
    void saveAs(Format format);
    /// The same without asking. Empty = written, else why not.
    QString saveTo(const QString& path, Format format);

signals:
    void saved(const QString& path);
    void failed(const QString& sentence);
    void drawn(); ///< It shows something else now.
    void tracesChanged();
    void sourceNoteChanged();

public:
    QSize sizeHint() const override { return {420, 180}; }
    QSize minimumSizeHint() const override { return {180, 110}; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void makeActions();
    void assignColours(const QList<ChartLine>& before);
    [[nodiscard]] Stretch shownTime() const;
    void follow();
    /// Cuts the lines again, and draws them if that changes a pixel.
    void refresh();
    void showValues();
    [[nodiscard]] QString shortNameOf(const ChartLine& line) const;
    // chart_cut.cpp
    [[nodiscard]] ChartScene cutScene(const Stretch& time, int columns) const;
    [[nodiscard]] LineCoverage coverageOf(const ChartLine& line, const QVector<ChartPoint>& points, const Stretch& time,
                                          int columns) const;
    [[nodiscard]] QList<UnknownStretch> unknownIn(const ChartScene& scene) const;
    [[nodiscard]] UnknownStretch explain(const Stretch& time) const;
    struct PresentValue {
        double value = 0;
        bool isReconstructed = false;
    };
    [[nodiscard]] PresentValue presentValueOf(const ChartLine& line) const;
    [[nodiscard]] QList<struct ChartTableRow> rows() const; ///< The newest comes first.
    // time_chart.cpp
    void paintOver(QPainter* painter);
    void moveCursor(int steps);

    QString m_title;
    Unit m_unit;
    const models::series::MetricsStore* m_store;
    models::series::PastView* m_past;
    QPointer<TimeAxis> m_axis;
    ChartPlot* m_plot;
    widgets::Doubt* m_axisDoubt;
    ChartLegend* m_legend;
    QList<ChartLine> m_lines;
    QList<models::series::SeriesKey> m_leftOut;
    QList<models::series::Mark> m_marks;
    QHash<QString, int> m_colours;
    const std::unique_ptr<ChartScene> m_scene; ///< What is drawn.
    QString m_emptyText;
    QString m_sourceNote;
    Stacking m_stacking = Stacking::Alone;
    bool m_isReadingPast = false;
    bool m_showsTraces = false;
    bool m_hasLegend = false;
    bool m_forPicture = false; ///< It shows whole names, and neither cursor nor focus.
    qint64 m_cutMs = 0;        ///< The axis's present when the lines were last cut,
    quint64 m_cutRevision = 0; ///< and the store's revision then.
    qint64 m_describedMs = 0;
    QPointF m_dragFrom;
    bool m_dragging = false;
    QList<QAction*> m_actions;
};

} // namespace ui::charts
