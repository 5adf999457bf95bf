#pragma once

#include "models/operations/context.h"
#include "models/review/review.h"

namespace models::review {

/// Reads the cluster, reviews it, and records the review in the profile. The command and the window both call it. It
/// blocks, and ends when the context's back ends are cancelled.
Result<Review> reviewCluster(operations::Context& context);

} // namespace models::review
