#pragma once

#include "models/operations/context.h"
#include "models/review/review.h"

namespace app::commands {

/// A review for people: each open finding with its fix, worst first. The text is safe for a terminal.
QString reviewText(const models::review::Review& review, const models::operations::ClusterInfo& cluster);

} // namespace app::commands
