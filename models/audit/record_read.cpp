#include "models/audit/record_read.h"

#include "models/operations/operation.h"

namespace models::audit {

QFuture<Result<qint64>> recordRead(AuditLog& log, const QString& clusterKey, const QString& clusterName,
                                   const QString& kind, const QString& target, const QString& detail,
                                   const QString& via, const QString& principal) {
    AuditEntry entry = newEntry(clusterKey, clusterName, kind, target);
    entry.endedMs = entry.startedMs;
    entry.outcome = Outcome::Done;
    entry.detail = detail;
    entry.via = via;
    entry.principal = principal;
    entry.undoText = AuditLog::tr("Reading messages changes nothing, so there is nothing to undo.");
    return log.record({entry});
}

void declareRecordRead(operations::Registry& registry) {
    registry.addKinds({{kExportKind, AuditLog::tr("Export messages")},
                       {kCopyKind, AuditLog::tr("Copy messages")},
                       {kRevealKind, AuditLog::tr("Show originals")}});
}

} // namespace models::audit
