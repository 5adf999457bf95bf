#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::overview {

class ProblemWatch;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services);
/// The first call for a cluster creates it. It is null if there is no such cluster.
ProblemWatch* problemWatch(models::workbench::Services& services, const QString& cluster);

} // namespace ui::overview
