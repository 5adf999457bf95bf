#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::schemas {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services);

} // namespace ui::schemas
