#pragma once
// Sends many small requests for offsets and timestamps without waiting between them, and counts their traffic.
// models/past plans the requests, and repeats those that fail. Where only librdkafka can log in (security.h), it
// carries what it can, and the traffic is an estimate.
//
// The calls block and must not overlap. cancel() may come from any thread.

#include "models/wire/batch_sample.h"
#include "models/wire/wire_client.h"

namespace models::wire {

class OffsetClient {
public:
    /// As the time of an OffsetQuery, it asks for the first offset that is not only in tiered storage.
    static constexpr qint64 kFirstLocal = -4;

    struct Traffic {
        qint64 requests = 0;
        qint64 bytes = 0; ///< Sent and received, without those of connecting and of TLS.
    };
    /// One request to a broker of the last metadata(). It names each partition at most once.
    template <class Query>
    struct Request {
        int leader = -1;
        QList<Query> queries = {};
    };
    using Position = std::pair<client::TopicPartition, qint64>;
    /// The first records from a position on, including transaction markers.
    struct Timestamps {
        client::TopicPartition partition = {};
        QList<std::pair<qint64, qint64>> byOffset = {}; ///< It is empty if the first batch was too large.
        bool isTransactional = false;
        std::optional<Error> error = {};
    };

    explicit OffsetClient(const client::ClientConfig& config);
    ~OffsetClient();

    /// Of these topics only. It never creates one.
    Result<client::ClusterMetadata> metadata(const QStringList& topics);
    Result<ConfigsByName> topicConfigs(const QStringList& topics, const QStringList& names);
    /// These two return one result for each request.
    QList<Result<QList<client::OffsetResult>>> listOffsets(const QList<Request<client::OffsetQuery>>& requests);
    /// Kafka always returns a whole batch for the first position of a request, even if it exceeds `bytesEach`.
    QList<Result<QList<Timestamps>>> fetchTimestamps(const QList<Request<Position>>& requests, int bytesEach);
    using Samples = QHash<client::TopicPartition, Result<BatchSample>>;
    /// The same holds for these fetches.
    QList<Result<Samples>> fetchSamples(const QList<Request<Position>>& requests, const SampleOptions& options);

    /// Returns the traffic since the last call.
    Traffic takeTraffic();
    /// Whether the error may be gone after a moment, as during an election.
    static bool isTemporary(const Error& error);
    /// Waits a little longer with each attempt. Returns false if the client was cancelled.
    bool pauseAfter(int attempt);
    /// Ends what waits now, and lets every later call fail.
    void cancel();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::wire
