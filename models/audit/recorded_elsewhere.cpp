#include "models/audit/recorded_elsewhere.h"

namespace models::audit {

QFuture<Result<qint64>> record(store::Database& database, const QList<AuditEntry>& entries) {
    return database.run<qint64>([entries](store::Connection& connection) -> Result<qint64> {
        const auto written = connection.transaction([&entries](store::Connection& inside) -> Result<void> {
            for (const auto& entry : entries) {
                TRY(inside.execute(
                    "INSERT INTO audit(started_ms, ended_ms, cluster_key, cluster_name, kind, target, before, after, "
                    "command, outcome, detail, actor, undo,"
                    " left_behind, undo_text) VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)",
                    {entry.startedMs, entry.endedMs > 0 ? QVariant(entry.endedMs) : QVariant(), entry.clusterKey,
                     entry.clusterName, entry.kind, entry.target, entry.before, entry.after, entry.command,
                     toString(entry.outcome), entry.detail, entry.actor, entry.undo, entry.leftBehind,
                     entry.undoText}));
            }
            return {};
        });
        return written ? Result<qint64>(entries.size()) : std::unexpected(written.error());
    });
}

} // namespace models::audit
