#pragma once
// The palette's entries for the commands of the pages that are not shown.

#include "ui/shell/main_window.h"

namespace ui::shell {

/// Each entry goes to its page first. A command that needs a selection stops there and says so.
QList<PaletteItem> commandsOfOtherPages(MainWindow& window, const PageRegistry& pages);

} // namespace ui::shell
