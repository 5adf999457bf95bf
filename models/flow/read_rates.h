#pragma once
// How fast a group reads a topic, from its most recent commits. A rate is measured from one commit to another, because
// it would otherwise swing with the commit interval. Pure.

#include "models/timeline/timeline.h"

namespace models::flow {

/// Messages per second when the group was last seen. It is negative if that is not known yet, as after a reset, a skip
/// or expired messages.
double readRateOf(const timeline::GroupRecord& group, const QString& topic);

} // namespace models::flow
