#include "models/wire/request_router.h"

#include "embedded-broker/protocol/messages/find_coordinator_request.h"
#include "embedded-broker/protocol/messages/find_coordinator_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/base/reason.h"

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
    case 88: // UNSTABLE_OFFSET_COMMIT
        return true;
    default:
        return false;
    }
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

Result<client::Node> RequestRouter::coordinator(const QString& group) {
    const QString what = Attempt::tr("coordinator of %1").arg(group);
    protocol::FindCoordinatorRequest request;
    request.key = group.toStdString();
    request.keyType = 0; // a group
    const auto answer =
        any<protocol::FindCoordinatorResponse>(request, what, {.last = 3}); // from 4 on it is asked for several
    if (!answer)
        return std::unexpected(answer.error());
    if (answer->errorCode != 0)
        return std::unexpected(kafkaError(what, answer->errorCode, answer->errorMessage));
    return client::Node{answer->nodeId, QString::fromStdString(answer->host), answer->port, {}};
}

} // namespace models::wire
