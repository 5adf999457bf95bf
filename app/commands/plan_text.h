#pragma once

#include "models/operations/change.h"

namespace app::commands {

/// A plan as text for people, safe for a terminal.
QString planText(const models::operations::Plan& plan, const models::operations::ClusterInfo& cluster,
                 bool withDetails = false);

} // namespace app::commands
