#pragma once
// The partitions of __transaction_state for the transaction coordinator. Loop thread only.

#include "embedded-broker/base/function.h"
#include "embedded-broker/node/coordinator_log.h"
#include "embedded-broker/transactions/transaction_links.h"

namespace broker::node {

class TransactionLog final : public transactions::StateLog {
public:
    explicit TransactionLog(handlers::BrokerContext& broker)
        : m_log("__transaction_state", broker) {}

    void append(PartitionIndex partition, transactions::TransactionRecord record,
                Function<void(transactions::TransactionError)> done) override;
    void load(PartitionIndex partition,
              Function<Result<void>(const Slice& key, const std::optional<Slice>& value)> each,
              Function<void(Result<void>)> done) override;
    void replace(PartitionIndex partition, std::vector<transactions::TransactionRecord> records,
                 Function<void(Result<void>)> done) override;

private:
    CoordinatorLog m_log;
};

} // namespace broker::node
