#include "embedded-broker/replication/batch_peek.h"

#include "embedded-broker/protocol/record_batch.h"

namespace broker::replication {

void peekBatch(PeerLink& link, NodeId replica, const Uuid& topicId, PartitionIndex partition, Offset offset,
               std::function<void(std::optional<PeekedBatch>)> done) {
    constexpr NodeId kDebuggingReader = -2; // Followers answer it too, and it acknowledges nothing.
    protocol::FetchRequest request;
    request.replicaId = request.replicaState.replicaId = kDebuggingReader;
    request.maxBytes = 1; // The first batch comes whole all the same.
    request.topics.emplace_back().topicId = topicId;
    auto& asked = request.topics.back().partitions.emplace_back();
    asked.partition = partition;
    asked.fetchOffset = offset;
    asked.partitionMaxBytes = 1;
    link.fetch(replica, request, [done = std::move(done)](Result<protocol::FetchResponse> answer) {
        if (!answer || answer->responses.empty() || answer->responses.front().partitions.empty())
            return done(std::nullopt);
        const auto& data = answer->responses.front().partitions.front();
        const Slice bytes = data.records.slice();
        const auto batch = protocol::RecordBatchView::parse(bytes.bytes());
        if (data.errorCode != 0 || !batch)
            return done(std::nullopt);
        done(PeekedBatch{batch->baseOffset(), batch->partitionLeaderEpoch(), batch->crc(), data.highWatermark,
                         data.records.payload});
    });
}

} // namespace broker::replication
