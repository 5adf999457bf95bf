#include "embedded-broker/transactions/transaction_coordinator.h"

#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/base/log.h"

#include <utility>

namespace broker::transactions {

namespace {

/// How long a request may wait for the transaction before it to complete: its markers are usually written within milliseconds, and a client that is told
/// CONCURRENT_TRANSACTIONS comes back much later than that.
constexpr Duration kWaitTimeout = milliseconds(100);
constexpr Duration kLoadRetryDelay = seconds(5);

} // namespace

TransactionCoordinator::TransactionCoordinator(TransactionConfig config, Seams seams)
    : m_config(config), m_seams(std::move(seams)), m_markers(m_seams.scheduler, m_seams.links) {}

TransactionCoordinator::~TransactionCoordinator() {
    *m_alive = false;
    m_seams.scheduler.cancel(m_expiryTimer);
}

void TransactionCoordinator::elected(PartitionIndex partition, LeaderEpoch epoch) {
    Slot& slot = m_slots[partition];
    if (slot.shard && slot.epoch >= epoch)
        return;
    slot.epoch = epoch;
    if (slot.shard && slot.loaded) {
        slot.shard->setEpoch(epoch); // still leader in a newer epoch: nobody else can have written in between
        m_markers.setEpoch(partition, epoch);
        return;
    }
    slot.loaded = false;
    slot.shard = std::make_unique<TransactionShard>(
        partition, epoch, m_config, TransactionShard::Seams{m_seams.scheduler, m_seams.log, m_markers, m_seams.newProducerId, m_seams.version});
    load(partition, epoch);
    if (m_expiryTimer == 0)
        scheduleExpiry();
}

void TransactionCoordinator::load(PartitionIndex partition, LeaderEpoch epoch) {
    const auto current = [this, alive = m_alive, partition, epoch]() -> Slot* {
        if (!*alive)
            return nullptr;
        const auto it = m_slots.find(partition);
        return it != m_slots.end() && it->second.epoch == epoch && it->second.shard && !it->second.loaded ? &it->second : nullptr;
    };
    const auto finish = [this, alive = m_alive, current, partition, epoch](const Result<void>& result) {
        Slot* slot = current();
        if (!slot)
            return;
        if (!result) {
            log::error("transactions", "__transaction_state-{} could not be loaded: {}", partition,
                       result.error().message);
            slot->shard.reset(); // clients are told NotCoordinator and look elsewhere
            m_seams.scheduler.after(kLoadRetryDelay, [this, alive, partition, epoch] {
                if (!*alive)
                    return;
                if (const auto it = m_slots.find(partition);
                    it != m_slots.end() && it->second.epoch == epoch && !it->second.shard)
                    elected(partition, epoch);
            });
            return;
        }
        if (slot->shard->needsConversion())
            log::info("transactions", "__transaction_state-{} has been converted to Kafka's format", partition);
        slot->loaded = true;
        slot->shard->start();
    };
    m_seams.log.load(
        partition,
        [current](const Slice& key, const std::optional<Slice>& value) {
            Slot* slot = current();
            return slot ? slot->shard->replay(key, value) : Result<void>();
        },
        [this, current, finish, partition](const Result<void>& result) {
            if (const Slot* slot = current(); slot && result && slot->shard->needsConversion())
                return m_seams.log.replace(partition, slot->shard->currentRecords(), finish);
            finish(result);
        });
}

void TransactionCoordinator::resigned(PartitionIndex partition) {
    const auto it = m_slots.find(partition);
    if (it == m_slots.end())
        return;
    auto shard = std::move(it->second.shard);
    m_slots.erase(it);
    m_markers.drop(partition);
    if (shard)
        shard->resign();
}

void TransactionCoordinator::shutdown() {
    while (!m_slots.empty())
        resigned(m_slots.begin()->first);
    m_seams.scheduler.cancel(std::exchange(m_expiryTimer, 0));
}

void TransactionCoordinator::expire(const std::shared_ptr<void>& held) {
    for (auto& [partition, slot] : m_slots)
        if (slot.loaded)
            slot.shard->expire(held);
}

void TransactionCoordinator::scheduleExpiry() {
    m_expiryTimer = m_seams.scheduler.after(milliseconds(m_config.expirationCheckMs), [this] {
        m_expiryTimer = 0;
        expire();
        if (!m_slots.empty())
            scheduleExpiry();
    });
}

std::pair<TransactionShard*, TransactionError> TransactionCoordinator::shardOf(const std::string& id) const {
    if (id.empty())
        return {nullptr, TransactionError::InvalidRequest};
    if (m_partitions <= 0)
        return {nullptr, TransactionError::NotCoordinator};
    const auto it = m_slots.find(partitionOfId(id, m_partitions));
    if (it == m_slots.end() || !it->second.shard)
        return {nullptr, TransactionError::NotCoordinator};
    if (!it->second.loaded)
        return {nullptr, TransactionError::CoordinatorLoadInProgress};
    return {it->second.shard.get(), TransactionError::None};
}

std::pair<TransactionShard*, TransactionError> TransactionCoordinator::shardServing(const std::string& id) const {
    const auto found = shardOf(id);
    if (m_seemsLoading && found.first && m_seemsLoading(id))
        return {nullptr, TransactionError::CoordinatorLoadInProgress};
    return found;
}

void TransactionCoordinator::initProducer(const std::string& id, std::int32_t timeoutMs, std::optional<Producer> expected, ProducerReply reply) {
    if (!id.empty() && (timeoutMs <= 0 || timeoutMs > m_config.maxTimeoutMs))
        return reply(TransactionError::InvalidTransactionTimeout, {}); // whoever coordinates it
    const auto [shard, error] = shardServing(id);
    if (shard)
        return shard->initProducer(id, timeoutMs, expected, std::move(reply));
    reply(error, {});
}

void TransactionCoordinator::addPartitions(const std::string& id, const Producer& producer, std::set<TopicPartition> partitions, std::int16_t version,
                                           ErrorReply reply) {
    const auto [shard, error] = shardServing(id);
    // From version 2 on a broker adds the partitions, and Kafka's brokers also wait for the last transaction.
    const Duration patience = m_likeKafka && version < kEpochBumpVersion ? Duration{} : kWaitTimeout;
    if (shard)
        return shard->addPartitions(id, producer, std::move(partitions), version, patience, std::move(reply));
    reply(error);
}

void TransactionCoordinator::timeOut(const std::string& id, ErrorReply reply) {
    const auto [shard, error] = shardOf(id);
    if (shard)
        return shard->timeOut(id, std::move(reply));
    reply(error);
}

std::vector<TransactionError> TransactionCoordinator::verify(const std::string& id, const Producer& producer,
                                                             const std::vector<TopicPartition>& partitions) const {
    const auto [shard, error] = shardServing(id);
    return shard ? shard->verify(id, producer, partitions) : std::vector(partitions.size(), error);
}

void TransactionCoordinator::end(const std::string& id, const EndRequest& request, ProducerReply reply) {
    const auto [shard, error] = shardServing(id);
    if (shard)
        return shard->end(id, request, std::move(reply));
    reply(error, {});
}

std::expected<Transaction, TransactionError> TransactionCoordinator::describe(const std::string& id) const {
    const auto [shard, error] = shardOf(id);
    if (!shard)
        return std::unexpected(error);
    if (const Transaction* transaction = shard->describe(id))
        return *transaction;
    return std::unexpected(TransactionError::TransactionalIdNotFound);
}

TransactionCoordinator::Listing TransactionCoordinator::list() const {
    Listing listing;
    for (const auto& [partition, slot] : m_slots) {
        if (!slot.loaded) {
            listing.error = TransactionError::CoordinatorLoadInProgress; // also between two attempts
            continue;
        }
        auto some = slot.shard->list();
        listing.transactions.insert(listing.transactions.end(), std::make_move_iterator(some.begin()), std::make_move_iterator(some.end()));
    }
    return listing;
}

} // namespace broker::transactions
