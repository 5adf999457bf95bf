#pragma once
// A replaced disk has a new directory id, so in a dynamic quorum its controller is no longer a voter. This asks the
// leader to remove the lost directory and to add the new one at the same endpoints. Loop thread only.

#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/node/controller_channel.h"
#include "embedded-broker/raft/voter_set.h"

namespace broker::node {

class VoterReplacement {
public:
    /// `listeners` are this node's own. `wasVoter` says that an earlier run may have removed the lost directory, and
    /// `rememberVoter` makes that durable before this run does.
    struct Memory {
        std::vector<NamedListener> listeners;
        bool wasVoter = false;
        std::function<Result<void>()> rememberVoter;
    };
    VoterReplacement(raft::ReplicaKey self, ControllerChannel& controller, Memory memory)
        : m_self(self)
        , m_controller(controller)
        , m_memory(std::move(memory)) {}

    /// Call it repeatedly with the latest voters, once this node has caught up. True when nothing is left to do.
    bool advance(const raft::VoterSet& voters);

private:
    template <class Response, class Request>
    void send(Request request, const raft::ReplicaKey& voter);

    raft::ReplicaKey m_self;
    ControllerChannel& m_controller;
    Memory m_memory;
    std::optional<raft::Voter> m_lost;
    std::shared_ptr<bool> m_waiting = std::make_shared<bool>(false);
};

} // namespace broker::node
