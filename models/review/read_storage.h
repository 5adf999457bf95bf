#pragma once
// Inside models/review: the last step of readFacts() for disks and waste.

#include "models/operations/context.h"
#include "models/review/facts.h"

namespace models::review {

/// It needs the logs, the uses and the topics' settings of `facts`, and blocks.
StorageFacts readStorageFacts(operations::Context& context, const Facts& facts);

} // namespace models::review
