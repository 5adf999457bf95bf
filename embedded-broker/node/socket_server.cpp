#include "embedded-broker/node/socket_server.h"

#include "embedded-broker/base/descriptor_budget.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/metadata/metadata_image.h"

#include <utility>

namespace broker::node {

namespace {

security::SaslUsers usersInMetadata(const handlers::BrokerContext& broker, const std::string& tokenSecret) {
    security::SaslUsers users;
    users.scram = [&broker](const std::string& user, security::ScramMechanism mechanism) {
        const auto& all = broker.image->scramUsers();
        const auto found = all.find({user, mechanism});
        return found == all.end() ? std::nullopt : std::optional(found->second);
    };
    users.token = [&broker, credentials = std::make_shared<security::TokenCredentials>(tokenSecret)](
                      const std::string& id, security::ScramMechanism mechanism) {
        return credentials->find(broker.image->delegationTokens(), id, mechanism, broker.scheduler.wallNow());
    };
    return users;
}

} // namespace

SocketServer::SocketServer(BrokerConfig& config, const SecuritySetup& security, Network& plain)
    : m_config(config)
    , m_security(security)
    , m_plain(plain) {}

Result<void> SocketServer::listen() {
    const auto frameMax = static_cast<std::uint32_t>(m_config.number("socket.request.max.bytes"));
    for (const NamedListener& listener : m_config.listeners) {
        const auto accept = [this, index = m_listeners.size()](std::shared_ptr<Connection> connection) {
            const auto& facts = m_facts.at(index);
            if (facts.role == handlers::Role::Broker && !m_knowsCluster())
                return holdBack(std::move(connection), facts);
            m_sessions->accept(std::move(connection), facts);
        };
        auto opened = m_security.networkFor(listener.name, m_plain).listen(listener.endpoint, frameMax, accept);
        if (!opened)
            return std::unexpected(opened.error());
        for (NamedListener& advertised : m_config.advertised)
            if (advertised.name == listener.name && advertised.endpoint.port == 0)
                advertised.endpoint.port = (*opened)->endpoint().port;
        log::info("node", "listening on {}://{}", listener.name, (*opened)->endpoint().toString());
        m_listeners.push_back(std::move(*opened));
    }
    return {};
}

void SocketServer::serve(handlers::BrokerContext& broker, handlers::Sessions& sessions,
                         std::function<bool()> knowsCluster) {
    m_sessions = &sessions;
    m_knowsCluster = std::move(knowsCluster);
    const auto users = usersInMetadata(broker, m_config.text("delegation.token.secret.key"));
    for (const NamedListener& listener : m_config.listeners) {
        auto& facts = m_facts.emplace_back();
        facts.role = m_config.isControllerListener(listener.name) ? handlers::Role::Controller : handlers::Role::Broker;
        facts.name = listener.name;
        facts.interBroker = facts.role == handlers::Role::Controller || listener.name == m_config.interBrokerListener;
        facts.security = m_security.listenerSecurity(m_config, listener, users);
    }
}

void SocketServer::holdBack(std::shared_ptr<Connection> connection, const handlers::Sessions::ListenerFacts& facts) {
    // A connection that is not read from does not notice that its client has given up.
    if (m_heldBack.size() >= descriptorBudget().connections)
        m_heldBack.pop_front();
    connection->setReading(false);
    auto open = std::make_shared<bool>(true);
    connection->setHandler({.onFrame = [](const Slice&) {}, .onClosed = [open](CloseReason) { *open = false; }});
    m_heldBack.push_back({std::move(connection), facts, std::move(open)});
}

void SocketServer::admitWaiting() {
    for (auto& each : std::exchange(m_heldBack, {})) {
        if (!*each.open)
            continue;
        m_sessions->accept(each.connection, each.facts);
        each.connection->setReading(true);
    }
}

void SocketServer::close() {
    m_listeners.clear();
    m_heldBack.clear();
}

} // namespace broker::node
