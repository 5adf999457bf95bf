#pragma once
// Decides what continues when the window closes: local clusters that other programs use, and the watching of clusters
// that have alert rules. It asks about both in one question. Use it on the interface thread.

#include "models/workbench/services.h"
#include "ui/localcluster/close_dialog.h"
#include "ui/shell/main_window.h"

namespace app::desktop {

class Closing : public QObject {
    Q_OBJECT
public:
    Closing(models::workbench::Services& services, ui::shell::MainWindow& main, ui::shell::WindowState& state);

    /// Returns false if it has asked the user, or is still keeping a cluster running. It then closes the window itself.
    bool mayClose();
    /// Whether the window has closed, and the program should keep running without it.
    [[nodiscard]] bool keepsWatching() const { return m_keepsWatching; }

private:
    /// The sessions that have rules, without those of the local clusters in `stopping`.
    [[nodiscard]] QList<models::session::ClusterSession*> watched(const QStringList& stopping) const;
    /// Sentences that say why alerts of these sessions would not be checked or posted.
    [[nodiscard]] QStringList obstacles(const QList<models::session::ClusterSession*>& sessions) const;
    void ask(const ui::localcluster::CloseQuestion& question, const QStringList& used);
    void close(const QStringList& kept, bool watches);

    models::workbench::Services& m_services;
    ui::shell::MainWindow& m_main;
    ui::shell::WindowState& m_state;
    QPointer<QWidget> m_question;
    bool m_keepsWatching = false;
};

} // namespace app::desktop
