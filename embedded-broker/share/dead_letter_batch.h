#pragma once
// The records that a share group writes to its dead-letter topic, with the headers that Apache Kafka gives them
// (KIP-1191).

#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/share/share_partition.h"

namespace broker::share {

class DeadLetterBatch {
public:
    DeadLetterBatch(std::string groupId, TopicPartition source, WallMs now, std::size_t maxBytes);

    /// Adds a dead letter for each offset of `range` until the batch is full, and returns the first offset that it left
    /// out. Keys and values are copied from the record batches in `originals`. A dead letter has only its headers if
    /// its original is not among them, cannot be read, or would not fit into a batch of its own.
    Offset add(const DeadLetterRange& range, Bytes originals);
    [[nodiscard]] bool empty() const { return m_builder.empty(); }
    [[nodiscard]] Slice build() { return m_builder.build(); }

private:
    bool addOne(const DeadLetterRange& range, Offset offset, const protocol::RecordView* original);

    std::string m_groupId;
    TopicPartition m_source;
    WallMs m_now;
    std::size_t m_maxBytes;
    protocol::RecordBatchBuilder m_builder;
};

} // namespace broker::share
