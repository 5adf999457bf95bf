#include "models/wire/batch_writer.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "models/client/access_types.h"
#include "models/client/admin_types.h"
#include "models/wire/conversions.h"
#include "models/wire/request_router.h"

namespace models::wire {

namespace {

/// Later versions name topics by their IDs.
constexpr std::int16_t kProduceVersionMax = 11;

bool hasCode(const Error& error, std::initializer_list<protocol::KafkaError> codes) {
    return std::ranges::count(codes, static_cast<protocol::KafkaError>(error.kafkaCode)) > 0;
}

} // namespace

BatchWriter::BatchWriter(const client::ClientConfig& config)
    : m_router(std::make_unique<RequestRouter>(config)) {}

BatchWriter::~BatchWriter() = default;

Result<client::ClusterMetadata> BatchWriter::metadata(const QString& topic) {
    protocol::MetadataRequest request;
    request.topics.emplace().emplace_back().name = topic.toStdString();
    request.allowAutoTopicCreation = false;
    return metadataOf(TRY(m_router->any<protocol::MetadataResponse>(request, Attempt::tr("metadata"), {.first = 4})));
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
    const QString what = Attempt::tr("send to %1").arg(client::partitionName(partition));
    protocol::ProduceRequest request;
    request.acks = -1;
    request.timeoutMs = static_cast<std::int32_t>(std::chrono::milliseconds(RequestRouter::kTimeout).count());
    auto& topic = request.topicData.emplace_back();
    topic.name = partition.topic.toStdString();
    topic.partitionData.push_back({partition.partition, std::move(batch), {}});
    const auto response = TRY(m_router->at<protocol::ProduceResponse>({leader.host, leader.port}, request, what,
                                                                      {.first = 3, .last = kProduceVersionMax},
                                                                      RequestRouter::Kind::Change));
    if (response.responses.empty() || response.responses[0].partitionResponses.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("the broker's response is empty"));
    const auto& result = response.responses[0].partitionResponses[0];
    if (result.errorCode != 0)
        return std::unexpected(kafkaError(what, result.errorCode, result.errorMessage));
    if (result.logAppendTimeMs >= 0)
        return fail(ErrorCode::Refused, what, Reason::tr("the broker has replaced the timestamps of a batch"));
    return qint64{result.baseOffset};
}

bool BatchWriter::mayPass(const Error& error) {
    using enum protocol::KafkaError;
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut || error.code == ErrorCode::Busy ||
           passes(static_cast<std::int16_t>(error.kafkaCode)) || rejectsSequence(error) ||
           hasCode(error, {UnknownTopicOrPartition, LeaderNotAvailable, NotLeaderOrFollower, RequestTimedOut,
                           NotEnoughReplicas, NotEnoughReplicasAfterAppend, KafkaStorageError, DuplicateSequenceNumber,
                           CoordinatorLoadInProgress, OffsetNotAvailable});
}

bool BatchWriter::rejectsSequence(const Error& error) {
    return hasCode(error, {protocol::KafkaError::OutOfOrderSequenceNumber, protocol::KafkaError::UnknownProducerId});
}

} // namespace models::wire
