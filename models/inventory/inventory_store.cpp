#include "models/inventory/inventory_store.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace models::inventory {

using namespace Qt::StringLiterals;

namespace {

/// The origin is stored like a part.
const QString kOriginPart = u"origin"_s;

} // namespace

Result<Origin> InventoryStore::origin() {
    const Part stored = TRY(part(kOriginPart)).value_or(Part());
    return Origin{.clusterId = stored.values.value(u"clusterId"_s),
                  .sawAllTopics = stored.values.value(u"sawAllTopics"_s) == u"1",
                  .auditId = stored.values.value(u"auditId"_s).toLongLong(),
                  .lookedMs = stored.seenMs};
}

Result<void> InventoryStore::setOrigin(const Origin& origin) {
    return setPart(kOriginPart, {origin.lookedMs,
                                 {{u"clusterId"_s, origin.clusterId},
                                  {u"sawAllTopics"_s, origin.sawAllTopics ? u"1"_s : u"0"_s},
                                  {u"auditId"_s, QString::number(origin.auditId)}}});
}

Result<std::optional<Part>> InventoryStore::part(const QString& name) {
    const auto rows =
        TRY(m_connection.query("SELECT seen_ms, data FROM inventory WHERE cluster=? AND part=?", {m_cluster, name}));
    const QJsonDocument json =
        rows.isEmpty() ? QJsonDocument() : QJsonDocument::fromJson(qUncompress(rows.first()[1].toByteArray()));
    if (!json.isObject()) // A damaged part must not look like an empty one.
        return std::optional<Part>();
    Part stored{rows.first()[0].toLongLong()};
    const QJsonObject values = json.object();
    for (auto it = values.begin(); it != values.end(); ++it)
        stored.values.insert(it.key(), it->toString());
    return std::optional(stored);
}

Result<void> InventoryStore::setPart(const QString& name, const Part& part) {
    QJsonObject values;
    for (const auto& [key, value] : part.values.asKeyValueRange())
        values.insert(key, value);
    return m_connection.execute(
        "INSERT INTO inventory(cluster, part, seen_ms, data) VALUES(?,?,?,?) ON CONFLICT DO UPDATE SET "
        "seen_ms=excluded.seen_ms, data=excluded.data",
        {m_cluster, name, part.seenMs, qCompress(QJsonDocument(values).toJson(QJsonDocument::Compact))});
}

Result<void> InventoryStore::setSeen(const QString& name, qint64 seenMs) {
    return m_connection.execute("UPDATE inventory SET seen_ms=? WHERE cluster=? AND part=?", {seenMs, m_cluster, name});
}

Result<void> InventoryStore::removePart(const QString& name) {
    return m_connection.execute("DELETE FROM inventory WHERE cluster=? AND part=?", {m_cluster, name});
}

Result<QHash<QString, qint64>> InventoryStore::seenTimes() {
    const auto rows = TRY(m_connection.query("SELECT part, seen_ms FROM inventory WHERE cluster=?", {m_cluster}));
    QHash<QString, qint64> times;
    for (const auto& row : rows)
        times.insert(row[0].toString(), row[1].toLongLong());
    return times;
}

Result<void> InventoryStore::clear() {
    return m_connection.execute("DELETE FROM inventory WHERE cluster=? AND part<>?", {m_cluster, kOriginPart});
}

} // namespace models::inventory
