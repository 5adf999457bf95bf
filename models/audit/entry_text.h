#pragma once
// The words for an audit entry, shared by the window and the command line. Pure.

#include "models/audit/audit_log.h"

namespace models::operations {
class Registry;
}

namespace models::audit {

/// "Create topic" for "CreateTopic". Without a registry it returns the stored name.
QString kindText(const operations::Registry* registry, const QString& kind);
/// "done", "started", "undone", "failed", "refused", "under way" or "outcome unknown"
QString outcomeText(const AuditEntry& entry);
/// What was verified, or why the change failed or was refused.
QString detailText(const AuditEntry& entry);
/// The `samsa:` links in the entry's details and values, such as the one to a message that was sent.
QStringList linksOf(const AuditEntry& entry);
/// A sentence that says why the change cannot be undone. Empty if it can, provided that nothing has changed since.
QString undoRefusal(const AuditEntry& entry);

/// What a change did to one thing.
struct ValueLine {
    QString what;
    QString before; ///< Empty if it did not exist.
    QString after;  ///< Empty if it is gone.
    bool operator==(const ValueLine&) const = default;
};
/// Pairs the entry's values before and after, in their order.
QList<ValueLine> valuesOf(const AuditEntry& entry);

} // namespace models::audit
