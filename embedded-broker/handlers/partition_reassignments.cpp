// AlterPartitionReassignments (45), ListPartitionReassignments (46): KIP-455.

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"

namespace broker::handlers {

namespace {

/// Java's admin client reports the error only if the response has a result for every partition.
void listRefusedPartitions(const protocol::AlterPartitionReassignmentsRequest& request,
                           protocol::AlterPartitionReassignmentsResponse& response) {
    for (const auto& topic : request.topics) {
        auto& results = response.responses.emplace_back();
        results.name = topic.name;
        for (const auto& partition : topic.partitions) {
            auto& result = results.partitions.emplace_back();
            result.partitionIndex = partition.partitionIndex;
            result.errorCode = response.errorCode;
            result.errorMessage = response.errorMessage;
        }
    }
}

void listRefusedPartitions(const protocol::ListPartitionReassignmentsRequest& request,
                           protocol::ListPartitionReassignmentsResponse& response) {
    if (!request.topics)
        return;
    for (const auto& topic : *request.topics) {
        auto& results = response.topics.emplace_back();
        results.name = topic.name;
        for (const PartitionIndex index : topic.partitionIndexes)
            results.partitions.emplace_back().partitionIndex = index;
    }
}

template <class Message, class Response>
void askAboutReassignments(BrokerContext& broker, const Request<Message>& request, Operation operation,
                           void (metadata::QuorumController::*member)(const Message&, metadata::Reply<Response>)) {
    if (!Access(broker, request.origin()).cluster(operation)) {
        Response response;
        response.errorCode = protocol::code(protocol::KafkaError::ClusterAuthorizationFailed);
        response.errorMessage = missingPermissionText(request, operation);
        listRefusedPartitions(*request, response);
        return request.reply(response);
    }
    if (broker.controller == nullptr || !broker.controller->active())
        return request.notController();
    (broker.controller->*member)(*request, [request](const Response& response) {
        if (response.errorCode == protocol::code(protocol::KafkaError::NotController))
            return request.notController();
        request.reply(response);
    });
}

void handleAlterReassignments(BrokerContext& broker,
                              const Request<protocol::AlterPartitionReassignmentsRequest>& request) {
    askAboutReassignments(broker, request, Operation::Alter, &metadata::QuorumController::alterPartitionReassignments);
}

void handleListReassignments(BrokerContext& broker,
                             const Request<protocol::ListPartitionReassignmentsRequest>& request) {
    askAboutReassignments(broker, request, Operation::Describe,
                          &metadata::QuorumController::listPartitionReassignments);
}

} // namespace

void addReassignmentHandlers(HandlerTable& table) {
    table.addForwarded(handleAlterReassignments);
    table.addForwarded(handleListReassignments);
}

} // namespace broker::handlers
