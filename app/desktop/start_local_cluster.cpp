#include "app/desktop/start_local_cluster.h"

#include "app/desktop/local_cluster_actions.h"
#include "ui/localcluster/start_cluster_dialog.h"

namespace app::desktop {

void startLocalCluster(models::workbench::Services& services, const models::localcluster::StartOptions& proposal,
                       const QString& note, QWidget* parent, const std::function<void(const QString& name)>& started) {
    using ui::localcluster::StartClusterDialog;
    QSet<QString> taken;
    for (const auto& cluster : services.local.clusters())
        taken.insert(cluster.name);
    auto* dialog = new StartClusterDialog(taken, proposal, parent);
    if (!note.isEmpty())
        dialog->setText(note);
    const QPointer form(dialog);
    const QPointer window(qobject_cast<ui::shell::MainWindow*>(parent->window()));
    const auto start = [&services, form, window, started](const models::localcluster::StartOptions& options) {
        services.local.start(options, [form, window, started, name = options.name](const auto& problem) {
            if (form)
                form->finish(problem);
            else if (problem && window)
                window->notify({LocalClusterActions::tr("Could not start the local cluster %1: %2").arg(name, *problem),
                                ui::theme::Tone::Bad});
            if (!problem)
                started(name);
        });
    };
    QObject::connect(dialog, &StartClusterDialog::requested, dialog, start);
    dialog->open();
}

} // namespace app::desktop
