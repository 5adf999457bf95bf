#pragma once
// Inside models/wire: what one fetch brought for one partition, unpacked a batch at a time.

#include "embedded-broker/protocol/compression.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "models/client/kafka_types.h"

#include <QSet>
#include <map>

namespace models::wire {

/// The size of some batches, as they are stored and when they are unpacked.
struct BatchSizes {
    qint64 packedBytes = 0;
    qint64 unpackedBytes = 0;
};
using SizesByCodec = std::map<broker::protocol::Codec, BatchSizes>;

class FetchedRecords {
public:
    using Data = broker::protocol::FetchResponse::FetchableTopicResponse::PartitionData;
    FetchedRecords() = default;
    /// `committed`: aborted transactions are left out.
    FetchedRecords(const Data& data, bool committed);

    /// A batch that the broker cut short does not count.
    [[nodiscard]] bool hasBatch() const;
    /// The next batch's messages from `position` on, which then moves past it. Unsupported: a format from before Kafka
    /// 0.11. The batch is added to `sizes`, unless that is null.
    Result<QList<client::Record>> takeBatch(qint64& position, bool checkCrc, SizesByCodec* sizes = nullptr);

private:
    int m_partition = 0;
    broker::Slice m_bytes;
    std::vector<std::pair<qint64, qint64>> m_aborted; ///< first offset and producer; the earliest comes last
    QSet<qint64> m_aborting;                          ///< producers whose abort marker is still to come
};

} // namespace models::wire
