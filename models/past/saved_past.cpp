#include "models/past/saved_past.h"

#include "models/store/database.h"

namespace models::past {
namespace {

QString storedKind(SavedPast::Kind kind) {
    if (kind == SavedPast::Kind::Coverage)
        return QStringLiteral("coverage");
    return kind == SavedPast::Kind::Topic ? QStringLiteral("topic") : QStringLiteral("group");
}

/// The first value of the first row, which is null without one.
QVariant valueOf(store::Database& database, const char* sql, const QList<QVariant>& values) {
    const auto query = [&](store::Connection& connection) { return connection.query(sql, values); };
    return database.run<QList<store::Row>>(query).result().value_or(QList<store::Row>()).value(0).value(0);
}

} // namespace

SavedPast::SavedPast(std::shared_ptr<store::Database> database, QString clusterId)
    : m_database(clusterId.isEmpty() ? nullptr : std::move(database))
    , m_clusterId(std::move(clusterId)) {}

QByteArray SavedPast::load(Kind kind, const QString& name) const {
    if (m_database == nullptr)
        return {};
    return valueOf(*m_database, "SELECT data FROM past WHERE cluster_id=? AND kind=? AND name=?",
                   {m_clusterId, storedKind(kind), name})
        .toByteArray();
}

void SavedPast::save(Kind kind, const QString& name, const QByteArray& bytes, qint64 nowMs) const {
    constexpr qint64 kBytesMax = 4 * kStoredLogBytesMax;
    if (m_database == nullptr || bytes.size() > kStoredLogBytesMax)
        return;
    const auto write = [&](store::Connection& connection) -> Result<void*> {
        TRY(connection.execute("INSERT OR REPLACE INTO past(cluster_id, kind, name, saved_ms, data) VALUES(?,?,?,?,?)",
                               {m_clusterId, storedKind(kind), name, nowMs, bytes}));
        TRY(connection.execute("DELETE FROM past WHERE rowid IN (SELECT id FROM (SELECT rowid AS id, sum(length(data)) "
                               "OVER (ORDER BY saved_ms DESC, rowid DESC) AS bytes FROM past) WHERE bytes>?)",
                               {kBytesMax}));
        return nullptr;
    };
    m_database->run<void*>(write).waitForFinished();
}

bool SavedPast::isWatchedAs(const QString& key) const {
    return m_database != nullptr &&
           valueOf(*m_database, "SELECT cluster_id FROM cluster WHERE key=?", {key}).toString() == m_clusterId;
}

} // namespace models::past
