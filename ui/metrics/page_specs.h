#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::metrics {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services);

} // namespace ui::metrics
