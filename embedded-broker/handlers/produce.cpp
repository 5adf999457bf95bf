// Produce (0): appends as leader; answers when durable as `acks` asks. The records of every batch are looked at before:
// of small ones here, of large ones in the pool, and what one producer sends to one partition keeps its order
// meanwhile.
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/client_observer.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/replication_handlers.h"
#include "embedded-broker/handlers/transaction_check.h"
#include "embedded-broker/protocol/big_endian.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/batch_check.h"

#include <fmt/format.h>
#include <limits>

namespace broker::handlers {
namespace {

using protocol::KafkaError;
using TopicAnswer = protocol::ProduceResponse::TopicProduceResponse;

constexpr std::int16_t kTopicIdsFrom = 13;
constexpr std::int16_t kZstdFrom = 7;
constexpr std::int16_t kAbortableFrom = 11;
constexpr std::int16_t kAddingFrom = 12;

struct Refusal {
    KafkaError error = KafkaError::None;
    std::string message;
};

/// The bytes that the batch at the head takes; nothing when they end before it does, which Kafka does not count as a
/// batch.
std::expected<std::optional<std::size_t>, Refusal> batchAt(Bytes bytes) {
    constexpr std::int32_t kLengthLeast = 14; // of the oldest format
    if (bytes.size() < protocol::batch_layout::kLogOverhead)
        return std::nullopt;
    const auto length = protocol::loadBig<std::int32_t>(bytes.data() + protocol::batch_layout::kLength);
    if (length < kLengthLeast)
        return std::unexpected(
            Refusal{KafkaError::CorruptMessage, fmt::format("A record batch has an invalid length of {}", length)});
    if (bytes.size() <= protocol::batch_layout::kMagic)
        return std::nullopt;
    if (const auto magic = protocol::loadBig<std::int8_t>(bytes.data() + protocol::batch_layout::kMagic);
        magic < 0 || magic > protocol::kBatchMagic)
        return std::unexpected(
            Refusal{KafkaError::CorruptMessage, fmt::format("A record batch has unknown format {}", magic)});
    const auto size = protocol::batch_layout::kLogOverhead + static_cast<std::size_t>(length);
    return size <= bytes.size() ? std::optional(size) : std::nullopt;
}

/// What Kafka checks before it looks at the log: one batch of the current format, in a codec that the version may use.
/// `size`: of that batch.
Refusal checkRecords(Bytes records, std::int16_t version, std::size_t& size) {
    const auto first = batchAt(records);
    if (!first)
        return first.error();
    if (!*first)
        return {KafkaError::InvalidRecord, fmt::format("Produce requests with version {} must have at least one record batch per partition", version)};
    size = **first;
    if (protocol::loadBig<std::int8_t>(records.data() + protocol::batch_layout::kMagic) != protocol::kBatchMagic)
        return {KafkaError::InvalidRecord,
                fmt::format(
                    "Produce requests with version {} are only allowed to contain record batches with magic version 2",
                    version)};
    if (version < kZstdFrom && size >= protocol::batch_layout::kHeaderBytes &&
        (protocol::loadBig<std::int16_t>(records.data() + protocol::batch_layout::kAttributes) &
         protocol::kCodecMask) == static_cast<int>(protocol::Codec::Zstd))
        return {KafkaError::UnsupportedCompressionType, fmt::format("Produce requests with version {} are not allowed to use ZStandard compression", version)};
    const auto second = batchAt(records.subspan(size));
    if (!second)
        return second.error();
    if (*second)
        return {
            KafkaError::InvalidRecord,
            fmt::format(
                "Produce requests with version {} are only allowed to contain exactly one record batch per partition",
                version)};
    return {};
}

/// The transactional bit of the first batch, before anything else of it is looked at.
bool hasTransactionalFlag(Bytes records) {
    constexpr std::size_t kMagic = 16;
    constexpr std::size_t kAttributesLow = 22;
    return records.size() > kAttributesLow && records[kMagic] == std::byte{2} && (records[kAttributesLow] & std::byte{0x10}) != std::byte{0};
}

/// Batches of a transaction need the right to its id, and need one (CVE-2018-17196).
bool mayTransact(const Access& access, const protocol::ProduceRequest& request) {
    for (const auto& topic : request.topicData)
        for (const auto& partition : topic.partitionData)
            if (hasTransactionalFlag(partition.records.slice().bytes()))
                return request.transactionalId && access.may(Operation::Write, security::ResourceType::TransactionalId, *request.transactionalId);
    return true;
}

struct ObservedAppend {
    TopicPartition tp;
    Slice batch;
    std::shared_ptr<replication::Partition> partition;
    Offset logEnd = 0; ///< Before the append.
};

struct Waiting {
    explicit Waiting(Request<protocol::ProduceRequest> from)
        : request(std::move(from)) {}

    Request<protocol::ProduceRequest> request;
    protocol::ProduceResponse response;
    std::vector<std::pair<std::size_t, std::size_t>> places; ///< of each appended entry: topic and partition in the answer
    std::vector<TopicPartition> partitions;
    replication::AppendRequest append;
    std::vector<storage::BatchCheck> checks; ///< of the batches that this broker leads; its entries point into it
    std::size_t unchecked = 0;               ///< of them, still in the pool
    std::vector<ObservedAppend> observed;    ///< Empty unless the lab is watching.
    Offset metadataOffset = kNoOffset;       ///< of the image in which its topics were looked up
    RequestOrder::Turn turn;                 ///< none: it was not necessary to wait
};

void noteLogEnds(const BrokerContext& broker, Waiting& waiting) {
    for (const auto& entry : waiting.append.entries)
        if (auto partition = broker.replicas->find(entry.tp); partition && partition->isLeader()) {
            const Offset logEnd = partition->log().logEndOffset();
            waiting.observed.push_back({entry.tp, entry.records, std::move(partition), logEnd});
        }
}

/// Reports the batches that made their logs grow. It does not wait for the outcomes, because a leader that dies while
/// it waits for its followers has stored the first copy of a duplicate.
void reportStored(const BrokerContext& broker, Waiting& waiting) {
    if (broker.observer == nullptr)
        return;
    std::map<TopicPartition, Offset> reportedUntil; // A request may name a partition twice.
    for (const auto& each : std::exchange(waiting.observed, {})) {
        Offset& base = reportedUntil.try_emplace(each.tp, each.logEnd).first->second;
        const auto batch = protocol::RecordBatchView::parse(each.batch.bytes());
        if (!batch || batch->lastOffsetDelta() < 0 ||
            base + batch->lastOffsetDelta() >= each.partition->log().logEndOffset())
            continue;
        broker.observer->stored(waiting.request, waiting.request->acks, each.tp, each.batch, base);
        base += batch->lastOffsetDelta() + 1;
    }
}

void answer(BrokerContext& broker, Waiting& waiting, std::vector<replication::AppendOutcome> outcomes) {
    reportStored(broker, waiting); // The append may finish before it returns.
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        auto& outcome = outcomes[i];
        const auto& tp = waiting.partitions[i];
        auto& partition = waiting.response.responses[waiting.places[i].first].partitionResponses[waiting.places[i].second];
        partition.errorCode = protocol::code(
            reportedError(waiting.request, partitionError(broker, outcome.error, tp), {tp.topic, {}, tp.partition}));
        partition.baseOffset = outcome.info.firstOffset;
        partition.logAppendTimeMs = outcome.info.appendTimeMs;
        partition.logStartOffset = outcome.info.firstOffset >= 0 ? outcome.info.logStartOffset : -1;
        if (!outcome.message.empty())
            partition.errorMessage = std::move(outcome.message);
        for (auto& [index, message] : outcome.batchIndexes) {
            auto& error = partition.recordErrors.emplace_back();
            error.batchIndex = index;
            error.batchIndexErrorMessage = std::move(message);
        }
    }
    if (waiting.request->acks == 0) {
        // A producer that asks for no answer learns of an error by its connection: it looks for the leader again (as in Kafka).
        for (const auto& topic : waiting.response.responses)
            for (const auto& partition : topic.partitionResponses)
                if (partition.errorCode != 0)
                    return waiting.request.refuse(fmt::format("a produce request without acknowledgement failed: {}",
                                                              protocol::name(static_cast<KafkaError>(partition.errorCode))));
        return waiting.request.nothing();
    }
    LeaderHints hints(broker, waiting.request.origin());
    for (std::size_t i = 0; i < waiting.places.size(); ++i) {
        auto& partition = waiting.response.responses[waiting.places[i].first].partitionResponses[waiting.places[i].second];
        if (partition.errorCode == protocol::code(KafkaError::NotLeaderOrFollower))
            hints.tell(partition, waiting.partitions[i]);
    }
    hints.addEndpoints(waiting.response);
    waiting.request.reply(waiting.response);
}

TransactionDialect dialectOf(std::int16_t version) {
    return version >= kAddingFrom ? TransactionDialect::Adding : version >= kAbortableFrom ? TransactionDialect::Abortable : TransactionDialect::Oldest;
}

/// Answers an entry with an error instead of appending it.
void leaveOut(Waiting& waiting, std::size_t index, KafkaError error, const std::string& message) {
    const auto at = static_cast<std::ptrdiff_t>(index);
    const auto place = waiting.places[index];
    auto& partition = waiting.response.responses[place.first].partitionResponses[place.second];
    partition.errorCode = protocol::code(error);
    if (!message.empty())
        partition.errorMessage = message;
    waiting.places.erase(waiting.places.begin() + at);
    waiting.partitions.erase(waiting.partitions.begin() + at);
    waiting.append.entries.erase(waiting.append.entries.begin() + at);
}

/// What the batches behind a refused one are told (replication/refused_batches.h). After an error that no client
/// retries, their sequence is really broken, and they get OUT_OF_ORDER_SEQUENCE_NUMBER as in Kafka.
replication::ReplicaError errorBehind(KafkaError injected) {
    using replication::ReplicaError;
    switch (injected) {
    case KafkaError::NotLeaderOrFollower:
    case KafkaError::LeaderNotAvailable:
    case KafkaError::FencedLeaderEpoch:
    case KafkaError::UnknownTopicOrPartition:
    case KafkaError::UnknownTopicId:
        return ReplicaError::NotLeaderOrFollower;
    case KafkaError::KafkaStorageError:
        return ReplicaError::StorageError;
    case KafkaError::NotEnoughReplicas:
    case KafkaError::RequestTimedOut:
    case KafkaError::NetworkException:
    case KafkaError::CorruptMessage:
    case KafkaError::ConcurrentTransactions:
    case KafkaError::CoordinatorLoadInProgress:
        return ReplicaError::NotEnoughReplicas;
    default:
        return ReplicaError::None;
    }
}

void leaveOutInjected(BrokerContext& broker, Waiting& waiting) {
    for (std::size_t i = waiting.append.entries.size(); i-- > 0;) {
        const auto& entry = waiting.append.entries[i];
        const auto error = errorInstead(waiting.request, {entry.tp.topic, {}, entry.tp.partition});
        if (error == KafkaError::None)
            continue;
        if (const auto partition = broker.replicas->find(entry.tp))
            partition->refusedBatches().answer(
                entry.records.bytes(), {.error = errorBehind(error), .message = {}, .batchIndexes = {}, .info = {}},
                broker.scheduler.now());
        leaveOut(waiting, i, error, {});
    }
}

/// Entries are appended by name, which may belong to a new topic after a wait.
void leaveOutDeletedTopics(const BrokerContext& broker, Waiting& waiting) {
    for (std::size_t i = waiting.places.size(); i-- > 0;)
        if (broker.image->topic(waiting.response.responses[waiting.places[i].first].topicId) == nullptr)
            leaveOut(waiting, i, KafkaError::UnknownTopicId, {});
}

void appendAll(BrokerContext& broker, const std::shared_ptr<Waiting>& waiting) {
    if (waiting->request.version() >= kTopicIdsFrom && waiting->metadataOffset != broker.image->offset())
        leaveOutDeletedTopics(broker, *waiting);
    if (hasInjectedError(waiting->request))
        leaveOutInjected(broker, *waiting);
    if (broker.observer != nullptr && !waiting->request.origin().interBroker)
        noteLogEnds(broker, *waiting);
    broker.replicas->append(std::move(waiting->append),
                            [&broker, waiting](std::vector<replication::AppendOutcome> outcomes) {
                                answer(broker, *waiting, std::move(outcomes));
                            });
    reportStored(broker, *waiting);
    waiting->checks.clear();
    waiting->turn.leave();
}

/// Leaves out what has a verdict against it; it is answered as that says.
void appendAllowed(BrokerContext& broker, const std::shared_ptr<Waiting>& waiting,
                   const std::vector<std::size_t>& indexes, const std::vector<TransactionVerdict>& verdicts) {
    for (std::size_t n = indexes.size(); n-- > 0;)
        if (verdicts[n].error != KafkaError::None)
            leaveOut(*waiting, indexes[n], verdicts[n].error, verdicts[n].message);
    appendAll(broker, waiting);
}

/// Batches of a transaction are appended when its coordinator knows of them; the others do not wait for that by themselves.
void appendVerified(BrokerContext& broker, const std::shared_ptr<Waiting>& waiting) {
    std::vector<std::size_t> indexes;
    std::vector<TransactionalBatch> batches;
    std::optional<std::pair<ProducerId, ProducerEpoch>> producer;
    bool several = false;
    auto& append = waiting->append;
    for (std::size_t i = 0; i < append.entries.size(); ++i) {
        const auto batch = protocol::RecordBatchView::parse(append.entries[i].records.bytes());
        if (!batch || !batch->isTransactional() || (append.entries[i].checked && append.entries[i].checked->failure))
            continue; // nothing of it is written: the coordinator need not know
        const std::pair each(batch->producerId(), batch->producerEpoch());
        several = several || (producer && producer->first != each.first);
        producer = each;
        indexes.push_back(i);
        batches.push_back({append.entries[i].tp, batch->baseSequence()});
    }
    if (indexes.empty())
        return appendAll(broker, waiting);
    const auto dialect = dialectOf(waiting->request.version());
    append.options.transactionVersion = dialect == TransactionDialect::Adding ? 2 : 0;
    if (several) {
        const TransactionVerdict verdict{KafkaError::InvalidProducerIdMapping, "Transactional records contained more than one producer ID"};
        return appendAllowed(broker, waiting, indexes, std::vector(indexes.size(), verdict));
    }
    checkTransaction(broker, waiting->request->transactionalId.value_or(""), producer->first, producer->second, batches,
                     dialect,
                     [&broker, waiting, indexes = std::move(indexes)](const std::vector<TransactionVerdict>& verdicts) {
                         appendAllowed(broker, waiting, indexes, verdicts);
                     });
}

/// One slice after another in the pool, where the batches of other connections take their turns between them.
void goOnChecking(BrokerContext& broker, std::shared_ptr<Waiting> waiting, std::size_t index) {
    constexpr std::size_t kSliceBytes = 4U << 20;           // some milliseconds
    constexpr std::uint64_t kKeys = std::uint64_t{1} << 62; // apart from those of logs, where the pool is the same
    storage::BatchCheck* check = &waiting->checks[index];
    const auto key = kKeys | waiting->request.origin().connection;
    // Only `done` owns the request: it must not end in the pool.
    broker.checkPool->submit(
        key, [check] { static_cast<void>(check->run(kSliceBytes)); },
        [&broker, waiting = std::move(waiting), index]() mutable {
            if (!waiting->checks[index].done())
                return goOnChecking(broker, std::move(waiting), index);
            if (--waiting->unchecked > 0)
                return;
            waiting->turn.whenFirst([&broker, waiting] { appendVerified(broker, waiting); });
        });
}

/// Small batches are looked at here and now, as long as one request does not bring too many of them.
void checkHere(const BrokerContext& broker, Waiting& waiting) {
    constexpr std::size_t kPlainBytesMax = 64U << 10;
    constexpr std::size_t kPackedBytesMax = 4U << 10;
    std::size_t left = 256U << 10;
    for (auto& check : waiting.checks) {
        if (broker.checkPool == nullptr) {
            while (!check.run(std::numeric_limits<std::size_t>::max())) {
            }
            continue;
        }
        const bool small = check.batch().size() <= (check.costly() ? kPackedBytesMax : kPlainBytesMax);
        if (!small || check.batch().size() > left || !check.run(std::min(left, kPlainBytesMax)))
            ++waiting.unchecked;
        left -= std::min(left, check.costly() ? kPlainBytesMax : check.batch().size());
    }
}

/// Appends at once, or when the records are checked and whoever came before has been served.
void appendInOrder(BrokerContext& broker, const std::shared_ptr<Waiting>& waiting) {
    auto& entries = waiting->append.entries;
    for (std::size_t i = 0, next = 0; i < entries.size(); ++i)
        if (next < waiting->checks.size() && waiting->checks[next].batch().data() == entries[i].records.data())
            entries[i].checked = &waiting->checks[next++].verdict();
    checkHere(broker, *waiting);
    const bool transactional =
        waiting->request->transactionalId.has_value(); // batches of a transaction without an id were refused
    if (waiting->unchecked == 0 && !transactional && broker.order.empty())
        return appendAll(broker, waiting);
    std::vector<RequestOrder::Place> places;
    for (const auto& entry : entries) {
        const auto batch = protocol::RecordBatchView::parse(entry.records.bytes());
        const auto producer = batch && batch->producerId() > kNoProducerId ? batch->producerId() : kNoProducerId;
        places.push_back({entry.tp, producer, producer == kNoProducerId ? waiting->request.origin().connection : 0});
    }
    waiting->turn = broker.order.enter(std::move(places));
    if (waiting->unchecked == 0)
        return waiting->turn.whenFirst([&broker, waiting] { appendVerified(broker, waiting); });
    for (std::size_t i = 0; i < waiting->checks.size(); ++i)
        if (!waiting->checks[i].done())
            goOnChecking(broker, waiting, i);
}

void handle(BrokerContext& broker, Request<protocol::ProduceRequest> request) {
    const std::int16_t version = request.version();
    broker.quotas.chargeBytes(request, metadata::kProducerByteRate, request.frame().size());
    auto waiting = std::make_shared<Waiting>(request);
    waiting->metadataOffset = broker.image->offset();
    auto& append = waiting->append;
    const WallMs now = broker.scheduler.wallNow();
    std::size_t partitions = 0;
    for (const auto& topic : request->topicData)
        partitions += topic.partitionData.size();
    waiting->checks.reserve(partitions);
    append.acks = request->acks;
    append.timeout = milliseconds(std::max(request->timeoutMs, 0));
    const Access access(broker, request.origin());
    const bool transactions = mayTransact(access, *request);
    for (const auto& topic : request->topicData) {
        const auto* image = version >= kTopicIdsFrom ? broker.image->topic(topic.topicId) : broker.image->topic(topic.name);
        auto& topicAnswer = waiting->response.responses.emplace_back();
        topicAnswer.name = image ? image->name : topic.name;
        topicAnswer.topicId = topic.topicId;
        const bool known = image != nullptr || version < kTopicIdsFrom; // an id that nobody has is no name to ask rights for
        const bool allowed = !known || access.topic(Operation::Write, topicAnswer.name);
        for (const auto& partition : topic.partitionData) {
            auto& partitionAnswer = topicAnswer.partitionResponses.emplace_back();
            partitionAnswer.index = partition.index;
            partitionAnswer.baseOffset = -1;
            Refusal refusal;
            std::size_t batchBytes = 0;
            if (!transactions) {
                refusal.error = KafkaError::TransactionalIdAuthorizationFailed;
            } else if (!allowed) {
                refusal.error = KafkaError::TopicAuthorizationFailed;
            } else if (request->acks != 0 && request->acks != 1 && request->acks != -1) {
                refusal.error = KafkaError::InvalidRequiredAcks;
            } else if (!image) {
                refusal.error = version >= kTopicIdsFrom ? KafkaError::UnknownTopicId : KafkaError::UnknownTopicOrPartition;
            } else if (isInternalTopic(image->name) && request.clientId() != "__admin_client") {
                refusal = {KafkaError::InvalidTopicException, fmt::format("Cannot append to internal topic {}", image->name)};
            } else if (partition.index < 0 || static_cast<std::size_t>(partition.index) >= image->partitions.size()) {
                refusal.error = KafkaError::UnknownTopicOrPartition;
            } else {
                refusal = checkRecords(partition.records.slice().bytes(), version, batchBytes);
            }
            if (refusal.error != KafkaError::None) {
                partitionAnswer.errorCode = protocol::code(refusal.error);
                if (!refusal.message.empty())
                    partitionAnswer.errorMessage = std::move(refusal.message);
                continue;
            }
            waiting->places.emplace_back(waiting->response.responses.size() - 1, topicAnswer.partitionResponses.size() - 1);
            waiting->partitions.push_back({image->name, partition.index});
            auto batch = partition.records.slice().sub(0, batchBytes); // what may follow it is less than a batch
            if (const auto replica = broker.replicas->find(waiting->partitions.back()); replica && replica->isLeader())
                waiting->checks.emplace_back(batch, storage::RecordRules::of(replica->log().config(), now));
            append.entries.push_back({waiting->partitions.back(), std::move(batch)});
        }
    }
    appendInOrder(broker, waiting);
}

} // namespace

void addProduce(HandlerTable& table) { table.add<protocol::ProduceRequest>(handle); }

} // namespace broker::handlers
