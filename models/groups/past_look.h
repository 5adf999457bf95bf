#pragma once
// One look cannot tell a group that commits rarely from one that is stuck. Its recent commits can.

#include "models/diagnosis/group_status.h"
#include "models/session/observer.h"
#include "models/timeline/timeline.h"

namespace models::operations {
class Context;
}

namespace models::groups {

/// The status of a group that its past shows to be fine, or nothing. `group` was true at `nowMs`. Pure.
std::optional<diagnosis::GroupStatus> fineStatusWithPast(const session::Group& group, const timeline::GroupRecord& past,
                                                         qint64 nowMs);

/// Reads the past of the groups whose status is not known, within a small budget, and replaces the statuses of those
/// that are fine. `statuses` is by group. It blocks.
void settleByPast(QMap<QString, diagnosis::GroupStatus>& statuses, const session::Observation& seen,
                  const operations::Context& context);

} // namespace models::groups
