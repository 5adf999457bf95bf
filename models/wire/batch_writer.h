#pragma once
// Writes finished record batches as an idempotent or transactional producer whose ID and sequence numbers the caller
// keeps. Unlike librdkafka's producer, it can therefore continue in another process. It never repeats a batch. The
// calls block, and several threads may make them at once.

#include "embedded-broker/base/network.h"
#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

#include <QHash>
#include <future>
#include <map>

namespace models::wire {

class RequestRouter;

class BatchWriter {
public:
    using Deadline = std::chrono::steady_clock::time_point;
    struct TransactionalProducer {
        QString transactionalId;
        qint64 id = -1;
        qint16 epoch = -1;
    };
    struct Stored {
        qint64 offset = client::kUnknown; ///< The offset of the batch's first message.
        bool hasNewTimestamps = false;
    };
    using Batches = std::map<client::TopicPartition, broker::Payload>;
    using Answers = std::map<client::TopicPartition, Result<Stored>>;

    explicit BatchWriter(const client::ClientConfig& config);
    ~BatchWriter();
    BatchWriter(const BatchWriter&) = delete;
    BatchWriter& operator=(const BatchWriter&) = delete;

    /// The brokers, and this topic alone. It has no partitions if it does not exist.
    Result<client::ClusterMetadata> metadata(const QString& topic);
    /// The last answer that shared connections have got (shared_connections.h), or null. It may be outdated.
    std::shared_ptr<const client::ClusterMetadata> knownMetadata();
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

    // These five find the coordinator, and repeat their request until the deadline while its error may pass.

    /// Fences earlier producers with this ID, and ends their transaction. Meanwhile it finds the coordinator of
    /// `group`, unless that is empty.
    Result<TransactionalProducer> initTransactions(const client::ApprovedPlan& plan, const QString& transactionalId,
                                                   const QString& group, Deadline until);
    Result<void> addPartitions(const TransactionalProducer& producer, const QList<client::TopicPartition>& partitions,
                               Deadline until);
    Result<void> addGroup(const TransactionalProducer& producer, const QString& group, Deadline until);
    Result<void> commitOffsets(const TransactionalProducer& producer, const QString& group,
                               const QList<client::CommittedOffset>& offsets, Deadline until);
    Result<void> endTransaction(const TransactionalProducer& producer, bool commits, Deadline until);

    /// Sends one batch to each partition, and does not wait. Each of them gets an answer. A broker receives the
    /// requests in the order of these calls.
    std::future<Answers> startWriting(const TransactionalProducer& producer, const client::Node& leader,
                                      Batches batches);
    /// Pauses before another attempt, longer each time. It returns false if the deadline leaves no time for that.
    bool restBefore(Deadline until, int attempt);

    /// Whether the cause may go away by itself. The batch may have been stored all the same.
    static bool mayPass(const Error& error);
    /// Whether the broker does not take this sequence number from this producer.
    static bool rejectsSequence(const Error& error);

private:
    class Coordinators;
    const std::unique_ptr<RequestRouter> m_router;
    const std::unique_ptr<Coordinators> m_coordinators;
};

} // namespace models::wire
