#pragma once
// The queries that the Brokers, Quotas and Transactions pages share with the commands. They block.

#include "models/maintenance/move_progress.h"
#include "models/maintenance/transaction_report.h"
#include "models/operations/operation.h"

namespace models::maintenance {

struct BrokersDetail {
    explicit BrokersDetail(BrokerReport from, ProgressMeter* meter = nullptr);
    BrokerReport report;
    PlainTable directories;
    MoveProgress progress;
};
/// `hasQuorum` is false if the caller knows that the controller would not answer.
Result<BrokersDetail> inspectBrokers(operations::Context& context, ProgressMeter* meter = nullptr,
                                     bool hasQuorum = true);
/// The query of `broker list`. Its detail is a BrokersDetail. It measures the moves from one run to the next.
operations::Query brokersQuery(bool hasQuorum = true);

/// The query of `quota list`. Its detail is a QList<client::Quota>.
Result<operations::Answer> listQuotas(const operations::Arguments& arguments, operations::Context& context);

struct TransactionsDetail {
    TransactionsDetail(TransactionReport from, qint64 nowMs);
    TransactionReport report;
    PlainTable transactions;
    PlainTable producers;
};
/// The query of `transaction list`. Its detail is a TransactionsDetail.
Result<operations::Answer> listTransactions(const operations::Arguments& arguments, operations::Context& context);

} // namespace models::maintenance
