#pragma once

#include "ui/shell/cluster_page.h"
#include "ui/state/local_copy.h"

namespace ui::state {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services, const LocalClusters::Start& startLocalCluster);

} // namespace ui::state
