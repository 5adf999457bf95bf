#pragma once
// What the window says about each cluster: its line in the sidebar, and the band over its pages when it cannot be used.

#include "models/workbench/services.h"
#include "ui/shell/band.h"
#include "ui/shell/sidebar.h"

namespace app::desktop {

QList<ui::shell::SidebarSection> sidebarSections(models::workbench::Services& services,
                                                 const ui::shell::PageRegistry& pages);
/// Those of `wanted` that have not been deleted, followed by the other topics if the cluster has only a few.
QStringList sidebarTopics(models::workbench::Services& services, const QString& key, QStringList wanted);
/// It is empty while the cluster answers. Its buttons are the window's `actions` that lead to the next step.
ui::shell::BandContent connectionBand(models::workbench::Services& services, const ui::shell::ActionRegistry& actions,
                                      const QString& key);

} // namespace app::desktop
