#pragma once
// Writes finished record batches as an idempotent producer whose ID and sequence numbers the caller keeps. Unlike
// librdkafka's producer, it can therefore continue in another process. It never repeats a request. The calls block.

#include "embedded-broker/base/buffer.h"
#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

#include <QHash>

namespace models::wire {

class RequestRouter;

class BatchWriter {
public:
    explicit BatchWriter(const client::ClientConfig& config);
    ~BatchWriter();
    BatchWriter(const BatchWriter&) = delete;
    BatchWriter& operator=(const BatchWriter&) = delete;

    /// The brokers, and this topic alone. It has no partitions if it does not exist.
    Result<client::ClusterMetadata> metadata(const QString& topic);
    struct Rights {
        bool mayRead = false;
        bool mayWrite = false;
    };
    /// What the login may do with each of these topics. A topic is missing if the cluster does not say.
    Result<QHash<QString, Rights>> rights(const QStringList& topics);
    /// Returns a producer's ID and epoch.
    Result<std::pair<qint64, int>> newProducer(const client::ApprovedPlan& plan);
    /// Waits for all in-sync replicas, and returns the offset of the batch's first message.
    Result<qint64> write(const client::ApprovedPlan& plan, const client::Node& leader,
                         const client::TopicPartition& partition, broker::Slice batch);

    /// Whether the cause may go away by itself. The batch may have been stored all the same.
    static bool mayPass(const Error& error);
    /// Whether the broker does not take this sequence number from this producer.
    static bool rejectsSequence(const Error& error);

private:
    const std::unique_ptr<RequestRouter> m_router;
};

} // namespace models::wire
