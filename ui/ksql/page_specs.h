#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::ksql {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services);

} // namespace ui::ksql
