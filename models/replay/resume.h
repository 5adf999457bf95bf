#pragma once
// How a replay relates to earlier ones. The functions that take a store block.

#include "models/replay/facts.h"

namespace models::replay {

/// Reads `order.storedOptions`, if there are any, into its options and decisions.
Result<void> restoreOptions(Order& order);

/// Looks for an unfinished replay with the same ID or request, and makes `prepared` continue it. Returns false if the
/// replay is a new one, or starts over because its target has lost its messages. `sourceIdentity` is the source
/// cluster's ID or the file's fingerprint.
Result<bool> resumeEarlier(Prepared& prepared, ReplayStore& store, const QString& sourceIdentity);

/// Warns of messages that were sent before, and of what differs when a replay is resumed.
void warnOfEarlierRuns(Prepared& prepared, ReplayStore& store);

/// The order that continues a stored replay as it last ran. The caller adds the settings of the two clusters.
Order orderToResume(const StoredReplay& replay);

} // namespace models::replay
