#pragma once
// Open transactions and producers. A hanging transaction is open on a partition but unknown to its coordinator, so
// nothing ever ends it, and read_committed consumers cannot get past it.

#include "models/base/plain_table.h"
#include "models/base/summary.h"
#include "models/client/admin_types.h"

#include <QSet>

namespace models::wire {
class MaintenanceClient;
}

namespace models::maintenance {

/// Open on a partition, although no coordinator that we can see has it.
struct StrayTransaction {
    client::PartitionProducer producer;
    QString transactionalId; ///< empty: no coordinator lists the producer
    /// False: it may be alive, at a coordinator that did not answer or under an id that this login may not describe.
    bool hanging = false;
};
struct TransactionReport {
    QList<client::PartitionProducer> producers;
    QList<client::Transaction> transactions;
    QList<StrayTransaction> strays;
    std::optional<Error> missing; ///< why it is incomplete
};
/// Blocking. `only`: the partitions to look at; empty = all.
TransactionReport reportTransactions(wire::MaintenanceClient& cluster, const client::ClusterMetadata& metadata,
                                     const QSet<client::TopicPartition>& only = {});
/// A live transaction cannot have written its last message before `expiredMs`. Pure.
QList<StrayTransaction> findStrays(const QList<client::PartitionProducer>& producers,
                                   const client::Gathered<client::Transaction>& known, qint64 expiredMs);

/// What the Transactions page leads with. `mayBeHidden` says that the login may not see every transaction.
Summary summarizeTransactions(const TransactionReport& report, bool mayBeHidden);

/// Row keys. The next transaction of the same producer has another one.
QString transactionKey(const client::Transaction& transaction);
QString transactionKey(const client::PartitionProducer& producer);
PlainTable transactionTable(const TransactionReport& report, qint64 nowMs);
/// Keys: the producer's id.
PlainTable producerTable(const TransactionReport& report, qint64 nowMs);
/// "orders 0, 1 · payments 2"
QString partitionList(QList<client::TopicPartition> partitions);

} // namespace models::maintenance
