#pragma once

#include "models/replay/facts.h"

namespace models::replay {

/// What an import's plan says about uncommitted messages, and about edits of decoded keys and values. Pure.
QList<Finding> exportFindings(const Prepared& prepared);

} // namespace models::replay
