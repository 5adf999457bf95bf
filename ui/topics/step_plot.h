#pragma once
// What the bars and the strips of the Activity tab share: each step has the same place in both, and dragging selects
// whole steps. The page keeps the selection as a stretch of time, so it stays in place while new steps arrive.

#include "ui/theme/theme.h"
#include "ui/topics/activity_figures.h"

#include <QWidget>
#include <memory>

namespace ui::topics {

class StepPlot : public QWidget {
    Q_OBJECT
public:
    /// `activity` may be null. It repaints only if that, or the selection, differs from what is shown.
    void setActivity(const std::shared_ptr<const TopicActivity>& activity, const charts::Stretch& selection);
    /// The room for the labels on the left. It is the same in all plots of a page, so that their steps line up.
    void setLabelWidth(int width);
    /// The left edge of a step. It needs an activity.
    [[nodiscard]] int xOf(qsizetype step) const;

signals:
    void selected(const ui::charts::Stretch& time); ///< An empty stretch clears the selection.

protected:
    explicit StepPlot(QWidget* parent);

    /// Called when the steps, the partitions or the selection have changed.
    virtual void follow() = 0;
    /// The lines of the tooltip.
    [[nodiscard]] virtual QStringList describe(qsizetype step, int y) const = 0;

    /// It is null while there are no steps.
    [[nodiscard]] const TopicActivity* activity() const { return m_activity.get(); }
    [[nodiscard]] Steps selection() const { return m_selection; }
    [[nodiscard]] qsizetype hoveredStep() const { return m_hovered; } ///< It is -1 for none.
    [[nodiscard]] int plotLeft() const;
    [[nodiscard]] int plotRight() const;
    /// Selects from the step at which the selection began to `step`. Without `extends`, it begins there.
    void selectTo(qsizetype step, bool extends);
    /// The end of the selection that was moved last.
    [[nodiscard]] qsizetype movingStep() const;

    void paintSelectionEdges(QPainter& painter, int top, int bottom) const;

    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    [[nodiscard]] qsizetype stepAt(int x) const;
    /// The boundary of the selection whose handle is at `x`, or -1.
    [[nodiscard]] qsizetype handleAt(int x) const;
    void hover(qsizetype step);

    std::shared_ptr<const TopicActivity> m_activity;
    Steps m_selection;
    int m_labelWidth = 0;
    qsizetype m_hovered = -1;
    qint64 m_anchorMs = 0; ///< The start of the step at which the selection began.
    bool m_isDragging = false;
    int m_dragOffset = 0; ///< From the pointer to the middle of the step whose handle it holds.
};

} // namespace ui::topics
