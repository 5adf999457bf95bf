#pragma once
// The readings of the rules that watch groups: lag, stalled, stopped and expired. For the last three, they say what
// is known of a group without a problem; problem_reading.h has the rest. No I/O.

#include "models/alerts/reading.h"
#include "models/session/group_snapshot.h"

namespace models::alerts {

/// `group` is null when the cluster does not list it. `completeness` says whether the list can prove that it is gone.
Reading groupReading(const Rule& rule, const session::Group* group, const Certainty& completeness, qint64 nowMs);

/// Sums up the readings of the groups that match a pattern: the highest lag, or how many have the problem.
Reading patternReading(const Rule& rule, const QList<std::pair<QString, Reading>>& groups,
                       const Certainty& completeness);

} // namespace models::alerts
