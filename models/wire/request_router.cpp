#include "models/wire/request_router.h"

#include "embedded-broker/protocol/messages/find_coordinator_request.h"
#include "embedded-broker/protocol/messages/find_coordinator_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/base/reason.h"
#include "models/wire/shared_connections.h"

namespace models::wire {
namespace {

using namespace std::chrono_literals;

constexpr std::int16_t kLeaderNotAvailable = 5;

} // namespace

bool passes(std::int16_t code) {
    switch (code) {
    case kLeaderNotAvailable:
    case 6:  // NOT_LEADER_OR_FOLLOWER
    case 14: // COORDINATOR_LOAD_IN_PROGRESS
    case 15: // COORDINATOR_NOT_AVAILABLE
    case 16: // NOT_COORDINATOR
    case kNotController:
    case 78: // OFFSET_NOT_AVAILABLE
    case 88: // UNSTABLE_OFFSET_COMMIT
        return true;
    default:
        return false;
    }
}

RequestRouter::RequestRouter(const client::ClientConfig& config)
    : m_link(SharedConnections::current() != nullptr ? SharedConnections::current()->linkTo(config)
                                                     : std::make_shared<ClusterLink>(config, false))
    , m_runtime(m_link->runtime)
    , m_servers(bootstrapAddresses(config)) {}

void RequestRouter::noteMetadata(const client::ClusterMetadata& metadata) {
    const std::lock_guard lock(m_link->mutex);
    if (m_link->isShared)
        m_link->metadata = std::make_shared<const client::ClusterMetadata>(metadata);
}

std::shared_ptr<const client::ClusterMetadata> RequestRouter::lastMetadata() const {
    const std::lock_guard lock(m_link->mutex);
    return m_link->metadata;
}

void RequestRouter::cancel() {
    {
        const std::lock_guard lock(m_mutex);
        m_cancelled = true;
        m_woken.notify_all();
    }
    m_runtime->cancel();
}

bool RequestRouter::restBefore(std::chrono::steady_clock::time_point until, int attempt) {
    const auto pause = std::min<std::chrono::milliseconds>(50ms * (1 << std::min(attempt, 5)), 1000ms);
    std::unique_lock lock(m_mutex);
    if (std::chrono::steady_clock::now() + pause >= until)
        return false;
    return !m_woken.wait_for(lock, pause, [this] { return m_cancelled; });
}

QList<Address> RequestRouter::candidates() {
    const std::lock_guard lock(m_mutex);
    QList<Address> all;
    if (m_answered)
        all.append(*m_answered);
    for (const auto& address : m_servers + m_known)
        if (!all.contains(address))
            all.append(address);
    return all;
}

void RequestRouter::noteAnswer(const Address& broker) {
    const std::lock_guard lock(m_mutex);
    m_answered = broker;
}

Result<QList<client::Node>> RequestRouter::brokers() {
    protocol::MetadataRequest request; // no topics
    const auto answer = TRY(any<protocol::MetadataResponse>(request, Attempt::tr("metadata")));
    QList<client::Node> nodes;
    QList<Address> known;
    for (const auto& broker : answer.brokers) {
        nodes.append({broker.nodeId, QString::fromStdString(broker.host), broker.port, {}});
        known.append({nodes.last().host, nodes.last().port});
        if (broker.nodeId == answer.controllerId)
            std::swap(nodes.first(), nodes.last()); // so controller() finds it
    }
    noteBrokers(known);
    return nodes;
}

void RequestRouter::noteBrokers(const QList<Address>& brokers) {
    const std::lock_guard lock(m_mutex);
    m_known = brokers;
}

Result<Address> RequestRouter::controller() {
    const auto nodes = TRY(brokers());
    if (nodes.isEmpty())
        return std::unexpected(kafkaError(Attempt::tr("controller"), kLeaderNotAvailable));
    return Address{nodes.first().host, nodes.first().port};
}

Result<client::Node> RequestRouter::coordinator(const QString& id, Coordinated kind) {
    const bool isRemembered = m_link->isShared && kind == Coordinated::Group;
    if (isRemembered) { // Only a router's first attempt guesses.
        const std::scoped_lock lock(m_mutex, m_link->mutex);
        if (m_link->coordinators.contains(id) && !m_guessed.contains(id)) {
            m_guessed.insert(id);
            return m_link->coordinators.value(id);
        }
    }
    const QString what = Attempt::tr("coordinator of %1").arg(id);
    protocol::FindCoordinatorRequest request;
    request.key = id.toStdString();
    request.keyType = kind == Coordinated::Group ? 0 : 1;
    // Version 0 knows only groups, and from 4 on the request is for several.
    const auto answer = any<protocol::FindCoordinatorResponse>(request, what, {.first = request.keyType, .last = 3});
    if (!answer)
        return std::unexpected(answer.error());
    if (answer->errorCode != 0)
        return std::unexpected(kafkaError(what, answer->errorCode, answer->errorMessage));
    client::Node node{answer->nodeId, QString::fromStdString(answer->host), answer->port, {}};
    const std::lock_guard lock(m_link->mutex);
    if (isRemembered)
        m_link->coordinators.insert(id, node);
    return node;
}

} // namespace models::wire
