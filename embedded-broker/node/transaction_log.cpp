#include "embedded-broker/node/transaction_log.h"

namespace broker::node {

namespace {

constexpr Duration kDeletionTimeout = seconds(30);

transactions::TransactionError toTransactionError(replication::ReplicaError error) {
    using replication::ReplicaError;
    using transactions::TransactionError;
    switch (error) {
    case ReplicaError::None: return TransactionError::None;
    case ReplicaError::NotLeaderOrFollower:
    case ReplicaError::FencedLeaderEpoch:
    case ReplicaError::StorageError: return TransactionError::NotCoordinator;
    case ReplicaError::UnknownTopicOrPartition:
    case ReplicaError::UnknownTopicId:
    case ReplicaError::NotEnoughReplicas:
    case ReplicaError::NotEnoughReplicasAfterAppend:
    case ReplicaError::RequestTimedOut: return TransactionError::CoordinatorNotAvailable;
    default: return TransactionError::UnknownServerError;
    }
}

} // namespace

void TransactionLog::append(PartitionIndex partition, transactions::TransactionRecord record,
                            Function<void(transactions::TransactionError)> done) {
    protocol::RecordBatchBuilder builder;
    builder.append(m_log.scheduler().wallNow(), record.key.bytes(), record.value ? std::optional(record.value->bytes()) : std::nullopt);
    m_log.append(partition, builder.build(), 0,
                 [done = std::move(done)](replication::ReplicaError error, Offset) mutable { done(toTransactionError(error)); });
}

void TransactionLog::load(PartitionIndex partition,
                          Function<Result<void>(const Slice&, const std::optional<Slice>&)> each,
                          Function<void(Result<void>)> done) {
    m_log.load(
        partition,
        [each = std::move(each)](const auto& batch, const auto& record) mutable -> Result<void> {
            if (batch.isControl() || !record.key)
                return {};
            return each(Slice::copy(*record.key),
                        record.value ? std::optional(Slice::copy(*record.value)) : std::nullopt);
        },
        std::move(done));
}

void TransactionLog::replace(PartitionIndex partition, std::vector<transactions::TransactionRecord> records,
                             Function<void(Result<void>)> done) {
    const auto replica = m_log.led(partition);
    if (!replica)
        return done(fail(ErrorCode::Unavailable, "This broker is no longer the partition's leader."));
    struct Progress {
        std::size_t left = 0;
        bool failed = false;
        Function<void(Result<void>)> done;
    };
    const auto progress = std::make_shared<Progress>(records.size() + 1, false, std::move(done));
    const auto count = [this, progress, partition, epoch = replica->leaderEpoch(),
                        first = replica->log().logEndOffset()](transactions::TransactionError error) {
        progress->failed |= error != transactions::TransactionError::None;
        if (--progress->left > 0)
            return;
        const auto leader = m_log.led(partition);
        if (progress->failed || !leader || leader->leaderEpoch() != epoch)
            return progress->done(fail(ErrorCode::Unavailable, "Its converted records could not be written."));
        // If this does not reach a replica's disk, the next load there finds the old records and converts again.
        leader->deleteRecords(first, [](replication::ReplicaError, Offset) {}, kDeletionTimeout);
        progress->done({});
    };
    for (auto& record : records)
        append(partition, std::move(record), count);
    count(transactions::TransactionError::None); // There may be no records.
}

} // namespace broker::node
