#pragma once
// The window's long work: tasks that pages handed over, jobs of the JobRunner, and tasks that wait for the user.

#include "ui/shell/overlays.h"

class QTimer;

namespace ui::shell {

/// One running task or job, as the status bar shows it.
struct TaskRow {
    QString cluster;
    QString title;
    TaskProgress progress;
    std::function<void()> stop; ///< Null if it cannot be stopped.
};

class TaskList : public QObject {
    Q_OBJECT
public:
    /// `jobs` may be null.
    TaskList(models::JobRunner* jobs, QObject* parent);
    void add(RunningTask task);
    /// The source of tasks that wait for the user, such as interrupted replays. One that has a progress is
    /// running again: the dialog shows it, with its own choices, in place of the running task of the same title.
    void setWaiting(std::function<QList<Task>()> waiting);
    void refresh();
    void stopAll();

    [[nodiscard]] const QList<TaskRow>& running() const { return m_rows; }
    [[nodiscard]] int waitingCount() const { return m_waitingCount; }
    /// The titles of the tasks that quitting would cut short. Jobs that only read for a page are not among them.
    [[nodiscard]] QStringList unfinished();
    /// Everything but the jobs, for JobsDialog.
    [[nodiscard]] QList<Task> forDialog() const;

signals:
    void changed();
    void finished(const ui::shell::Notice& outcome);

private:
    models::JobRunner* m_jobs;
    QList<RunningTask> m_tasks;
    std::function<QList<Task>()> m_waiting;
    QList<TaskRow> m_rows;
    int m_waitingCount = 0;
    QTimer* m_timer; ///< It runs only while something is listed.
};

} // namespace ui::shell
