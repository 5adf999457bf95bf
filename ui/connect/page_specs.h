#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::connect {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services);
/// Polls the connectors of a cluster if that is due, and returns a pill about those that failed or cannot be read.
shell::Pill watchConnectors(models::workbench::Services& services, const QString& cluster);

} // namespace ui::connect
