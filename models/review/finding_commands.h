#pragma once
// What the `finding` commands share, and what the command line and the window need of them.

#include "models/operations/operation.h"
#include "models/review/finding.h"

namespace models::review {

/// A review reads Kafka, and is recorded under the saved connection to which an address leads.
inline constexpr operations::Needs kReviewNeeds{.kafka = true, .savedSettings = true};

/// The positional parameter "finding".
operations::Parameter findingParameter();
/// The command that plans the finding's fix, ready to be pasted. It is empty if there is no such fix.
QString fixCommand(const Finding& finding, const operations::ClusterInfo& cluster);
/// Accepts the finding as it is now. `reason` must not be empty.
operations::Change changeToAccept(const Finding& finding, const QString& reason);
operations::Change changeToReopen(const QString& id);

} // namespace models::review
