#pragma once

#include "models/changes/pipeline.h"

namespace models::changes {

/// What the user reads after a change: "Killed broker 2", "Created topic orders: 6 partitions, 3 replicas". It says so
/// if the cluster does not show the change yet.
QString outcomeText(const operations::Plan& plan, const Applied& applied);

} // namespace models::changes
