#pragma once
// Help, which says where the usual jobs begin, and About.

#include "ui/shell/action_registry.h"

namespace ui::shell {

/// Its buttons run the window's actions for the list of keys and for the palette.
void showHelp(const ActionRegistry& actions, QWidget* window);
void showAbout(QWidget* window);

} // namespace ui::shell
