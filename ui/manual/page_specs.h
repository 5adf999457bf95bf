#pragma once

#include "ui/shell/page_registry.h"

namespace ui::manual {

QList<shell::PageSpec> pageSpecs();

} // namespace ui::manual
