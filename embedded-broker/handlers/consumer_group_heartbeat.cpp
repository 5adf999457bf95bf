// ConsumerGroupHeartbeat (68): how members of a consumer group join, receive and confirm assignments, and leave.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/group_handlers.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_response.h"

#include <algorithm>

namespace broker::handlers {
namespace {

groups::ConsumerHeartbeat heartbeatOf(const Request<protocol::ConsumerGroupHeartbeatRequest>& request) {
    groups::ConsumerHeartbeat heartbeat;
    heartbeat.groupId = request->groupId;
    heartbeat.memberId = request->memberId;
    heartbeat.requireMemberId = request.version() >= 1;
    heartbeat.epoch = request->memberEpoch;
    heartbeat.connection = request.origin().connection;
    heartbeat.clientId = request.clientId();
    heartbeat.clientHost = "/" + request.origin().clientHost; // as Java prints an address
    heartbeat.instanceId = request->instanceId;
    heartbeat.rackId = request->rackId;
    if (request->rebalanceTimeoutMs != -1)
        heartbeat.rebalanceTimeoutMs = request->rebalanceTimeoutMs;
    if (const auto& names = request->subscribedTopicNames)
        heartbeat.topics.emplace(names->begin(), names->end());
    heartbeat.regex = request->subscribedTopicRegex;
    heartbeat.assignor = request->serverAssignor;
    if (request->topicPartitions)
        heartbeat.owned = groups::toPartitionSet(*request->topicPartitions);
    return heartbeat;
}

void handle(BrokerContext& broker, const Request<protocol::ConsumerGroupHeartbeatRequest>& request) {
    const auto refuse = [request](protocol::KafkaError error, std::optional<std::string> message = {}) {
        protocol::ConsumerGroupHeartbeatResponse response;
        response.errorCode = protocol::code(error);
        response.errorMessage = std::move(message);
        request.reply(response);
    };
    if (auto reason = consumerProtocolDisabled(broker))
        return refuse(protocol::KafkaError::UnsupportedVersion, std::move(reason));
    const Access access(broker, request.origin());
    if (!access.group(Operation::Read, request->groupId))
        return refuse(protocol::KafkaError::GroupAuthorizationFailed);
    if (answeredWithInjectedError<protocol::ConsumerGroupHeartbeatResponse>(request))
        return;
    auto heartbeat = heartbeatOf(request);
    heartbeat.mayDescribe = [&access](const std::string& topic) { return access.topic(Operation::Describe, topic); };
    if (heartbeat.topics && !std::ranges::all_of(*heartbeat.topics, heartbeat.mayDescribe))
        return refuse(protocol::KafkaError::TopicAuthorizationFailed);
    broker.groups->consumerHeartbeat(
        std::move(heartbeat), [request, refuse](const groups::GroupResult<groups::ConsumerStatus>& status) {
            if (!status)
                return refuse(kafkaError(status.error().error), status.error().message);
            protocol::ConsumerGroupHeartbeatResponse response;
            response.memberId = status->memberId;
            response.memberEpoch = status->epoch;
            response.heartbeatIntervalMs = status->heartbeatIntervalMs;
            if (status->assignment)
                groups::listByTopic(*status->assignment, response.assignment.emplace().topicPartitions);
            request.reply(response);
        });
}

} // namespace

void addConsumerGroupHeartbeat(HandlerTable& table) {
    table.add<protocol::ConsumerGroupHeartbeatRequest>(handle);
}

} // namespace broker::handlers
