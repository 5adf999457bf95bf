#include "models/maintenance/throttle_notes.h"

#include <QDateTime>

namespace models::maintenance {

namespace {

constexpr qint64 kHoldMs = 600'000;

QList<QVariant> noteKey(const QString& cluster, const ThrottleSetting& setting) {
    return {cluster, setting.resource.kind == client::ResourceKind::Topic, setting.resource.name, setting.name};
}

QList<QList<QVariant>> noteRows(const QString& cluster, const QList<ThrottleSetting>& own, qint64 timeMs) {
    QList<QList<QVariant>> rows;
    for (const auto& each : own) {
        // An empty QString may be null, which would be bound as NULL.
        const QString before = each.before.isEmpty() ? QStringLiteral("") : each.before;
        rows.append(noteKey(cluster, each) + QList<QVariant>{each.ours, before, timeMs});
    }
    return rows;
}

QFuture<Result<void>> executeForNotes(store::Database& database, const char* sql, const QList<QList<QVariant>>& rows) {
    return database.run<void>([sql, rows](store::Connection& connection) {
        return connection.transaction([&](store::Connection& inside) { return inside.executeEach(sql, rows); });
    });
}

} // namespace

QFuture<Result<ThrottleNotes>> readThrottleNotes(store::Database& database, const QString& cluster) {
    return database.run<ThrottleNotes>([cluster](store::Connection& connection) -> Result<ThrottleNotes> {
        const auto rows = TRY(connection.query("SELECT of_topic, resource, setting, ours, replaced, held_until_ms"
                                               " FROM throttle WHERE cluster_key=? ORDER BY 1, 2, 3",
                                               {cluster}));
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        ThrottleNotes notes;
        for (const auto& row : rows) {
            const auto kind = row[0].toBool() ? client::ResourceKind::Topic : client::ResourceKind::Broker;
            notes.own.append({{kind, row[1].toString()}, row[2].toString(), row[3].toString(), row[4].toString()});
            notes.held = notes.held || row[5].toLongLong() > nowMs;
        }
        return notes;
    });
}

QFuture<Result<void>> holdThrottleNotes(store::Database& database, const QString& cluster,
                                        const QList<ThrottleSetting>& own) {
    // A topic's list grows. A rate that replaces one of ours keeps the record of what that one replaced.
    return executeForNotes(
        database,
        "INSERT INTO throttle(cluster_key, of_topic, resource, setting, ours, replaced, held_until_ms)"
        " VALUES(?,?,?,?,?,?,?) ON CONFLICT DO UPDATE SET"
        " ours = iif(of_topic, ours || ',' || excluded.ours, excluded.ours),"
        " replaced = iif(excluded.replaced = ours, replaced, excluded.replaced),"
        " held_until_ms = excluded.held_until_ms",
        noteRows(cluster, own, QDateTime::currentMSecsSinceEpoch() + kHoldMs));
}

QFuture<Result<void>> releaseThrottleNotes(store::Database& database, const QString& cluster,
                                           const QList<ThrottleSetting>& own) {
    QList<QList<QVariant>> rows;
    for (const auto& each : own)
        rows.append(noteKey(cluster, each));
    return executeForNotes(
        database, "UPDATE throttle SET held_until_ms=0 WHERE cluster_key=? AND of_topic=? AND resource=? AND setting=?",
        rows);
}

QFuture<Result<void>> forgetThrottleNotes(store::Database& database, const QString& cluster,
                                          const QList<ThrottleSetting>& own) {
    return executeForNotes(database,
                           "DELETE FROM throttle WHERE cluster_key=? AND of_topic=? AND resource=? AND setting=?"
                           " AND ours=? AND replaced=? AND held_until_ms<=?",
                           noteRows(cluster, own, QDateTime::currentMSecsSinceEpoch()));
}

Result<ThrottleNotes> throttleNotesOf(operations::Context& context) {
    auto* database = TRY(context.backend<store::Database>());
    return readThrottleNotes(*database, context.cluster().key).result();
}

} // namespace models::maintenance
