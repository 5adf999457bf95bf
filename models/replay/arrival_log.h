#pragma once
// Where the messages arrived that Samsa has sent again within a cluster, in samsa.db. Such a message may keep its old
// timestamp and carries no mark, so only this log tells it from a duplicate. The calls block.

#include "models/client/client_config.h"
#include "models/client/portion_producer.h"
#include "models/store/database.h"

namespace models::replay {

struct LoggedArrival {
    client::TopicPartition place;
    client::Arrival offsets;
    QString sourceTopic;
    bool isSentBack = false; ///< They were dead letters, and went to the topic where they had failed.
    qint64 sentMs = 0;       ///< When sending began.
    qint64 arrivedMs = 0;
    QString topicId = {}; ///< Of the target. It is empty if it is unknown.
};

Result<void> logArrivals(store::Database& database, const QString& clusterId, const QList<LoggedArrival>& arrivals);
/// This one asks the cluster for its ID and for that of the topic.
Result<void> logArrival(store::Database& database, const client::ClientConfig& config, LoggedArrival arrival);
/// The oldest come first. Those of an earlier topic with the same name are left out.
Result<QList<LoggedArrival>> arrivalsIn(store::Database& database, const QString& clusterId,
                                        const client::TopicState& topic);

} // namespace models::replay
