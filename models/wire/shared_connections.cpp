#include "models/wire/shared_connections.h"

#include "models/wire/request_router.h"

namespace models::wire {
namespace {

SharedConnections*& connectionsOfThread() {
    thread_local SharedConnections* connections = nullptr;
    return connections;
}

} // namespace

SharedConnections::Use::Use(SharedConnections* connections)
    : m_before(std::exchange(connectionsOfThread(), connections)) {}

SharedConnections::Use::~Use() {
    connectionsOfThread() = m_before;
}

SharedConnections* SharedConnections::current() {
    return connectionsOfThread();
}

std::shared_ptr<ClusterLink> SharedConnections::linkTo(const client::ClientConfig& asked) {
    auto config = asked;
    // A replay sets these for its producer only.
    config.properties.remove(QStringLiteral("partitioner"));
    config.properties.remove(QStringLiteral("compression.type"));
    const auto now = std::chrono::steady_clock::now();
    const std::lock_guard lock(m_mutex);
    // A firewall may have dropped an idle connection without saying so.
    m_entries.removeIf([now](const Entry& entry) { return now - entry.lastUse > BrokerConnection::kIdleTimeMax; });
    const auto found = std::ranges::find(m_entries, config, &Entry::config);
    if (found == m_entries.end())
        return m_entries.emplace_back(Entry{config, std::make_shared<ClusterLink>(config, true), now}).link;
    found->lastUse = now;
    return found->link;
}

void SharedConnections::release() {
    const std::lock_guard lock(m_mutex);
    m_entries.clear();
}

} // namespace models::wire
