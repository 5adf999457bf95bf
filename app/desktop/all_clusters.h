#pragma once
// Gives the page of all clusters what it needs from the services, from other features and from the window's commands.

#include "models/workbench/services.h"
#include "ui/clusters/clusters_page.h"
#include "ui/shell/page_registry.h"

namespace app::desktop {

/// The commands of the window that the page's rows run. Without them, the rows do nothing.
struct ClusterCommands {
    std::function<void(const QString& key)> open = [](const QString&) {};
    std::function<void(const QString& key, ui::clusters::Remedy remedy)> remedy = [](const QString&,
                                                                                     ui::clusters::Remedy) {};
};

ui::shell::PageSpec allClustersSpec(models::workbench::Services& services, const ClusterCommands& commands);
/// Notes in `window` which remote clusters are connected, so that the page connects them when Samsa runs again.
void rememberConnections(models::workbench::Services& services, ui::shell::PageContext& window, QObject* owner);
/// Whether the cluster cannot connect until the vault is unlocked.
bool needsVault(models::workbench::Services& services, const QString& key);

} // namespace app::desktop
