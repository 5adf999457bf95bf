#pragma once
// The copy of a skipped message in a dead-letter topic. The calls block.

#include "models/deadletters/skip_message.h"

namespace models::deadletters {

/// Adds the copy to a plan. It refuses a topic in which the message would be less protected than it is now.
Result<void> planSkippedCopy(const SkipMessage& skip, const client::Record& message, operations::Context& context,
                             operations::Plan& plan);
/// Returns where the copy is, once all in-sync replicas have it: "partition 0 of orders.DLT, at offset 12".
Result<QString> makeSkippedCopy(const SkipMessage& skip, const client::Record& message,
                                const client::ApprovedPlan& approved, operations::Context& context);

} // namespace models::deadletters
