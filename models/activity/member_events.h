#pragma once
// Inside models/activity: tells deployments, crash loops, arrivals and departures from when members joined and left.

#include "models/activity/group_events.h"

namespace models::activity {

/// Oldest first.
QList<GroupEvent> memberEventsOf(const timeline::GroupState& group);

} // namespace models::activity
