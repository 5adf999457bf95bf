#pragma once
// Replays that a crash, an error or the user has interrupted. They are announced when the window opens and listed among
// the running tasks, where they can be continued, started over or forgotten. The window makes this object on the
// interface thread and outlives it.

#include "models/replay/replay_run.h"
#include "models/workbench/services.h"
#include "ui/shell/main_window.h"

namespace ui::sending {
struct ReplayTask;
}

namespace app::desktop {

class InterruptedReplays : public QObject {
    Q_OBJECT
public:
    InterruptedReplays(models::workbench::Services& services, ui::shell::MainWindow& main);

private:
    using Stored = models::replay::StoredReplay;
    using Copy = QList<Stored>; ///< One replay, or one for each topic of a copy of several.
    void offerTasks();
    void look();
    void tell();
    [[nodiscard]] QList<ui::shell::Task> tasks() const;
    [[nodiscard]] QString titleOf(const Copy& copy) const;
    /// Plans it once its clusters are connected. It offers to start one that is stopped.
    void proceed(const Copy& copy, bool startOver);
    void waitFor(const QString& key, const Copy& copy, bool startOver);
    void plan(const Copy& copy, bool startOver);
    void forget(const Copy& copy);
    /// The group that holds its position stays in the target until it expires.
    void forgetLocally(const Copy& copy);
    /// The only cluster that has one of these addresses; empty = there is none, or more than one.
    [[nodiscard]] QString keyOf(const QString& servers) const;

    models::workbench::Services& m_services;
    ui::shell::MainWindow& m_main;
    QList<Copy> m_interrupted;
    QList<std::weak_ptr<ui::sending::ReplayTask>> m_continued;
    QPointer<QObject> m_waiting; ///< Waits for a cluster to connect.
    bool m_notified = false;
};

} // namespace app::desktop
