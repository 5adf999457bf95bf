// ShareAcknowledge (79): accepts, releases, rejects or renews acquired records, and closes share sessions. It is
// answered when the new state is committed.

#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/share_fetch.h"
#include "embedded-broker/handlers/share_requests.h"
#include "embedded-broker/protocol/messages/share_acknowledge_request.h"
#include "embedded-broker/protocol/messages/share_acknowledge_response.h"
#include "embedded-broker/share/share_manager.h"

namespace broker::handlers {
namespace {

using protocol::KafkaError;

protocol::ShareAcknowledgeResponse shareAcknowledgeResponse(const BrokerContext& broker, const RequestContext& request,
                                                            const std::string& groupId,
                                                            const AcknowledgementOutcomes& outcomes) {
    protocol::ShareAcknowledgeResponse response;
    response.acquisitionLockTimeoutMs = broker.shareSettings->of(groupId).recordLockDurationMs;
    LeaderHints hints(broker, request.origin());
    for (const auto& [id, outcome] : outcomes) {
        auto& partition = addSharePartition(response, id);
        partition.errorCode = protocol::code(outcome.error);
        partition.errorMessage = errorMessageOf(outcome);
        if (const auto* topic = broker.image->topic(id.topicId);
            topic != nullptr && outcome.error == KafkaError::NotLeaderOrFollower)
            hints.tell(partition, {topic->name, id.partition});
    }
    hints.addEndpoints(response);
    return response;
}

void handleShareAcknowledge(BrokerContext& broker, const Request<protocol::ShareAcknowledgeRequest>& request) {
    const auto refuse = [&request](KafkaError error) {
        protocol::ShareAcknowledgeResponse response;
        response.errorCode = protocol::code(error);
        request.reply(response);
    };
    const auto refusal =
        admitShareRequest(broker, request, request->groupId, request->memberId, countSharePartitions(request->topics));
    if (refusal != KafkaError::None)
        return refuse(refusal);
    if (request->shareSessionEpoch == share::kOpeningEpoch)
        return refuse(KafkaError::InvalidShareSessionEpoch);
    const share::ShareSessionKey member{request->groupId.value_or(""), request->memberId.value_or("")};
    const auto found = broker.shares->resumeSession(member, request->shareSessionEpoch);
    if (!found)
        return refuse(found.error());
    applyAcknowledgements(broker, request, member, acknowledgementsOf(*request),
                          [&broker, request, session = *found](const AcknowledgementOutcomes& outcomes) {
                              auto response = shareAcknowledgeResponse(broker, request, session->key.groupId, outcomes);
                              if (request->shareSessionEpoch != share::kClosingEpoch)
                                  return request.reply(response);
                              broker.shares->closeSession(
                                  session, [request, response = std::move(response)] { request.reply(response); });
                          });
}

} // namespace

void addShareAcknowledge(HandlerTable& table) {
    table.add<protocol::ShareAcknowledgeRequest>(handleShareAcknowledge);
}

} // namespace broker::handlers
