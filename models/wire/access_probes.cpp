#include "models/wire/access_probes.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/describe_transactions_request.h"
#include "embedded-broker/protocol/messages/describe_transactions_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/client/access_types.h"
#include "models/wire/admin_client_private.h"

namespace models::wire {
namespace {

Result<void> checkProbeIsSupported(const client::ClientConfig& config, const QString& what) {
    if (WireClient::supportsConfig(config))
        return {};
    return std::unexpected(kafkaError(what, protocol::code(protocol::KafkaError::UnsupportedVersion)));
}

} // namespace

Result<TopicAccess> accessTo(const client::ClientConfig& config, const QString& topic) {
    const QString what = Attempt::tr("metadata");
    TRY(checkProbeIsSupported(config, what));
    protocol::MetadataRequest request;
    request.topics.emplace().emplace_back().name = topic.toStdString();
    request.allowAutoTopicCreation = false;
    request.includeTopicAuthorizedOperations = true;
    const auto response = TRY(RequestRouter(config).any<protocol::MetadataResponse>(request, what, {.first = 8}));
    if (response.topics.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("the broker's response is empty"));
    const auto& answer = response.topics.front();
    if (answer.errorCode == protocol::code(protocol::KafkaError::UnknownTopicOrPartition))
        return TopicAccess();
    if (answer.errorCode != 0)
        return std::unexpected(kafkaError(what, answer.errorCode));
    const auto allows = [rights = answer.topicAuthorizedOperations](client::AclOperation operation) {
        return rights <= 0 || (rights & (1 << static_cast<int>(operation))) != 0;
    };
    return TopicAccess{true, allows(client::AclOperation::Read), allows(client::AclOperation::Write)};
}

Result<void> checkTopicCreation(const client::ClientConfig& config, const client::NewTopic& topic) {
    const QString what = Attempt::tr("create topic %1").arg(topic.name);
    TRY(checkProbeIsSupported(config, what));
    protocol::CreateTopicsRequest request;
    request.validateOnly = true;
    request.timeoutMs = static_cast<std::int32_t>(std::chrono::milliseconds(RequestRouter::kWaitTimeout).count());
    auto& each = request.topics.emplace_back();
    each.name = topic.name.toStdString();
    each.numPartitions = topic.partitions;
    each.replicationFactor = static_cast<std::int16_t>(topic.replicationFactor);
    for (const auto& [name, value] : topic.configs.asKeyValueRange()) {
        auto& setting = each.configs.emplace_back();
        setting.name = name.toStdString();
        setting.value = value.toStdString();
    }
    RequestRouter router(config);
    const Address controller = TRY(router.controller());
    // Version 0 has no validateOnly, and would create the topic.
    return outcomeOf(what,
                     TRY(router.at<protocol::CreateTopicsResponse>(controller, request, what, {.first = 1})).topics);
}

Result<TransactionalIdUse> useOfTransactionalId(const client::ClientConfig& config, const QString& id) {
    const QString what = Attempt::tr("transactions");
    TRY(checkProbeIsSupported(config, what));
    RequestRouter router(config);
    const auto coordinator = TRY(router.coordinator(id, RequestRouter::Coordinated::Transaction));
    protocol::DescribeTransactionsRequest request;
    request.transactionalIds = {id.toStdString()};
    const auto response =
        TRY(router.at<protocol::DescribeTransactionsResponse>({coordinator.host, coordinator.port}, request, what));
    if (response.transactionStates.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("the broker's response is empty"));
    const auto& answer = response.transactionStates.front();
    if (answer.errorCode == protocol::code(protocol::KafkaError::TransactionalIdNotFound))
        return TransactionalIdUse();
    if (answer.errorCode != 0)
        return std::unexpected(kafkaError(what, answer.errorCode));
    const bool isOpen = answer.transactionState == "Ongoing" || answer.transactionState.starts_with("Prepare");
    return TransactionalIdUse{isOpen, answer.producerEpoch, answer.transactionStartTimeMs};
}

bool isFencing(const Error& error) {
    using enum protocol::KafkaError;
    constexpr int kFencedInLibrary = -144; // RD_KAFKA_RESP_ERR__FENCED
    const QList<int> codes{kFencedInLibrary, code(ProducerFenced), code(InvalidProducerEpoch), code(InvalidTxnState)};
    return codes.contains(error.kafkaCode);
}

} // namespace models::wire
