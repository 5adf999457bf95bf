#pragma once
// The partitions of an internal topic for its coordinator, on the replica manager: appends with acks=all, and the whole log at take-over.
// Loop thread only.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/replication/replica_manager.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace broker::node {

class CoordinatorLog {
public:
    CoordinatorLog(std::string topic, handlers::BrokerContext& broker);
    ~CoordinatorLog();
    CoordinatorLog(const CoordinatorLog&) = delete;
    CoordinatorLog& operator=(const CoordinatorLog&) = delete;

    [[nodiscard]] Scheduler& scheduler() const { return m_scheduler; }
    /// `done` runs in a turn of its own; its offset is of the batch's first record.
    void append(PartitionIndex partition, Slice batch, std::int16_t transactionVersion,
                Function<void(replication::ReplicaError, Offset)> done);
    using RecordReader = Function<Result<void>(const protocol::RecordBatchView&, const protocol::RecordView&)>;
    /// Reads each record from the start to the log end at the time of the call, once that is committed; then `done`.
    /// An error of `each` ends it. After a failure, the partition is one of the broker's unreadable logs until a load
    /// succeeds or the broker stops leading it.
    void load(PartitionIndex partition, RecordReader each, Function<void(Result<void>)> done);
    /// Null unless this broker leads the partition.
    [[nodiscard]] std::shared_ptr<replication::Partition> led(PartitionIndex partition) const;

private:
    struct Loading;
    void loadSome(std::shared_ptr<Loading> loading);
    void finish(Loading& loading, Result<void> result);

    std::string m_topic;
    replication::ReplicaManager& m_replicas;
    Scheduler& m_scheduler;
    handlers::UnreadableLogs& m_unreadable;
    std::map<PartitionIndex, const Loading*> m_latestLoads; ///< An older load says nothing about the coordinator.
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
};

} // namespace broker::node
