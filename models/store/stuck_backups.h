#pragma once
// Behind a hanging transaction, each run adds a point but no messages. The age of such a backup counts from the last
// run that has got further. The calls block.

#include <QString>

namespace models::store {

/// `sinceMs` is 0 if the last run was not stuck.
void noteBackupStuck(const QString& place, qint64 sinceMs);
/// It is 0 if the last run was not stuck.
qint64 backupStuckSinceMs(const QString& place);

} // namespace models::store
