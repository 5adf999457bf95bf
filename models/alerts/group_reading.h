#pragma once
// The readings of the rules that watch groups: lag, stalled and stopped. No I/O.

#include "models/alerts/event.h"
#include "models/alerts/reading.h"
#include "models/session/group_snapshot.h"

namespace models::alerts {

/// `group` is null when the cluster does not list it. `completeness` says whether the list can prove that it is gone.
Reading groupReading(const Rule& rule, const session::Group* group, const Certainty& completeness, qint64 nowMs);

/// Sums up the readings of the groups that match a pattern: the highest lag, or how many are stalled or stopped.
Reading patternReading(const Rule& rule, const QList<std::pair<QString, Reading>>& groups,
                       const Certainty& completeness);

/// Adds the diagnosis to the event of a group's alert that fires, or is about to.
Event withDiagnosis(Event event, session::ClusterSession& session);

} // namespace models::alerts
