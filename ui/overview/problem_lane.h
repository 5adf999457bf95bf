#pragma once
// Bars and diamonds for the rows of "What happened", drawn on the time axis of the chart above. Below them, a line is
// solid where Samsa watched, and dotted where it reconstructed. The rows say the same in words.

#include "ui/overview/watched_time.h"

#include <QWidget>

namespace ui::overview {

class ProblemLane : public QWidget {
    Q_OBJECT
public:
    struct Bar {
        Stretch time;
        QString text;          ///< It stands beside the bar.
        bool isChange = false; ///< It is a diamond at the end of its time, with a line back to the start.
        int rowTop = 0;
        int rowHeight = 0;
        bool operator==(const Bar&) const = default;
    };
    struct Content {
        qint64 fromMs = 0;
        qint64 toMs = 0;
        int left = 0;  ///< Where `fromMs` lies, in this widget's coordinates.
        int width = 0; ///< Of the chart's plot.
        QList<Bar> bars = {};
        QList<Stretch> watched = {};
        QList<Stretch> reconstructed = {};
    };
    explicit ProblemLane(QWidget* parent);
    /// It paints again only if something moves by a pixel.
    void setContent(const Content& content);
    /// The height of the time axis at its bottom.
    [[nodiscard]] int axisHeight() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] int xOf(qint64 timeMs) const;
    void paintAxis(QPainter* painter) const;
    void paintBar(QPainter* painter, const Bar& bar) const;

    Content m_content;
};

} // namespace ui::overview
