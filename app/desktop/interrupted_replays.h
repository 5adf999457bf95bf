#pragma once
// Replays that a crash, an error or the user has interrupted: told when the window opens, listed among the running
// tasks, gone on with, begun anew or forgotten. Interface thread; made by Window, which it must not outlive.

#include "models/replay/replay_run.h"
#include "models/workbench/services.h"
#include "ui/shell/main_window.h"

namespace app::desktop {

class InterruptedReplays : public QObject {
    Q_OBJECT
public:
    InterruptedReplays(models::workbench::Services& services, ui::shell::MainWindow& main);

private:
    using Stored = models::replay::StoredReplay;
    struct Running {
        QString title;
        std::shared_ptr<models::replay::ReplayContext> progress;
    };
    void look(); ///< at what is interrupted now
    void tell();
    [[nodiscard]] QList<ui::shell::Task> tasks() const;
    void proceed(const Stored& replay, bool anew);
    void begin(models::changes::ChangeService* service, const models::operations::Plan& plan,
               std::shared_ptr<models::replay::ReplayContext> progress);
    void forget(const QString& id);
    /// The only cluster that has one of these addresses; empty = there is none, or more than one.
    [[nodiscard]] QString keyOf(const QString& servers) const;

    models::workbench::Services& m_services;
    ui::shell::MainWindow& m_main;
    QList<Stored> m_interrupted;
    QList<Running> m_running;
    bool m_notified = false;
};

} // namespace app::desktop
