// The rule no-idempotence. Two batches are copies if they share a record, timestamp included, and if the client had
// reason to send it again. An application that sends the same message twice on purpose has none.
#include "embedded-broker/inspect/checkup_context.h"
#include "embedded-broker/inspect/wording.h"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_map>

namespace broker::inspect {

namespace {

constexpr std::size_t kRememberedRecordsMax = 200'000;
constexpr std::size_t kRememberedBatchesMax = 50'000;
constexpr std::size_t kSuspectedPairsMax = 5000;
constexpr std::size_t kCopiesComparedMax = 8;
/// How long a pair waits for a late request, for news of a fault, or for the partition to have a leader.
constexpr WallMs kPairLifetimeMs = 600'000;

class DuplicateRules final : public CheckupRules {
public:
    explicit DuplicateRules(CheckupContext& context)
        : m_context(context) {}

    void observe(const ObservedClient& client, const Observation& seen) override {
        m_latestMs = std::max(m_latestMs, seen.atMs);
        if (seen.kind == Observation::Kind::Answered) {
            if (const auto waiting = m_unanswered.extract({seen.connection, seen.correlationId, seen.partition})) {
                waiting.mapped()->answeredMs = seen.atMs;
                waiting.mapped()->acknowledged = seen.acknowledged;
            }
        } else if (seen.kind == Observation::Kind::Stored && seen.producerId != kNoProducerId) {
            ++m_idempotentBatches;
        } else if (seen.kind == Observation::Kind::Stored) {
            auto& writer = m_writers[client.key];
            if (writer.batches++ == 0)
                writer.first = {fmt::format("The first went to {}", nameOf(seen.partition)), seen.atMs, seen.partition};
            if (seen.acks != 0) // Without responses there are no retries.
                remember(client, writer, seen);
        }
    }

    void forgetOffsets(const std::optional<std::string>& topic) override {
        judgePairs();
        const auto affected = [&topic](const BatchPtr& batch) { return !topic || batch->partition.topic == *topic; };
        for (const auto& batch : m_batches)
            batch->isGone = batch->isGone || affected(batch);
        std::erase_if(m_pairs, [&](const auto& pair) { return affected(pair.first); });
        for (auto& [key, writer] : m_writers)
            outdateEvidence(writer.evidence, topic);
    }

    void report(std::vector<Finding>& findings) override {
        judgePairs();
        for (const auto& [key, writer] : m_writers) {
            const ClientInfo& client = m_context.clients().at(key).info;
            Finding finding{
                .rule = "no-idempotence",
                .level = Level::Warning,
                .title = fmt::format("{} writes without idempotence", nameOf(client)),
                .detail = "A retry after a lost response stores the batch twice.",
                .evidence = {{fmt::format("It wrote {} without a producer ID", counted(writer.batches, "batch"))},
                             writer.first}};
            if (writer.duplicates > 0) {
                finding.level = Level::Error;
                finding.title = fmt::format("{} from {} {} duplicated", counted(writer.duplicates, "batch"),
                                            nameOf(client), writer.duplicates == 1 ? "is" : "are");
                finding.detail = "It retried after a lost response or an error, without a producer ID.";
                finding.evidence = writer.evidence;
            }
            findings.push_back(about(client, Remedy::Idempotence, std::move(finding)));
        }
        if (m_idempotentBatches > 0)
            findings.push_back({.rule = "no-idempotence",
                                .title = "Every producer is idempotent",
                                .detail = fmt::format("The brokers stored {} with a producer ID.",
                                                      counted(m_idempotentBatches, "batch"))});
    }

private:
    struct Writer {
        std::int64_t batches = 0;
        Evidence first;
        bool repeatsItself = false; ///< It was seen to send identical records on purpose.
        std::int64_t duplicates = 0;
        std::vector<Evidence> evidence;
    };
    struct Batch {
        const ObservedClient* client = nullptr;
        TopicPartition partition;
        BatchCopy copy;
        LeaderEpoch epoch = kNoEpoch;
        WallMs receivedMs = 0;
        WallMs answeredMs = kStillOpen;
        bool acknowledged = false;
        bool isCounted = false;
        bool isGone = false;
        std::vector<std::uint64_t> records;
    };
    using BatchPtr = std::shared_ptr<Batch>;

    void remember(const ObservedClient& client, Writer& writer, const Observation& seen) {
        const auto batch = std::make_shared<Batch>();
        batch->client = &client;
        batch->partition = seen.partition;
        batch->copy = {seen.connection, seen.correlationId, seen.from};
        batch->epoch = seen.leaderEpoch;
        batch->receivedMs = seen.receivedMs;
        batch->records = seen.records;
        std::ranges::sort(batch->records);
        const auto repeats = std::ranges::unique(batch->records);
        writer.repeatsItself = writer.repeatsItself || !repeats.empty();
        batch->records.erase(repeats.begin(), repeats.end());

        std::vector<BatchPtr> similar;
        for (auto& record : batch->records) {
            record ^= std::hash<TopicPartition>()(seen.partition);
            auto& holders = m_holders[record];
            for (const auto& other : holders)
                if (!other->isGone && other->client->info.mayBe(client.info) &&
                    std::ranges::find(similar, other) == similar.end())
                    similar.push_back(other);
            if (holders.size() == kCopiesComparedMax)
                holders.erase(holders.begin());
            holders.push_back(batch);
        }
        for (const auto& other : similar) {
            if (other->copy.connection == seen.connection &&
                (other->acknowledged || other->answeredMs > seen.receivedMs))
                writer.repeatsItself = true; // Nothing had gone wrong on this connection.
            else if (m_context.hasRoom(m_pairs.size(), kSuspectedPairsMax, seen.atMs))
                m_pairs.emplace_back(other->receivedMs <= seen.receivedMs ? std::pair(other, batch)
                                                                          : std::pair(batch, other));
        }
        m_unanswered[{seen.connection, seen.correlationId, seen.partition}] = batch;
        m_records += batch->records.size();
        m_batches.push_back(batch);
        while (m_records > kRememberedRecordsMax || m_batches.size() > kRememberedBatchesMax)
            forgetOldest();
    }

    void forgetOldest() {
        const BatchPtr batch = std::move(m_batches.front());
        m_batches.pop_front();
        m_records -= batch->records.size();
        m_unanswered.erase({batch->copy.connection, batch->copy.correlationId, batch->partition});
        for (const std::uint64_t record : batch->records)
            if (auto& holders = m_holders[record]; std::erase(holders, batch), holders.empty())
                m_holders.erase(record);
    }

    [[nodiscard]] bool isRetry(const Batch& first, const Batch& second) const {
        if (first.copy.connection == second.copy.connection)
            return true; // remember() has checked that an error came in between.
        const WallMs closedMs = m_context.closedAt(first.copy.connection);
        const auto failed = [this](const Batch& batch) {
            return !batch.acknowledged &&
                   (batch.answeredMs != kStillOpen || m_context.closedAt(batch.copy.connection) != kStillOpen);
        };
        // A paused broker reads the original after its retry, so either of the two may be the one that failed.
        if (failed(first) || failed(second))
            return true;
        if (m_context.disturbanceIn(first.receivedMs, second.receivedMs) == nullptr)
            return false;
        if (!first.acknowledged)
            return true;
        // The response was sent, but may not have arrived before the connection or the broker ended.
        const bool ended = closedMs <= second.receivedMs ||
                           m_context.blindnessIn(first.answeredMs, first.answeredMs) == Blindness::Lost;
        return ended && !m_writers.at(second.client->key).repeatsItself;
    }

    /// Returns nothing until the log has answered. A new leader may have truncated one of the copies.
    std::optional<bool> areBothInLog(const Batch& first, const Batch& second) {
        if (first.copy.offset == second.copy.offset)
            return false;
        if (first.epoch == second.epoch && (first.copy.offset < second.copy.offset ? second : first).acknowledged)
            return true;
        const auto answer =
            m_context.askLog({LogQuestion::Kind::Epochs, first.partition, first.copy.offset, second.copy.offset});
        if (!answer)
            return std::nullopt;
        return answer->fromEpoch != kNoEpoch && answer->fromEpoch == first.epoch && answer->toEpoch == second.epoch;
    }

    void judgePairs() {
        std::erase_if(m_pairs, [this](const auto& pair) {
            const auto& [first, second] = pair;
            if (second->isCounted || second->receivedMs < m_latestMs - kPairLifetimeMs)
                return true;
            if (!isRetry(*first, *second))
                return first->acknowledged && second->acknowledged && second->receivedMs < m_latestMs - 10'000;
            const auto both = areBothInLog(*first, *second);
            if (both.value_or(false))
                count(*first, *second);
            return both.has_value();
        });
    }

    void count(const Batch& first, Batch& second) {
        second.isCounted = true;
        auto& writer = m_writers.at(second.client->key);
        ++writer.duplicates;
        const auto [low, high] = std::minmax(first.copy.offset, second.copy.offset);
        addEvidence(writer.evidence, {fmt::format("A batch was stored in {} at offsets {} and {}",
                                                  nameOf(first.partition), grouped(low), grouped(high)),
                                      second.receivedMs,
                                      first.partition,
                                      {low, high}});
        if (m_context.newDuplicates.size() < kSuspectedPairsMax)
            m_context.newDuplicates.push_back(
                {first.partition, first.copy, second.copy, remedyFor(Remedy::Idempotence, second.client->info)});
    }

    CheckupContext& m_context;
    WallMs m_latestMs = 0;
    std::int64_t m_idempotentBatches = 0;
    std::map<std::string, Writer> m_writers; ///< By client.
    std::deque<BatchPtr> m_batches;
    std::size_t m_records = 0;
    std::unordered_map<std::uint64_t, std::vector<BatchPtr>> m_holders; ///< By the hash of a record and its partition.
    std::map<std::tuple<std::uint64_t, std::int32_t, TopicPartition>, BatchPtr> m_unanswered;
    std::vector<std::pair<BatchPtr, BatchPtr>> m_pairs;
};

} // namespace

std::unique_ptr<CheckupRules> makeDuplicateRules(CheckupContext& context) {
    return std::make_unique<DuplicateRules>(context);
}

} // namespace broker::inspect
