#pragma once
// Inside models/review: finds the topics that are written with old timestamps. Kafka does not say when a message
// arrived, so only end offsets that were seen at two times can tell.

#include "models/operations/context.h"
#include "models/review/facts.h"

namespace models::review {

/// Makes the last write of a topic that seems idle a lower bound, if the timeline, an earlier review or a second
/// reading shows that its end offsets have grown. It blocks, and waits a moment for a topic that it has not met before.
void doubtOldTimestamps(operations::Context& context, Facts& facts);

} // namespace models::review
