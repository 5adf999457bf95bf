// AddPartitionsToTxn (24). Versions 0-3 name one transaction. Later ones name several, to be added to or only verified
// (KIP-890). Those are meant for brokers, but some clients take the highest version on offer.
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/topic_answers.h"
#include "embedded-broker/handlers/transaction_error_codes.h"
#include "embedded-broker/handlers/transaction_handlers.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_response.h"
#include "embedded-broker/transactions/transaction_coordinator.h"

#include <algorithm>

namespace broker::handlers {
namespace {

using protocol::KafkaError;
using Response = protocol::AddPartitionsToTxnResponse;
using Topics = std::vector<protocol::AddPartitionsToTxnRequest::AddPartitionsToTxnTopic>;
using TopicResults = std::vector<Response::AddPartitionsToTxnTopicResult>;

constexpr std::int16_t kBatchesFrom = 4;
constexpr std::int16_t kKnowsFencedFrom = 2;
/// How long the metadata of this broker may be behind those of a leader that asks.
constexpr Duration kImageTimeout = milliseconds(100);

std::vector<TopicPartition> flatten(const Topics& topics) {
    std::vector<TopicPartition> all;
    for (const auto& topic : topics)
        for (const auto index : topic.partitions)
            all.push_back({topic.name, index});
    return all;
}

/// `codes`: one a partition, in their order.
TopicResults results(const Topics& topics, const std::vector<KafkaError>& codes) {
    TopicResults all;
    std::size_t next = 0;
    for (const auto& topic : topics) {
        auto& each = all.emplace_back();
        each.name = topic.name;
        for (const auto index : topic.partitions) {
            auto& partition = each.resultsByPartition.emplace_back();
            partition.partitionIndex = index;
            partition.partitionErrorCode = protocol::code(codes.at(next++));
        }
    }
    return all;
}

/// Returns a code for each partition if any is refused, because a client adds all of them or none. `mayWrite` takes a
/// topic's name.
template <class MayWrite>
std::optional<std::vector<KafkaError>> refusalsForClient(const BrokerContext& broker, const RequestContext& request,
                                                         const std::vector<TopicPartition>& partitions,
                                                         MayWrite mayWrite) {
    if (const auto error = errorInstead(request); error != KafkaError::None && !concernsSinglePartitions(error))
        return std::vector(partitions.size(), error);
    std::vector<KafkaError> codes(partitions.size(), KafkaError::OperationNotAttempted);
    bool refused = false;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        const auto& tp = partitions[i];
        if (!mayWrite(tp.topic))
            codes[i] = KafkaError::TopicAuthorizationFailed;
        else if (broker.image->partition(tp.topic, tp.partition) == nullptr)
            codes[i] = KafkaError::UnknownTopicOrPartition;
        else if (const auto error = errorInstead(request, {tp.topic, {}, tp.partition}); error != KafkaError::None)
            codes[i] = error;
        else
            continue;
        refused = true;
    }
    return refused ? std::optional(std::move(codes)) : std::nullopt;
}

void handleSingle(BrokerContext& broker, const Request<protocol::AddPartitionsToTxnRequest>& request) {
    const Access access(broker, request.origin());
    const auto partitions = flatten(request->v3AndBelowTopics);
    const auto answer = [request](const std::vector<KafkaError>& each) {
        Response response;
        response.resultsByTopicV3AndBelow = results(request->v3AndBelowTopics, each);
        request.reply(response);
    };
    if (!access.may(Operation::Write, security::ResourceType::TransactionalId, request->v3AndBelowTransactionalId))
        return answer(std::vector(partitions.size(), KafkaError::TransactionalIdAuthorizationFailed));
    const auto mayWrite = [&](const std::string& topic) {
        return (!isInternalTopic(topic) || request.clientId() == "__admin_client") &&
               access.topic(Operation::Write, topic);
    };
    if (const auto refusals = refusalsForClient(broker, request, partitions, mayWrite))
        return answer(*refusals);
    broker.transactions->addPartitions(request->v3AndBelowTransactionalId, {request->v3AndBelowProducerId, request->v3AndBelowProducerEpoch},
                                       {partitions.begin(), partitions.end()}, 0,
                                       [request, answer, count = partitions.size()](transactions::TransactionError error) {
                                           answer(std::vector(count, kafkaError(error, request.version() >= kKnowsFencedFrom)));
                                       });
}

/// The answers of one request: sent when the last is there.
struct PendingResults {
    Request<protocol::AddPartitionsToTxnRequest> request;
    Response response;
    std::size_t missing = 0;
};

/// Unlike Kafka, we keep a client's markers out of the other coordinators' logs, where Kafka could not load them.
bool takesMarkers(const std::string& topic) {
    return !isInternalTopic(topic) || topic == "__consumer_offsets";
}

void handleBatch(BrokerContext& broker, const Request<protocol::AddPartitionsToTxnRequest>& request) {
    // As in Kafka, everybody has ClusterAction here if there is no authorizer.
    const Access access(broker, request.origin());
    if (broker.authorizer && !access.cluster(Operation::ClusterAction)) {
        Response response;
        response.errorCode = protocol::code(KafkaError::ClusterAuthorizationFailed);
        return request.reply(response);
    }
    auto gathering = std::make_shared<PendingResults>(PendingResults{request, {}, request->transactions.size()});
    gathering->response.resultsByTransaction.resize(request->transactions.size());
    if (gathering->missing == 0)
        return request.reply(gathering->response);
    for (std::size_t i = 0; i < request->transactions.size(); ++i) {
        const auto& transaction = request->transactions[i];
        const auto partitions = flatten(transaction.topics);
        const auto take = [gathering, i](const std::vector<KafkaError>& codes) {
            const auto& asked = gathering->request->transactions[i];
            auto& result = gathering->response.resultsByTransaction[i];
            result.transactionalId = asked.transactionalId;
            result.topicResults = results(asked.topics, codes);
            if (--gathering->missing == 0)
                gathering->request.reply(gathering->response);
        };
        if (!access.isPeer())
            if (const auto refusals = refusalsForClient(broker, request, partitions, takesMarkers)) {
                take(*refusals);
                continue;
            }
        const transactions::Producer producer{transaction.producerId, transaction.producerEpoch};
        if (transaction.verifyOnly) {
            std::vector<KafkaError> codes;
            for (const auto error : broker.transactions->verify(transaction.transactionalId, producer, partitions))
                codes.push_back(kafkaError(error));
            take(codes);
            continue;
        }
        // A partition that this broker does not know is taken for deleted when the transaction ends: it would get no
        // marker and stay open.
        const auto known = [&broker, partitions] {
            return std::ranges::all_of(partitions, [&](const TopicPartition& tp) {
                return broker.image->partition(tp.topic, tp.partition) != nullptr;
            });
        };
        broker.waiters.until(
            known, kImageTimeout,
            [&broker, take, producer, partitions, id = transaction.transactionalId](bool allKnown) {
                if (!allKnown)
                    return take(std::vector(partitions.size(),
                                            KafkaError::CoordinatorLoadInProgress)); // the producer comes again
                broker.transactions->addPartitions(
                    id, producer, {partitions.begin(), partitions.end()}, transactions::kEpochBumpVersion,
                    [take, count = partitions.size()](transactions::TransactionError error) {
                        take(std::vector(count, kafkaError(error)));
                    });
            });
    }
}

void handle(BrokerContext& broker, Request<protocol::AddPartitionsToTxnRequest> request) {
    if (request.version() < kBatchesFrom)
        return handleSingle(broker, request);
    handleBatch(broker, request);
}

} // namespace

void addAddPartitionsToTxn(HandlerTable& table) { table.add<protocol::AddPartitionsToTxnRequest>(handle); }

} // namespace broker::handlers
