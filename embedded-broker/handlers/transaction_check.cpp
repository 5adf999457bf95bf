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

/// The partition, if this broker leads it and the producer has no open transaction there.
std::shared_ptr<replication::Partition> unverified(BrokerContext& broker, const TopicPartition& tp, ProducerId producer,
                                                   ProducerEpoch epoch) {
    auto partition = broker.replicas->find(tp);
    return partition && partition->isLeader() && !partition->log().hasOpenTransaction(producer, epoch) ? partition
                                                                                                       : nullptr;
}

} // namespace

void checkTransaction(BrokerContext& broker, const std::string& transactionalId, ProducerId producer,
                      ProducerEpoch epoch, const std::vector<TransactionalBatch>& batches, TransactionDialect dialect,
                      Function<void(std::vector<TransactionVerdict>)> done) {
    std::vector<TransactionVerdict> verdicts(batches.size());
    const bool adding = dialect == TransactionDialect::Adding;
    std::vector<PendingPartition> asked;
    std::vector<std::size_t> skipped;
    TransactionGate::VerifyRequest question{transactionalId, producer, epoch, {}, adding};
    if (adding || broker.settings.transactionVerification) {
        for (std::size_t i = 0; i < batches.size(); ++i) {
            auto partition = unverified(broker, batches[i].tp, producer, epoch);
            if (!partition) {
                skipped.push_back(i);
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
    broker.transactionGate->ask(question, [&broker, transactionalId, producer, epoch, batches, asked = std::move(asked),
                                           skipped = std::move(skipped), verdicts = std::move(verdicts), dialect,
                                           adding,
                                           done = std::move(done)](const std::vector<KafkaError>& codes) mutable {
        const TransactionVerdict outside{KafkaError::InvalidTxnState, "Record was not part of an ongoing transaction"};
        // Meanwhile, this broker may have become the leader of a skipped partition, or its transaction may have ended.
        for (const std::size_t i : skipped) {
            if (!unverified(broker, batches[i].tp, producer, epoch))
                continue;
            if (adding)
                return checkTransaction(broker, transactionalId, producer, epoch, batches, dialect, std::move(done));
            verdicts[i] = outside; // A new answer could be about the next transaction, which has the same epoch.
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
