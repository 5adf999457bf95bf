#pragma once
// The main commands of a cluster's pages, for the palette while another page is shown.

#include "ui/shell/main_window.h"

namespace app::desktop {

/// Each goes to its page first. One that needs a selection stops there, and says so.
QList<ui::shell::PaletteItem> commandsOfOtherPages(ui::shell::MainWindow& window, const ui::shell::PageRegistry& pages);

} // namespace app::desktop
