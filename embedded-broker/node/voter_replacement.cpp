#include "embedded-broker/node/voter_replacement.h"

#include "embedded-broker/protocol/messages/add_raft_voter_request.h"
#include "embedded-broker/protocol/messages/add_raft_voter_response.h"
#include "embedded-broker/protocol/messages/remove_raft_voter_request.h"
#include "embedded-broker/protocol/messages/remove_raft_voter_response.h"

namespace broker::node {

template <class Response, class Request>
void VoterReplacement::send(Request request, const raft::ReplicaKey& voter) {
    request.clusterId.reset();
    request.voterId = voter.id;
    request.voterDirectoryId = voter.directory;
    *m_waiting = true;
    // Whatever the answer, the voter set says what comes next.
    m_controller.call<Response>(std::move(request), 0, seconds(5),
                                [waiting = m_waiting](const Result<Response>&) { *waiting = false; });
}

bool VoterReplacement::advance(const raft::VoterSet& voters) {
    if (*m_waiting)
        return false;
    if (raft::hasVoter(voters, m_self))
        return true;
    if (const raft::Voter* lost = raft::findVoter(voters, m_self.id)) {
        if (!m_memory.wasVoter && !m_memory.rememberVoter())
            return false;
        m_memory.wasVoter = true;
        m_lost = *lost;
        send<protocol::RemoveRaftVoterResponse>(protocol::RemoveRaftVoterRequest{}, lost->key);
        return false;
    }
    if (!m_memory.wasVoter) // it was an observer before
        return true;
    protocol::AddRaftVoterRequest request;
    const auto add = [&request](const std::string& name, const Endpoint& endpoint) {
        request.listeners.push_back(
            {.name = name, .host = endpoint.host, .port = endpoint.port, .unknownTaggedFields = {}});
    };
    if (m_lost)
        for (const auto& [name, endpoint] : m_lost->listeners)
            add(name, endpoint);
    else
        for (const auto& listener : m_memory.listeners)
            add(listener.name, listener.endpoint);
    send<protocol::AddRaftVoterResponse>(std::move(request), m_self);
    return false;
}

} // namespace broker::node
