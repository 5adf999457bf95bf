#include "models/problems/watched_problems.h"

#include "models/problems/problem_store.h"
#include "models/series/history.h"

namespace models::problems {
namespace {

/// A record is saved only when it changes, so the series tell until when the cluster was watched.
Result<qint64> readWatchedUntilMs(store::Connection& connection, const QString& cluster) {
    const auto rows = TRY(connection.query("SELECT max(end_ms) FROM (SELECT end_ms FROM journal WHERE cluster=? "
                                           "UNION ALL SELECT end_ms FROM series WHERE cluster=?)",
                                           {cluster, cluster}));
    return rows.value(0).value(0).toLongLong();
}

} // namespace

QList<Problem> readWatchedProblems(series::History& history, const QString& cluster, const QString& clusterId,
                                   qint64 nowMs) {
    const auto read = [&](store::Connection& connection) -> Result<QList<Problem>> {
        const auto rows = TRY(connection.query("SELECT cluster_id FROM cluster WHERE key=?", {cluster}));
        if (rows.isEmpty() || rows.first().first().toString() != clusterId)
            return QList<Problem>();
        const qint64 watchedMs = TRY(readWatchedUntilMs(connection, cluster));
        QList<Problem> open = TRY(readOpenProblems(connection, cluster));
        open.removeIf([=](const Problem& each) { return nowMs - std::max(watchedMs, each.seenMs) > kJustStoppedMs; });
        return open;
    };
    return history.database()->run<QList<Problem>>(read).result().value_or(QList<Problem>());
}

} // namespace models::problems
