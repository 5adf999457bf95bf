#pragma once
// Reads the messages that a sink has not committed yet. The calls block.

#include "models/client/kafka_types.h"
#include "models/connect/connect_client.h"

#include <QDeadlineTimer>

namespace models::connect {

using SinkOffsets = QMap<client::TopicPartition, qint64>;

/// Fails, with a translated sentence, unless the connection's Kafka cluster answers and is the worker's.
Result<void> requireSinkCluster(operations::Context& context, ConnectClient& client);
/// Asks the worker, or the sink's group if the worker is too old to say.
Result<SinkOffsets> committedBy(operations::Context& context, ConnectClient& client, const Connector& sink);

struct Backlog {
    int partition = 0;
    qint64 start = 0; ///< Where the sink continues.
    qint64 end = 0;
    bool isComplete = false; ///< Whether it was read to its end, or until the visitor had seen enough.
};
/// Returns false when it has seen enough of the record's partition.
using BacklogVisitor = std::function<bool(const client::Record&)>;
/// Visits the uncommitted messages of a topic, or of one of its partitions, as the sink would get them.
Result<QList<Backlog>> readBacklog(const client::ClientConfig& connection, const Connector& sink, const QString& topic,
                                   int onlyPartition, const SinkOffsets& committed, const QDeadlineTimer& deadline,
                                   const BacklogVisitor& visit);

} // namespace models::connect
