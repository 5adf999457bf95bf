#pragma once

#include "models/operations/operation.h"

namespace models::workbench {

/// The operations of all features. The first call builds the registry, so translations must be loaded before it.
const operations::Registry& allOperations();

} // namespace models::workbench
