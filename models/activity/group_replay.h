#pragma once
// Inside models/activity: plays one span of a group's records to a Recorder and a judge of its own, as if Samsa had
// polled the cluster then. Pure.

#include "models/activity/group_events.h"
#include "models/activity/partition_past.h"

namespace models::activity {

struct Replayed {
    qint64 fromMs = 0; ///< It is later than was asked if the group has too many partitions for that time.
    series::PiecesByKey read = {};
    QList<GroupEvent> changes = {};
    QList<problems::Problem> problems = {}; ///< Oldest first. Only the last one may be open.
    timeline::GroupRecord record = {};
};

/// [fromMs, toMs] must lie in the span, and `partitions` must be sorted by name. `readings` is how often a partition
/// is usually read in all, which decides the time that it takes.
Replayed replaySpan(const past::GroupLog& log, const past::GroupSpan& span, const QList<PartitionPast>& partitions,
                    qint64 fromMs, qint64 toMs, qint64 readings);

} // namespace models::activity
