#pragma once
// Two lanes below a group's charts, on their time axis: its changes, and its problems. A click on a mark, or an arrow
// key, moves the charts' cursor there.

#include "models/activity/group_events.h"

#include <QWidget>

namespace ui::charts {
class TimeAxis;
class TimeChart;
} // namespace ui::charts
namespace ui::theme {
struct Theme;
}

namespace ui::groups {

using GroupEvents = QList<models::activity::GroupEvent>;

/// A diamond for a change, a triangle for expired messages, and a dot for other problems.
void paintEventSign(QPainter* painter, const theme::Theme& t, const QPointF& center,
                    const models::activity::GroupEvent& event);
/// "01:42", or "before 01:42" if it began earlier.
QString startText(const models::activity::GroupEvent& event, qint64 nowMs);

class EventLanes : public QWidget {
    Q_OBJECT
public:
    /// Put it below `chart`, with the same width.
    EventLanes(const charts::TimeChart* chart, charts::TimeAxis* axis, QWidget* parent);
    /// Oldest first.
    void setEvents(const GroupEvents& events);

    /// The events of one lane that lie too close together for signs of their own.
    struct Mark {
        GroupEvents events; ///< The sign and the label are those of the first.
        int x = 0;
        int endX = 0; ///< Where the bar of a problem ends.
        int top = 0;
        QString text = {};
        QRect label = {}; ///< It is empty where there is no room.
    };
    /// From left to right.
    [[nodiscard]] QList<Mark> marks() const;

    QSize sizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    [[nodiscard]] int laneHeight() const;
    [[nodiscard]] int xOf(qint64 timeMs) const;
    [[nodiscard]] QList<Mark> marksOfLane(bool ofChanges) const;
    [[nodiscard]] std::optional<Mark> markAt(const QPoint& point) const;
    [[nodiscard]] QStringList linesOf(const Mark& mark) const;
    void choose(const Mark& mark);

    const charts::TimeChart* m_chart;
    charts::TimeAxis* m_axis;
    GroupEvents m_events;
    std::optional<models::activity::GroupEvent> m_chosen;
};

} // namespace ui::groups
