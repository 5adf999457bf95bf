#pragma once
// What Find anything offers besides the window's own places and actions: topics, groups, times, IDs, the commands of
// other pages, and the manual.

#include "models/workbench/services.h"
#include "ui/shell/main_window.h"

namespace app::desktop {

/// `pages` and `services` must outlive the window.
void addPaletteSources(ui::shell::MainWindow& window, const ui::shell::PageRegistry& pages,
                       models::workbench::Services& services);

} // namespace app::desktop
