#pragma once
// Fills the holes that polls leave in a group's line of reading. A poll that finds a new member and a new commit cannot
// tell whether the member has caught up, or a tool has skipped the messages before it joined. __consumer_offsets has
// the order of the two.

#include "models/activity/past_jobs.h"

namespace models::activity {

/// The times between the pieces, as pieces without an amount.
series::Pieces holesIn(const series::Pieces& pieces);

/// Reads the holes that end after `afterMs` and begin within the job's period, as far as readGroupGaps() leaves them.
/// What the cluster does not tell becomes a doubt. The call blocks.
Result<QList<Filling>> readHoles(PastJob& job, const QString& group, qint64 afterMs);

} // namespace models::activity
