#pragma once
// Inside models/session: the figures of a group that one reading cannot give, because they compare several.

#include "models/session/group_snapshot.h"
#include "models/timeline/timeline.h"

namespace models::session {

/// Fills in `lagPerSecond` and `commitsWithoutMembers`, unless the group's figures are stale.
void deriveTrend(Group& group, const timeline::Timeline& timeline, qint64 nowMs);

} // namespace models::session
