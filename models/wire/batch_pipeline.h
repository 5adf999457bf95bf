#pragma once
// Inside models/wire: brings the batches of a transactional producer to their leaders, several requests at a time. It
// makes progress only during its calls, which one thread makes.
//
// A broker remembers the last five batches of a producer in each partition, and accepts only the next sequence number.
// So at most five are unacknowledged. After a failure that may pass, the pipeline waits for all answers, looks up the
// leaders, and sends the unacknowledged batches again in their order. After an error, it is of no further use.

#include "models/client/portion_producer.h"
#include "models/wire/batch_writer.h"

#include <deque>

namespace models::wire {

class BatchPipeline {
public:
    /// For each partition, where each of its batches is stored. An offset is unknown if the broker has not told it.
    using StoredBatches = std::map<client::TopicPartition, std::vector<client::Arrival>>;

    BatchPipeline(BatchWriter& writer, BatchWriter::TransactionalProducer producer);

    [[nodiscard]] const BatchWriter::TransactionalProducer& producer() const { return m_producer; }
    Result<int> partitionCount(const QString& topic);

    /// All batches of the previous transaction must have been acknowledged.
    void beginTransaction();
    /// `batch` may still be being compressed. `bytes` is the memory that it takes until it is acknowledged.
    void add(const client::TopicPartition& partition, std::future<broker::Slice> batch, int count, qint64 bytes);
    /// Sends what it can, and waits until at most `bytesMax` are unacknowledged. `keepWaiting` may be empty.
    Result<void> advance(qint64 bytesMax, const std::function<bool()>& keepWaiting);
    /// Waits for the requests that are on their way, so that none arrives after the transaction's end.
    bool settle(BatchWriter::Deadline until);
    /// What has been acknowledged in this transaction.
    [[nodiscard]] const StoredBatches& stored() const { return m_stored; }

private:
    struct Batch {
        std::future<broker::Slice> built; ///< It is replaced by `payload` when the batch gets its sequence number.
        broker::Payload payload;
        int count = 0;
        qint64 bytes = 0;
    };
    struct Lane {
        std::deque<Batch> batches; ///< They are not acknowledged yet.
        std::size_t sent = 0;      ///< So many of the first batches are on their way.
        std::int32_t nextSequence = 0;
        bool isKnownToLeader = false; ///< Until then a broker takes any sequence number, so one batch goes alone.
        bool hasFailed = false;       ///< The answers to its later requests mean nothing.
    };
    struct Topic {
        QString id;
        std::vector<int> leaders; ///< By partition.
    };
    struct Request {
        int leader = -1;
        QList<client::TopicPartition> partitions;
        std::future<BatchWriter::Answers> answers;
    };

    Result<void> learnLeaders(const client::ClusterMetadata& metadata, const QString& name);
    Result<void> findLeaders(const QString& topic);
    [[nodiscard]] int leaderOf(const client::TopicPartition& partition) const;
    Result<void> joinTransaction();
    [[nodiscard]] bool canSend(const client::TopicPartition& partition, const Lane& lane) const;
    const broker::Payload& takeNext(Lane& lane);
    bool sendRequest(const client::Node& leader);
    Result<void> sendAll();
    Result<void> takeAnswers();
    Result<void> takeAnswer(const client::TopicPartition& partition, const Result<BatchWriter::Stored>& answer);
    Result<void> recover();
    void awaitEvent();

    BatchWriter& m_writer;
    const BatchWriter::TransactionalProducer m_producer;
    QList<client::Node> m_brokers;
    std::map<QString, Topic> m_topics;
    std::map<client::TopicPartition, Lane> m_lanes;
    qint64 m_bytes = 0; ///< Of the unacknowledged batches.
    std::deque<Request> m_requests;
    StoredBatches m_stored;                  ///< It has an entry for each partition that the transaction includes.
    QList<client::TopicPartition> m_joining; ///< The coordinator is adding them to the transaction.
    std::future<Result<void>> m_joined;
    std::optional<Error> m_failure; ///< Nothing is sent until recover() has dealt with it.
    int m_attempts = 0;             ///< Recoveries since the last acknowledgement.
    BatchWriter::Deadline m_retryUntil;
};

} // namespace models::wire
