#include "models/changes/undo_entry.h"

#include "models/audit/entry_text.h"
#include "models/changes/command_notes.h"
#include "models/changes/text.h"

namespace models::changes {
namespace {

QString undoOf(const audit::AuditEntry& entry) {
    return Text::tr("undo change %1 (%2)").arg(QString::number(entry.id), entry.target.left(80));
}

Result<audit::AuditEntry> lastChange(audit::AuditLog& log, const QString& clusterKey) {
    if (clusterKey.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("undo"), Text::tr("name a cluster, or the ID of an audit entry"));
    const audit::AuditQuery query{.clusterKey = clusterKey, .count = 1, .undoCandidates = true};
    const auto entries = TRY(log.find(query).result());
    if (entries.isEmpty())
        return fail(ErrorCode::NotFound, Text::tr("undo"),
                    Text::tr("the audit log has no change of this cluster that is still in effect"));
    return entries.first();
}

} // namespace

Result<audit::AuditEntry> entryToUndo(audit::AuditLog& log, const QString& clusterKey, qint64 id) {
    TRY(takeCommandNotes(log));
    auto entry = TRY(id == 0 ? lastChange(log, clusterKey) : log.entry(id).result());
    if (!clusterKey.isEmpty())
        TRY(checkCluster(entry, clusterKey));
    if (id == 0)
        TRY(checkUndoable(entry));
    return entry;
}

Result<void> checkUndoable(const audit::AuditEntry& entry) {
    if (const QString refusal = audit::undoRefusal(entry); !refusal.isEmpty())
        return fail(ErrorCode::Refused, undoOf(entry), refusal);
    return {};
}

Result<void> checkCluster(const audit::AuditEntry& entry, const QString& clusterKey) {
    if (!entry.clusterKey.isEmpty() && entry.clusterKey != clusterKey)
        return fail(ErrorCode::Invalid, undoOf(entry),
                    Text::tr("the change was made on %1, and can only be undone there").arg(entry.clusterName));
    return {};
}

} // namespace models::changes
