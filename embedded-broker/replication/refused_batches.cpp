#include "embedded-broker/replication/refused_batches.h"

#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/rewound_log.h"

namespace broker::replication {
namespace {

constexpr int kInFlightMax = 5; ///< batches of a producer for a partition: more no broker could tell from repeated ones
constexpr std::size_t kProducersMax = 1000; ///< who never comes again is forgotten with all the others
/// What was under way then has come. A later batch is none of those: others may have led the partition since.
constexpr Duration kInFlightWindow = seconds(60);

/// What passes by itself, and was found before anything was appended.
bool isTransient(ReplicaError error) {
    return error == ReplicaError::NotLeaderOrFollower || error == ReplicaError::NotEnoughReplicas ||
           error == ReplicaError::StorageError;
}

std::optional<protocol::RecordBatchView> numbered(Bytes bytes) {
    const auto batch = protocol::RecordBatchView::parse(bytes);
    return batch && batch->producerId() > kNoProducerId && batch->baseSequence() >= 0 ? std::optional(*batch)
                                                                                      : std::nullopt;
}

/// Sequences go on at 0 behind the largest number.
bool isBehind(std::int32_t earlier, std::int32_t later) {
    constexpr std::uint32_t kNumbers = 1U << 31;
    const auto distance = (static_cast<std::uint32_t>(later) - static_cast<std::uint32_t>(earlier)) % kNumbers;
    return distance != 0 && distance < kNumbers / 2;
}

} // namespace

RefusedBatches::Refused* RefusedBatches::before(Bytes bytes, Instant now) {
    const auto batch = numbered(bytes);
    const auto found = batch ? m_refused.find(batch->producerId()) : m_refused.end();
    if (found == m_refused.end())
        return nullptr;
    auto& refused = found->second;
    if (refused.left > 0 && now - refused.when < kInFlightWindow && batch->producerEpoch() == refused.epoch &&
        isBehind(refused.sequence, batch->baseSequence()))
        return &refused;
    m_refused.erase(found); // it comes again, or the producer has given it up
    return nullptr;
}

AppendOutcome RefusedBatches::answer(Bytes bytes, AppendOutcome refusal, Instant now) {
    const bool follows = refusal.error == ReplicaError::OutOfOrderSequence;
    if (!isTransient(refusal.error) && !(follows && !m_refused.empty()))
        return refusal;
    if (auto* earlier = before(bytes, now)) {
        --earlier->left;
        if (follows)
            refusal = {.error = earlier->error, .message = earlier->message, .batchIndexes = {}, .info = {}};
        return refusal;
    }
    const auto batch = numbered(bytes);
    if (!batch || follows)
        return refusal;
    if (m_refused.size() >= kProducersMax)
        m_refused.clear();
    m_refused[batch->producerId()] = {batch->producerEpoch(), batch->baseSequence(), kInFlightMax - 1,
                                      refusal.error,          refusal.message,       now};
    return refusal;
}

std::optional<AppendOutcome> RefusedBatches::beforeFirst(Bytes bytes, const storage::Log& log, Instant now) {
    auto* earlier = before(bytes, now);
    if (earlier == nullptr)
        return std::nullopt;
    if (storage::knowsNextSequence(log, numbered(bytes)->producerId()))
        return std::nullopt;
    // Another leader may have taken the earlier batch since. Then this refusal is what the next ones must not overtake.
    if (--earlier->left == 0) {
        earlier->sequence = numbered(bytes)->baseSequence();
        earlier->left = kInFlightMax - 1;
    }
    return AppendOutcome{.error = earlier->error, .message = earlier->message, .batchIndexes = {}, .info = {}};
}

void RefusedBatches::taken(Bytes bytes) {
    if (const auto batch = numbered(bytes))
        m_refused.erase(batch->producerId());
}

} // namespace broker::replication
