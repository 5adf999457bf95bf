#pragma once
// A blocking request to a running cluster, sent with the credentials of one of its nodes.

#include "embedded-broker/net/event_loop.h"
#include "embedded-broker/net/tcp_network.h"
#include "embedded-broker/net/tls_network.h"
#include "embedded-broker/node/peer_channel.h"
#include "embedded-broker/node/security_setup.h"

namespace broker::tools {

struct AskedNodes {
    std::string listener;
    std::vector<node::Voter> nodes;
    Duration giveUpAfter = seconds(20);
};

/// A controller that is not the active one closes the connection.
inline AskedNodes controllersOf(const node::BrokerConfig& config) {
    AskedNodes controllers{config.controllerListenerNames.front(), config.voters};
    controllers.nodes.insert(controllers.nodes.end(), config.bootstrapServers.begin(), config.bootstrapServers.end());
    return controllers;
}

/// Asks the nodes in turn until `isFinal` accepts a result. When the time is up, it returns the last response, or
/// TimedOut if there was none. Any thread may call it.
template <class Response, class Request>
Result<Response> askNodes(const node::BrokerConfig& config, Disk& disk, const AskedNodes& asked, const Request& request,
                          std::int16_t version, const std::function<bool(const Result<Response>&)>& isFinal) {
    static constexpr Duration attemptTimeout = seconds(5);
    static constexpr Duration pause = milliseconds(5);
    net::EventLoop loop;
    net::TcpNetwork plain(loop);
    node::SecuritySetup security;
    TRY(security.load(config, disk, [&loop](const TlsOptions& tls) { return net::TlsNetwork::make(loop, tls); }));
    Network& network = security.networkFor(asked.listener, plain);
    std::vector<std::unique_ptr<node::PeerChannel>> channels;
    for (const node::Voter& each : asked.nodes) {
        node::PeerChannel::Options options;
        options.clientId = "samsa-settings";
        options.linkSecret = security.linkSecret();
        options.target = each.id;
        options.probeAfterClose = false;
        channels.push_back(std::make_unique<node::PeerChannel>(network, loop, each.endpoint, options));
    }

    Result<Response> outcome = fail(ErrorCode::TimedOut, "no controller answered");
    if (channels.empty())
        return outcome;
    std::size_t attempts = 0;
    std::function<void()> ask = [&] {
        channels[attempts++ % channels.size()]->template call<Response>(
            request, version, attemptTimeout, [&](Result<Response> response) {
                const bool isDone = isFinal(response);
                if (isDone || response)
                    outcome = std::move(response);
                if (isDone)
                    loop.stop();
                else // The pause grows, because each refusal is a line in a node's log.
                    loop.after(pause * static_cast<int>(attempts), [&ask] { ask(); });
            });
    };
    loop.after(asked.giveUpAfter, [&loop] { loop.stop(); });
    ask();
    loop.run();
    return outcome;
}

} // namespace broker::tools
