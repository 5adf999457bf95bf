#include "embedded-broker/handlers/transaction_check.h"

#include "embedded-broker/replication/replica_manager.h"

#include <fmt/format.h>
#include <memory>

namespace broker::handlers {
namespace {

using protocol::KafkaError;

TransactionVerdict verdictOf(KafkaError error, TransactionDialect dialect) {
    switch (error) {
    case KafkaError::None: return {};
    case KafkaError::ProducerFenced: return {KafkaError::InvalidProducerEpoch, {}};
    case KafkaError::TransactionAbortable:
        if (dialect == TransactionDialect::Oldest)
            return {KafkaError::InvalidTxnState, "Partition was not added to the transaction"};
        return {error, {}};
    case KafkaError::ConcurrentTransactions:
        if (dialect == TransactionDialect::Adding)
            return {error, {}};
        [[fallthrough]];
    case KafkaError::NetworkException:
    case KafkaError::CoordinatorLoadInProgress:
    case KafkaError::CoordinatorNotAvailable:
    case KafkaError::NotCoordinator:
        // Older clients may not come again after these; this one they repeat without asking for metadata.
        return {KafkaError::NotEnoughReplicas,
                fmt::format("Unable to verify the partition has been added to the transaction. Underlying error: {}", protocol::name(error))};
    default: return {error, {}};
    }
}

/// One partition that the coordinator is asked about.
struct PendingPartition {
    std::size_t index = 0;
    std::shared_ptr<replication::Partition> partition;
    LeaderEpoch leaderEpoch = kNoEpoch;
    std::shared_ptr<const storage::TransactionWatch> watch;
};

/// One that it is not asked about, because this broker does not lead it or the transaction is open there.
struct SkippedPartition {
    std::size_t index = 0;
    TransactionalBatch batch;
    bool wasOpen = false;
};

} // namespace

void checkTransaction(BrokerContext& broker, const std::string& transactionalId, ProducerId producer,
                      ProducerEpoch epoch, const std::vector<TransactionalBatch>& batches, TransactionDialect dialect,
                      Function<void(std::vector<TransactionVerdict>)> done) {
    std::vector<TransactionVerdict> verdicts(batches.size());
    const bool adding = dialect == TransactionDialect::Adding;
    std::vector<PendingPartition> asked;
    std::vector<SkippedPartition> skipped;
    TransactionGate::VerifyRequest question{transactionalId, producer, epoch, {}, adding};
    if (adding || broker.settings.transactionVerification) {
        for (std::size_t i = 0; i < batches.size(); ++i) {
            auto partition = broker.replicas->find(batches[i].tp);
            const bool leads = partition && partition->isLeader();
            if (!leads || partition->log().hasOpenTransaction(producer, epoch)) {
                skipped.push_back({i, batches[i], leads});
                continue;
            }
            const LeaderEpoch leaderEpoch = partition->leaderEpoch();
            auto watch = partition->log().watchTransaction(producer, epoch, batches[i].sequence);
            asked.push_back({i, std::move(partition), leaderEpoch, std::move(watch)});
            question.partitions.push_back(batches[i].tp);
        }
    }
    if (asked.empty())
        return done(std::move(verdicts));
    broker.transactionGate->ask(question, [&broker, producer, epoch, asked = std::move(asked),
                                           skipped = std::move(skipped), verdicts = std::move(verdicts), dialect,
                                           adding,
                                           done = std::move(done)](const std::vector<KafkaError>& codes) mutable {
        const TransactionVerdict outside{KafkaError::InvalidTxnState, "Record was not part of an ongoing transaction"};
        // Meanwhile, this broker may have become the leader of a skipped partition, or its transaction may have ended.
        for (const auto& [index, batch, wasOpen] : skipped) {
            const auto partition = broker.replicas->find(batch.tp);
            if (!partition || !partition->isLeader() || partition->log().hasOpenTransaction(producer, epoch))
                continue;
            if (wasOpen && !adding) {
                verdicts[index] = outside; // A retry could enter the next transaction, which has the same epoch.
                continue;
            }
            verdicts[index] = {KafkaError::NotEnoughReplicas,
                               "The partition changed while the transaction was verified"};
            // The log notes its sequence, so that the next batch cannot overtake the retry.
            static_cast<void>(partition->log().watchTransaction(producer, epoch, batch.sequence));
        }
        for (std::size_t n = 0; n < asked.size(); ++n) {
            auto& verdict = verdicts[asked[n].index];
            verdict = verdictOf(codes.at(n), dialect);
            // The answer may be older than the transaction's end. Where every end bumps the epoch the log sees that itself; elsewhere a marker
            // that came meanwhile says so, and another leader's marker the epoch.
            if (verdict.error == KafkaError::None && !adding &&
                (!asked[n].watch->goesOn || asked[n].partition->leaderEpoch() != asked[n].leaderEpoch))
                verdict = outside;
        }
        done(std::move(verdicts));
    });
}

} // namespace broker::handlers
