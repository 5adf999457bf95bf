#include "models/replay/arrival_log.h"

#include "models/changes/cluster_reads.h"
#include "models/wire/admin_client.h"

namespace models::replay {
namespace {

/// The columns take no NULL, which is what a null QString is bound as.
QString arrivalColumn(const QString& text) {
    return text.isNull() ? QStringLiteral("") : text;
}

} // namespace

Result<void> logArrivals(store::Database& database, const QString& clusterId, const QList<LoggedArrival>& arrivals) {
    QList<store::Row> rows;
    for (const auto& each : arrivals)
        if (each.offsets.first >= 0)
            rows.append({arrivalColumn(clusterId), each.place.topic, arrivalColumn(each.topicId), each.place.partition,
                         each.offsets.first, each.offsets.last, each.offsets.count, each.sourceTopic, each.isSentBack,
                         each.sentMs, each.arrivedMs});
    if (rows.isEmpty())
        return {};
    const auto insert = [rows](store::Connection& connection) {
        return connection.executeEach("INSERT INTO arrival VALUES(?,?,?,?,?,?,?,?,?,?,?)", rows);
    };
    const auto write = [insert](store::Connection& connection) -> Result<bool> {
        TRY(connection.transaction(insert));
        return true;
    };
    TRY(database.run<bool>(write).result());
    return {};
}

Result<void> logArrival(store::Database& database, const client::ClientConfig& config, LoggedArrival arrival) {
    const auto metadata = TRY(wire::AdminClient(config).metadata());
    if (const auto* topic = changes::topicIn(metadata, arrival.place.topic))
        arrival.topicId = topic->topicId;
    return logArrivals(database, metadata.clusterId, {arrival});
}

Result<QList<LoggedArrival>> arrivalsIn(store::Database& database, const QString& clusterId,
                                        const client::TopicState& topic) {
    const auto read = [&](store::Connection& connection) {
        return connection.query("SELECT partition, first, last, count, source_topic, sent_back, sent_ms, arrived_ms "
                                "FROM arrival WHERE cluster_id = ?1 AND topic = ?2 "
                                "AND (topic_id IN ('', ?3) OR ?3 = '') ORDER BY rowid",
                                {arrivalColumn(clusterId), topic.name, arrivalColumn(topic.topicId)});
    };
    const auto rows = TRY(database.run<QList<store::Row>>(read).result());
    QList<LoggedArrival> arrivals;
    for (const auto& row : rows)
        arrivals.append({{topic.name, row[0].toInt()},
                         {row[1].toLongLong(), row[2].toLongLong(), row[3].toLongLong()},
                         row[4].toString(),
                         row[5].toBool(),
                         row[6].toLongLong(),
                         row[7].toLongLong()});
    return arrivals;
}

} // namespace models::replay
