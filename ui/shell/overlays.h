#pragma once
// The list of keys (`?`) and of what runs in the background.

#include "ui/shell/page.h"
#include "ui/widgets/dialog.h"

#include <QList>
#include <functional>
#include <utility>

namespace models {
class JobRunner;
class Job;
}

namespace ui::shell {

/// Every key that works on this page, by where it applies.
class KeysDialog : public widgets::Dialog {
    Q_OBJECT
public:
    KeysDialog(const ActionRegistry& actions, const QString& context, QWidget* near);
};

/// Long work that is no job: it waits for somebody, or it goes on after the program.
struct Task {
    QString title;
    QString state; ///< "interrupted"
    theme::Tone tone = theme::Tone::Neutral;
    std::function<QString()> detail;                          ///< asked again while it is shown
    QList<std::pair<QString, std::function<void()>>> choices; ///< the dialog closes before one is carried out
    std::function<TaskProgress()> progress = {};              ///< If it is set, the row has a progress bar.
};

/// Each job: what, how far, how it ended, cancel.
class JobsDialog : public widgets::Dialog {
    Q_OBJECT
public:
    JobsDialog(models::JobRunner* jobs, const QList<Task>& tasks, QWidget* near); ///< `jobs` may be null

private:
    void addTask(const Task& task);
    void addRow(models::Job* job);
    QVBoxLayout* m_rows = nullptr;
};

} // namespace ui::shell
