#pragma once
// Inside models/wire: what one fetch brought for one partition, unpacked a batch at a time.

#include "embedded-broker/protocol/compression.h"
#include "models/client/kafka_types.h"
#include "models/wire/fetch.h"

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
    FetchedRecords() = default;
    /// `committed`: aborted transactions are left out.
    FetchedRecords(const FetchedData& data, bool committed);

    /// A batch that the broker cut short does not count.
    [[nodiscard]] bool hasBatch() const;
    /// The next batch's messages from `position` on, which then moves past it. Unsupported: a format from before Kafka
    /// 0.11. The batch is added to `sizes`, unless that is null.
    Result<QList<client::Record>> takeBatch(qint64& position, bool checkCrc, SizesByCodec* sizes = nullptr);

private:
    int m_partition = 0;
    broker::Slice m_bytes;
    AbortedTransactions m_aborted;
};

} // namespace models::wire
