#pragma once
// The line at the bottom of the window: the page's status, the running tasks, and the time zone.

#include "ui/shell/task_list.h"

namespace ui::widgets {
class PlainLabel;
}

namespace ui::shell {

class FlatButton;

class StatusBar : public QWidget {
    Q_OBJECT
public:
    StatusBar(const TaskList& tasks, QAction* showTasks, QAction* preferences, QWidget* parent);
    void setParts(const QStringList& parts);
    void refreshZone();
    /// Cuts the page's status before a notice that floats over the bar. `floating` is empty when the notice has gone.
    void avoid(const QRect& floating);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void endWidthChanged(int width); ///< The width of the tasks and the time zone.

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct TaskButtons {
        FlatButton* progress;
        FlatButton* stop;
    };
    void showTasks();
    void makeRoom();

    const TaskList& m_tasks;
    QRect m_floating;
    widgets::PlainLabel* m_parts;
    QList<TaskButtons> m_taskButtons;
    FlatButton* m_count;
    FlatButton* m_zone;
};

} // namespace ui::shell
