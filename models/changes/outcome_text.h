#pragma once

#include "models/changes/pipeline.h"

namespace models::changes {

/// What the user reads after a change: "Killed broker 2", "Created topic orders: 6 partitions, 3 replicas". It says so
/// if the cluster does not show the change yet.
QString outcomeText(const operations::Plan& plan, const Applied& applied);

/// Such a request may have been carried out, because a connection can also break after it was sent.
bool hadNoAnswer(const Error& error);
/// Whether some of the plan may have been carried out although applying it failed.
bool mayHaveApplied(const operations::Plan& plan, const Error& error);

} // namespace models::changes
