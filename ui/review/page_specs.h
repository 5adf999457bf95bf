#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::review {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services);
/// While `owner` lives, each session gets a Reviewer, which reviews its cluster on first connecting.
void reviewOnConnecting(models::workbench::Services& services, QObject* owner);

} // namespace ui::review
