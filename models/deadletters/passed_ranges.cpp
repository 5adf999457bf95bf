#include "models/deadletters/passed_ranges.h"

#include <QDateTime>
#include <algorithm>

namespace models::deadletters {

PassedRanges::PassedRanges(store::Database* database, QString clusterId)
    : m_database(database)
    , m_clusterId(std::move(clusterId)) {}

bool PassedRanges::has(const QString& group, const Resend& resend) {
    return std::ranges::any_of(rangesOf(group, resend), [&resend](const sending::Range& range) {
        return range.partition == resend.place.partition && range.first <= resend.offset && resend.offset < range.until;
    });
}

void PassedRanges::add(const QString& group, const Resend& resend, qint64 first, qint64 until) {
    rangesOf(group, resend).append({resend.place.partition, first, until});
    if (m_database == nullptr)
        return;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const store::Row row = keyOf(group, resend) + store::Row{resend.place.partition, first, until, now};
    const auto write = [&](store::Connection& connection) -> Result<bool> {
        TRY(connection.execute("DELETE FROM passed_range WHERE seen_ms < ?", {now - kKeptMs}));
        TRY(connection.execute("INSERT INTO passed_range VALUES(?,?,?,?,?,?,?,?)", row));
        return true;
    };
    m_database->run<bool>(write).waitForFinished();
}

QList<sending::Range>& PassedRanges::rangesOf(const QString& group, const Resend& resend) {
    const auto [known, isNew] = m_ranges.try_emplace({group, resend.place.topic, resend.placeId});
    if (!isNew || m_database == nullptr)
        return known->second;
    const auto read = [&](store::Connection& connection) {
        return connection.query("SELECT partition, first, until FROM passed_range "
                                "WHERE cluster_id = ? AND topic = ? AND topic_id = ? AND group_id = ?",
                                keyOf(group, resend));
    };
    for (const auto& row : m_database->run<QList<store::Row>>(read).result().value_or(QList<store::Row>()))
        known->second.append({row[0].toInt(), row[1].toLongLong(), row[2].toLongLong()});
    return known->second;
}

store::Row PassedRanges::keyOf(const QString& group, const Resend& resend) const {
    store::Row key;
    for (const QString& text : {m_clusterId, resend.place.topic, resend.placeId, group})
        key.append(text.isNull() ? QStringLiteral("") : text); // A null QString would be bound as NULL.
    return key;
}

} // namespace models::deadletters
