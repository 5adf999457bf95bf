#pragma once
// Inside models/wire: how a consumer's fetch is built, and how its response is taken apart.

#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/client/kafka_types.h"
#include "models/wire/broker_versions.h"

#include <QSet>
#include <vector>

namespace models::wire {

/// Version 4 is the first with an isolation level, and the versions after 12 name topics by ID.
inline constexpr Versions kFetchVersions{.first = 4, .last = 12};

struct FetchPosition {
    client::TopicPartition partition;
    qint64 offset = 0;
    int bytesMax = 0;
};

struct FetchOptions {
    bool readCommitted = false;
    /// This is Kafka's default. A shorter wait ends before a broker has fetched old segments from remote storage.
    int waitMs = 500;
    int bytesMin = 1;
    std::optional<int> bytesMax = std::nullopt; ///< Without it, the response may hold the limits of all positions.
};

/// A broker fills its response in the order of the positions, and only the first may exceed its limit.
broker::protocol::FetchRequest fetchRequest(const QList<FetchPosition>& positions, const FetchOptions& options);

using FetchedData = broker::protocol::FetchResponse::FetchableTopicResponse::PartitionData;
using FetchedPartition = std::pair<client::TopicPartition, const FetchedData*>;

/// The result points into the response. A quota may hold partitions back, and a broken broker may add others.
std::vector<FetchedPartition> partitionsIn(const broker::protocol::FetchResponse& response);

/// Tells which of the batches that were fetched for one partition belong to aborted transactions.
class AbortedTransactions {
public:
    AbortedTransactions() = default;
    explicit AbortedTransactions(const FetchedData& data);

    /// It must be called for each batch in order, markers included.
    void advanceTo(const broker::protocol::RecordBatchView& batch);
    /// `batch` is the one that advanceTo() got last.
    [[nodiscard]] bool contains(const broker::protocol::RecordBatchView& batch) const {
        return batch.isTransactional() && m_producers.contains(batch.producerId());
    }

private:
    std::vector<std::pair<qint64, qint64>> m_ahead; ///< First offsets and producers. The earliest comes last.
    QSet<qint64> m_producers;                       ///< Their abort marker is still to come.
};

} // namespace models::wire
