#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::topics {

/// Returns `spec`. If it is a sub-tab of a topic, its pages have the topic's commands, whichever feature makes them.
shell::PageSpec withTopicCommands(shell::PageSpec spec, models::workbench::Services& services);

} // namespace ui::topics
