// AddRaftVoter (80) and RemoveRaftVoter (81): answered by the quorum's leader, forwarded by brokers.

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/protocol/messages/add_raft_voter_request.h"
#include "embedded-broker/protocol/messages/add_raft_voter_response.h"
#include "embedded-broker/protocol/messages/remove_raft_voter_request.h"
#include "embedded-broker/protocol/messages/remove_raft_voter_response.h"
#include "embedded-broker/raft/raft_driver.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::handlers {

namespace {

using protocol::KafkaError;

template <class Response>
raft::Reply<raft::VoterChangeResult> voterChangeReply(const RequestContext& request) {
    return [request](const raft::VoterChangeResult& result) {
        Response response;
        response.errorCode = protocol::code(result.error);
        response.errorMessage = result.error == KafkaError::None ? std::nullopt : std::optional(result.message);
        request.reply(response);
    };
}

/// False when the request has been dealt with.
template <class Message>
bool admitVoterChange(BrokerContext& broker, const Request<Message>& request,
                      const raft::Reply<raft::VoterChangeResult>& reply) {
    if (!Access(broker, request.origin()).cluster(Operation::Alter))
        reply({KafkaError::ClusterAuthorizationFailed, refusalText(KafkaError::ClusterAuthorizationFailed)});
    else if (request->clusterId && *request->clusterId != broker.settings.clusterId)
        reply({KafkaError::InconsistentClusterId,
               fmt::format("This is the cluster {}, not {}.", broker.settings.clusterId, *request->clusterId)});
    else if (broker.raft == nullptr || (request.origin().role == Role::Broker && !broker.raft->isLeader()))
        request.notController();
    else
        return true;
    return false;
}

void handleAddRaftVoter(BrokerContext& broker, const Request<protocol::AddRaftVoterRequest>& request) {
    auto reply = voterChangeReply<protocol::AddRaftVoterResponse>(request);
    if (!admitVoterChange(broker, request, reply))
        return;
    raft::Voter voter{{request->voterId, request->voterDirectoryId}};
    for (auto& listener : request->listeners) {
        std::ranges::transform(listener.name, listener.name.begin(), [](unsigned char c) { return std::toupper(c); });
        if (!voter.endpoint(listener.name))
            voter.listeners.push_back({listener.name, {listener.host, listener.port}});
    }
    broker.raft->addVoter(std::move(voter), request->ackWhenCommitted, std::move(reply));
}

void handleRemoveRaftVoter(BrokerContext& broker, const Request<protocol::RemoveRaftVoterRequest>& request) {
    auto reply = voterChangeReply<protocol::RemoveRaftVoterResponse>(request);
    if (admitVoterChange(broker, request, reply))
        broker.raft->removeVoter({request->voterId, request->voterDirectoryId}, std::move(reply));
}

} // namespace

void addRaftVoterHandlers(HandlerTable& table) {
    table.addForwarded(handleAddRaftVoter);
    table.addForwarded(handleRemoveRaftVoter);
}

} // namespace broker::handlers
