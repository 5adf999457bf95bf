#pragma once
// Finds the audit entry that `samsa undo` means.

#include "models/audit/audit_log.h"

namespace models::changes {

/// With an `id` of 0, returns the cluster's last change that was applied and is neither an undo nor undone. If that one
/// cannot be undone, or its outcome is unknown, this is an error: an earlier change is never chosen in its place.
/// With an ID, returns that entry, which must belong to the cluster unless `clusterKey` is empty. It blocks.
Result<audit::AuditEntry> entryToUndo(audit::AuditLog& log, const QString& clusterKey, qint64 id);

/// Refused if the entry cannot be undone, whatever the state of its cluster.
Result<void> checkUndoable(const audit::AuditEntry& entry);
/// Invalid if the entry belongs to another cluster.
Result<void> checkCluster(const audit::AuditEntry& entry, const QString& clusterKey);

} // namespace models::changes
