#pragma once
// A topic's messages as one bar for each step, with the week before as a line. The time axis is solid where Samsa
// watched and dotted where it reconstructed, and unknown steps are hatched.
//
// Arrows, Home and End select a bar, and extend the selection with Shift. Escape clears it, and Enter opens it.

#include "ui/topics/step_plot.h"

namespace ui::topics {

class ActivityChart : public StepPlot {
    Q_OBJECT
public:
    explicit ActivityChart(QWidget* parent);

    /// The text in the middle while there is no activity.
    void setEmptyText(const QString& text);
    /// The width that the labels of the scale need.
    [[nodiscard]] int labelWidth() const;
    /// It needs an activity.
    void showAsTable();
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void activated();

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void follow() override;
    [[nodiscard]] QStringList describe(qsizetype step, int y) const override;
    [[nodiscard]] QString summary() const;

    [[nodiscard]] QRect plot() const;
    [[nodiscard]] QRect areaOf(const Steps& steps) const;
    [[nodiscard]] double yOf(double messages) const;
    void paintHead(QPainter& painter) const;
    void paintScale(QPainter& painter) const;
    void paintBars(QPainter& painter) const;
    void paintWeekBefore(QPainter& painter) const;
    void paintKnowledge(QPainter& painter) const;
    void paintTimes(QPainter& painter) const;
    void paintSilence(QPainter& painter) const;
    void paintHandles(QPainter& painter) const;
    /// Paints a note in the middle of `area`, if it has room there.
    bool paintNote(QPainter& painter, const QRect& area, const QString& text) const;

    charts::ValueScale m_scale;
    QString m_emptyText;
};

} // namespace ui::topics
