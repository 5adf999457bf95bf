#include "models/timeline/timeline_store.h"

#include "models/series/history.h"
#include "models/store/database.h"
#include "models/timeline/json_fields.h"

#include <QJsonDocument>

namespace models::timeline {
namespace {

constexpr int kFastCompression = 1;

/// Earlier releases kept only when the end of a partition had passed the offsets at which groups stood.
Result<Timeline> readReleasedEnds(store::Connection& connection, const QString& cluster) {
    constexpr int kPartitionsMax = 1'000'000;
    const auto rows = TRY(connection.query(
        "SELECT topic, partition, offset, time_ms FROM log_end WHERE cluster=? ORDER BY topic, partition, offset",
        {cluster}));
    Timeline timeline;
    for (const auto& row : rows) {
        const int partition = row[1].toInt();
        if (partition < 0 || partition >= kPartitionsMax)
            continue;
        auto& logs = timeline.topics[row[0].toString()].partitions;
        logs.resize(std::max<qsizetype>(logs.size(), partition + 1));
        if (Trail& ends = logs[partition].ends; row[3].toLongLong() > ends.lastMs())
            ends.note(row[3].toLongLong(), row[2].toLongLong());
    }
    return timeline;
}

} // namespace

QJsonArray encodedTrail(const Trail& trail) {
    QJsonArray steps;
    Trail::Point before;
    for (const auto& point : trail.points) {
        steps << point.timeMs - before.timeMs << point.offset - before.offset;
        before = point;
    }
    if (trail.observedFromMs > 0)
        steps << trail.observedFromMs;
    return steps;
}

Trail decodedTrail(const QJsonArray& steps) {
    Trail trail;
    Trail::Point point;
    for (qsizetype i = 0; i + 1 < steps.size(); i += 2) {
        point = {point.timeMs + steps[i].toInteger(), point.offset + steps[i + 1].toInteger()};
        trail.points.append(point);
    }
    if (steps.size() % 2 == 1)
        trail.observedFromMs = steps.last().toInteger();
    return trail;
}

QFuture<Result<void*>> saveTimeline(series::History& history, const QString& cluster,
                                    std::shared_ptr<const Timeline> timeline) {
    return history.write(
        cluster, [cluster, timeline = std::move(timeline)](store::Connection& connection) -> Result<void> {
            const QByteArray json = QJsonDocument(encoded(*timeline).toObject()).toJson(QJsonDocument::Compact);
            TRY(connection.execute("INSERT OR REPLACE INTO timeline(cluster, saved_ms, data) VALUES(?,?,?)",
                                   {cluster, timeline->nowMs, qCompress(json, kFastCompression)}));
            return connection.execute("DELETE FROM log_end WHERE cluster=?", {cluster});
        });
}

QFuture<Result<Timeline>> readTimeline(series::History& history, const QString& cluster) {
    return history.database()->run<Timeline>([cluster](store::Connection& connection) -> Result<Timeline> {
        const auto rows = TRY(connection.query("SELECT data FROM timeline WHERE cluster=?", {cluster}));
        if (rows.isEmpty())
            return readReleasedEnds(connection, cluster);
        Timeline timeline;
        decode(QJsonDocument::fromJson(qUncompress(rows.first().first().toByteArray())).object(), timeline);
        return timeline;
    });
}

} // namespace models::timeline
