#include "models/wire/batch_writer.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_response.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_response.h"
#include "embedded-broker/protocol/messages/end_txn_request.h"
#include "embedded-broker/protocol/messages/end_txn_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_request.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_response.h"
#include "models/client/access_types.h"
#include "models/client/admin_types.h"
#include "models/wire/admin_client_private.h"
#include "models/wire/conversions.h"
#include "models/wire/request_router.h"

namespace models::wire {

namespace {

/// Later versions name topics by their IDs.
constexpr Versions kProduceVersions{.first = 3, .last = 11};
/// Later versions belong to the second protocol of transactions (KIP-890), in which the epoch changes at each end.
constexpr Versions kTransactionVersions{.last = 3};
constexpr std::int32_t kTransactionTimeoutMs = 60'000;

bool hasCode(const Error& error, std::initializer_list<protocol::KafkaError> codes) {
    return std::ranges::count(codes, static_cast<protocol::KafkaError>(error.kafkaCode)) > 0;
}

template <class Request>
Request requestOf(const BatchWriter::TransactionalProducer& producer) {
    Request request;
    request.transactionalId = producer.transactionalId.toStdString();
    request.producerId = producer.id;
    request.producerEpoch = producer.epoch;
    return request;
}

template <class Response>
std::int16_t coordinatorCodeOf(const Response& response) {
    return response.errorCode;
}

std::int16_t coordinatorCodeOf(const protocol::TxnOffsetCommitResponse& response) {
    return firstPartitionCode(response.topics);
}

/// If one partition is refused, the others only say that they were not attempted.
std::int16_t coordinatorCodeOf(const protocol::AddPartitionsToTxnResponse& response) {
    std::int16_t code = response.errorCode;
    for (const auto& topic : response.resultsByTopicV3AndBelow)
        for (const auto& partition : topic.resultsByPartition)
            if (partition.partitionErrorCode != 0 &&
                (code == 0 || code == protocol::code(protocol::KafkaError::OperationNotAttempted)))
                code = partition.partitionErrorCode;
    return code;
}

QList<Address> addressesOfBrokers(const client::ClusterMetadata& metadata) {
    QList<Address> addresses;
    for (const auto& node : metadata.brokers)
        addresses.append({node.host, node.port});
    return addresses;
}

QString attemptToWrite(const client::TopicPartition& partition) {
    return Attempt::tr("send to %1").arg(client::partitionName(partition));
}

BatchWriter::Answers answersIn(const Result<protocol::ProduceResponse>& response,
                               const QList<client::TopicPartition>& asked) {
    BatchWriter::Answers answers;
    const auto topics = response.value_or(protocol::ProduceResponse()).responses;
    for (const auto& topic : topics) {
        for (const auto& result : topic.partitionResponses) {
            const client::TopicPartition partition{QString::fromStdString(topic.name), result.index};
            if (result.errorCode == 0)
                answers.emplace(partition, BatchWriter::Stored{result.baseOffset, result.logAppendTimeMs >= 0});
            else
                answers.emplace(partition, std::unexpected(kafkaError(attemptToWrite(partition), result.errorCode,
                                                                      result.errorMessage)));
        }
    }
    for (const auto& partition : asked) {
        if (answers.contains(partition))
            continue;
        if (response)
            answers.emplace(partition, fail(ErrorCode::Corrupt, attemptToWrite(partition),
                                            Reason::tr("the broker's response is empty")));
        else
            answers.emplace(partition, std::unexpected(response.error()));
    }
    return answers;
}

} // namespace

/// Remembers the coordinators, and follows them when they move.
class BatchWriter::Coordinators {
public:
    using Kind = RequestRouter::Coordinated;
    struct Key {
        Kind kind;
        QString id;
        bool operator<(const Key& other) const { return std::tie(kind, id) < std::tie(other.kind, other.id); }
    };

    explicit Coordinators(RequestRouter& router)
        : m_router(router) {}

    Result<Address> find(const Key& key) {
        std::unique_lock lock(m_mutex);
        if (const auto known = m_known.find(key); known != m_known.end())
            return known->second;
        lock.unlock();
        const auto node = TRY(m_router.coordinator(key.id, key.kind));
        lock.lock();
        return m_known[key] = {node.host, node.port};
    }

    /// Every request of a transaction can be repeated without harm.
    template <class Response, class Request>
    Result<Response> ask(const Key& key, const Request& request, const QString& what, Deadline until,
                         RequestRouter::Kind kind = RequestRouter::Kind::Change) {
        const auto attempt = [&]() -> Result<Response> {
            const Address address = TRY(find(key));
            auto response = TRY(m_router.at<Response>(address, request, what, kTransactionVersions, kind));
            if (const std::int16_t code = coordinatorCodeOf(response); code != 0)
                return std::unexpected(kafkaError(what, code));
            return response;
        };
        for (int attempts = 0;; ++attempts) {
            auto response = attempt();
            if (response || !mayPass(response.error()) || !prepareRetry(key, response.error(), until, attempts))
                return response;
        }
    }

private:
    bool prepareRetry(const Key& key, const Error& error, Deadline until, int attempts) {
        constexpr int kQuickAttempts = 5;
        if (!hasCode(error, {protocol::KafkaError::ConcurrentTransactions})) {
            const std::scoped_lock lock(m_mutex);
            m_known.erase(key);
        } else if (attempts < kQuickAttempts) { // The markers of the previous transaction take a few milliseconds.
            std::this_thread::sleep_for(std::chrono::milliseconds(2 << attempts));
            return true;
        }
        return m_router.restBefore(until, attempts);
    }

    RequestRouter& m_router;
    std::mutex m_mutex; ///< Guards the addresses.
    std::map<Key, Address> m_known;
};

BatchWriter::BatchWriter(const client::ClientConfig& config)
    : m_router(std::make_unique<RequestRouter>(config))
    , m_coordinators(std::make_unique<Coordinators>(*m_router)) {}

BatchWriter::~BatchWriter() = default;

Result<client::ClusterMetadata> BatchWriter::metadata(const QString& topic) {
    protocol::MetadataRequest request;
    request.topics.emplace().emplace_back().name = topic.toStdString();
    request.allowAutoTopicCreation = false;
    auto metadata =
        metadataOf(TRY(m_router->any<protocol::MetadataResponse>(request, Attempt::tr("metadata"), {.first = 4})));
    m_router->noteBrokers(addressesOfBrokers(metadata));
    return metadata;
}

std::shared_ptr<const client::ClusterMetadata> BatchWriter::knownMetadata() {
    auto metadata = m_router->lastMetadata();
    if (metadata)
        m_router->noteBrokers(addressesOfBrokers(*metadata));
    return metadata;
}

Result<QHash<QString, BatchWriter::Rights>> BatchWriter::rights(const QStringList& topics) {
    protocol::MetadataRequest request;
    request.topics.emplace();
    for (const auto& topic : topics)
        request.topics->emplace_back().name = topic.toStdString();
    request.allowAutoTopicCreation = false;
    request.includeTopicAuthorizedOperations = true;
    const auto response = m_router->any<protocol::MetadataResponse>(request, Attempt::tr("metadata"), {.first = 8});
    QHash<QString, Rights> all;
    if (!response && response.error().code == ErrorCode::Unsupported)
        return all;
    if (!response)
        return std::unexpected(response.error());
    for (const auto& topic : response->topics) {
        const auto allows = [&topic](client::AclOperation operation) {
            return (topic.topicAuthorizedOperations & (1 << static_cast<int>(operation))) != 0;
        };
        if (topic.name && topic.topicAuthorizedOperations > 0)
            all.insert(QString::fromStdString(*topic.name),
                       {allows(client::AclOperation::Read), allows(client::AclOperation::Write)});
    }
    return all;
}

Result<std::pair<qint64, int>> BatchWriter::newProducer(const client::ApprovedPlan& plan) {
    TRY(plan.checkUnlocked());
    const QString what = Attempt::tr("get a producer ID");
    protocol::InitProducerIdRequest request;
    request.transactionalId.reset();
    const auto response = TRY(m_router->any<protocol::InitProducerIdResponse>(request, what, {.last = 4}));
    if (response.errorCode != 0)
        return std::unexpected(kafkaError(what, response.errorCode));
    return std::pair<qint64, int>(response.producerId, response.producerEpoch);
}

Result<qint64> BatchWriter::write(const client::ApprovedPlan& plan, const client::Node& leader,
                                  const client::TopicPartition& partition, broker::Slice batch) {
    TRY(plan.checkUnlocked());
    Batches batches;
    batches[partition].append(std::move(batch));
    const Answers answers = startWriting({}, leader, std::move(batches)).get();
    const Stored stored = TRY(answers.at(partition));
    if (stored.hasNewTimestamps)
        return fail(ErrorCode::Refused, attemptToWrite(partition),
                    Reason::tr("the broker has replaced the timestamps of a batch"));
    return stored.offset;
}

std::future<BatchWriter::Answers> BatchWriter::startWriting(const TransactionalProducer& producer,
                                                            const client::Node& leader, Batches batches) {
    protocol::ProduceRequest request;
    if (!producer.transactionalId.isEmpty())
        request.transactionalId = producer.transactionalId.toStdString();
    request.acks = -1;
    request.timeoutMs = static_cast<std::int32_t>(std::chrono::milliseconds(RequestRouter::kTimeout).count());
    QList<client::TopicPartition> asked;
    for (auto& [partition, batch] : batches) {
        asked.append(partition);
        topicOf(request.topicData, partition.topic)
            .partitionData.push_back({partition.partition, protocol::Records(std::move(batch)), {}});
    }
    std::promise<Answers> promise;
    auto answers = promise.get_future();
    m_router->runtime()->ask<protocol::ProduceResponse>(
        {leader.host, leader.port}, std::move(request), attemptToWrite(asked.value(0)), RequestRouter::kChangeTimeout,
        kProduceVersions,
        [asked, promise = std::move(promise)](const Result<protocol::ProduceResponse>& response) mutable {
            promise.set_value(answersIn(response, asked));
        },
        true);
    return answers;
}

Result<BatchWriter::TransactionalProducer> BatchWriter::initTransactions(const client::ApprovedPlan& plan,
                                                                         const QString& transactionalId,
                                                                         const QString& group, Deadline until) {
    TRY(plan.checkUnlocked());
    [[maybe_unused]] const auto ofGroup = std::async(std::launch::async, [&] {
        return !group.isEmpty() && m_coordinators->find({Coordinators::Kind::Group, group});
    });
    protocol::InitProducerIdRequest request;
    request.transactionalId = transactionalId.toStdString();
    request.transactionTimeoutMs = kTransactionTimeoutMs;
    const auto response = TRY(m_coordinators->ask<protocol::InitProducerIdResponse>(
        {Coordinators::Kind::Transaction, transactionalId}, request, Attempt::tr("start transactions"), until,
        RequestRouter::Kind::Question));
    return TransactionalProducer{transactionalId, response.producerId, response.producerEpoch};
}

Result<void> BatchWriter::addPartitions(const TransactionalProducer& producer,
                                        const QList<client::TopicPartition>& partitions, Deadline until) {
    protocol::AddPartitionsToTxnRequest request;
    request.v3AndBelowTransactionalId = producer.transactionalId.toStdString();
    request.v3AndBelowProducerId = producer.id;
    request.v3AndBelowProducerEpoch = producer.epoch;
    for (const auto& partition : partitions)
        topicOf(request.v3AndBelowTopics, partition.topic).partitions.push_back(partition.partition);
    TRY(m_coordinators->ask<protocol::AddPartitionsToTxnResponse>(
        {Coordinators::Kind::Transaction, producer.transactionalId}, request,
        Attempt::tr("send to %1").arg(partitions.value(0).topic), until));
    return {};
}

Result<void> BatchWriter::addGroup(const TransactionalProducer& producer, const QString& group, Deadline until) {
    auto request = requestOf<protocol::AddOffsetsToTxnRequest>(producer);
    request.groupId = group.toStdString();
    TRY(m_coordinators->ask<protocol::AddOffsetsToTxnResponse>(
        {Coordinators::Kind::Transaction, producer.transactionalId}, request,
        Attempt::tr("commit offsets of %1").arg(group), until));
    return {};
}

Result<void> BatchWriter::commitOffsets(const TransactionalProducer& producer, const QString& group,
                                        const QList<client::CommittedOffset>& offsets, Deadline until) {
    auto request = requestOf<protocol::TxnOffsetCommitRequest>(producer);
    request.groupId = group.toStdString();
    for (const auto& offset : offsets) {
        auto& each = topicOf(request.topics, offset.partition.topic).partitions.emplace_back();
        each.partitionIndex = offset.partition.partition;
        each.committedOffset = offset.offset;
        each.committedMetadata = offset.metadata.toStdString();
    }
    TRY(m_coordinators->ask<protocol::TxnOffsetCommitResponse>({Coordinators::Kind::Group, group}, request,
                                                               Attempt::tr("commit offsets of %1").arg(group), until));
    return {};
}

Result<void> BatchWriter::endTransaction(const TransactionalProducer& producer, bool commits, Deadline until) {
    auto request = requestOf<protocol::EndTxnRequest>(producer);
    request.committed = commits;
    TRY(m_coordinators->ask<protocol::EndTxnResponse>(
        {Coordinators::Kind::Transaction, producer.transactionalId}, request,
        commits ? Attempt::tr("commit a transaction") : Attempt::tr("abort a transaction"), until));
    return {};
}

bool BatchWriter::restBefore(Deadline until, int attempt) {
    return m_router->restBefore(until, attempt);
}

bool BatchWriter::mayPass(const Error& error) {
    using enum protocol::KafkaError;
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut || error.code == ErrorCode::Busy ||
           passes(static_cast<std::int16_t>(error.kafkaCode)) || rejectsSequence(error) ||
           hasCode(error, {UnknownTopicOrPartition, LeaderNotAvailable, NotLeaderOrFollower, RequestTimedOut,
                           NotEnoughReplicas, NotEnoughReplicasAfterAppend, KafkaStorageError, DuplicateSequenceNumber,
                           CoordinatorLoadInProgress, OffsetNotAvailable, ConcurrentTransactions, NetworkException});
}

bool BatchWriter::rejectsSequence(const Error& error) {
    return hasCode(error, {protocol::KafkaError::OutOfOrderSequenceNumber, protocol::KafkaError::UnknownProducerId});
}

} // namespace models::wire
