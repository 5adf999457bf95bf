#include "embedded-broker/metadata/controller_impl.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/timeline.h"
#include "embedded-broker/metadata/features.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace broker::metadata {

std::string defaultMessage(KafkaError error) {
    switch (error) {
    case KafkaError::NotController: return "This is not the correct controller for this cluster.";
    case KafkaError::UnknownTopicOrPartition: return "This server does not host this topic-partition.";
    case KafkaError::UnknownTopicId: return "This server does not host this topic ID.";
    case KafkaError::ElectionNotNeeded: return "Leader election not needed for topic partition.";
    case KafkaError::PreferredLeaderNotAvailable: return "The preferred leader was not available.";
    case KafkaError::EligibleLeadersNotAvailable: return "Eligible topic partition leaders are not available.";
    case KafkaError::BrokerIdNotRegistered: return "The given broker ID was not registered.";
    case KafkaError::UnknownServerError: return "The server experienced an unexpected error when processing the request.";
    default: return std::string(protocol::name(error));
    }
}

QuorumController::Impl::Impl(QuorumController& owner, ControllerOptions options, ControllerSeams seams)
    : m_owner(owner), m_options(std::move(options)), m_seams(std::move(seams)), m_committed(std::make_shared<MetadataImage>()) {
    m_owner.m_state = m_committed;
}

QuorumController::Impl::~Impl() {
    m_alive.reset();
    m_owner.m_active = false;
    m_waiting.clear(); // requests that nobody will answer close their connections, and that is told to us while we still stand
    m_seams.scheduler.cancel(m_sessionTimer);
    m_seams.scheduler.cancel(m_balanceTimer);
    m_seams.scheduler.cancel(m_tokenTimer);
}

void QuorumController::Impl::write(Records records, std::function<void(bool)> done, const std::string& cause) {
    if (!active())
        return done(false);
    if (records.empty()) {
        if (m_waiting.empty())
            return done(true);
        m_waiting.push_back({m_lastWritten, std::move(done)});
        return;
    }
    const auto changesPartition = [](const Record& record) {
        return record.get<protocol::PartitionChangeRecord>() != nullptr;
    };
    if (timeline::isWanted() && std::ranges::any_of(records, changesPartition))
        done = [this, changes = PartitionTimeline::changesIn(records, state(), cause),
                then = std::move(done)](bool committed) {
            if (committed)
                m_timeline.add(changes);
            then(committed);
        };
    const auto last = m_seams.raft.append(m_epoch, encodeRecords(records));
    if (!last) {
        log::warning("controller", "Cannot write: {}", last.error().message);
        deactivate(); // answers those before it first
        return done(false);
    }
    m_lastWritten = *last;
    if (m_unapplied.empty())
        m_unapplied = std::move(records);
    else
        std::ranges::move(records, std::back_inserter(m_unapplied));
    m_waiting.push_back({*last, std::move(done)});
}

void QuorumController::Impl::applyWritten() const {
    if (m_unapplied.empty())
        return;
    MetadataDelta delta(m_owner.m_state);
    for (const auto& record : std::exchange(m_unapplied, {}))
        delta.apply(record);
    m_owner.m_state = delta.finish(m_lastWritten, m_epoch);
}

void QuorumController::Impl::onMetadata(const ImagePtr& image) {
    m_committed = image;
    if (!active() ||
        m_lastWritten <= image->offset()) { // equal to what was written, and shared with the rest of the node
        m_owner.m_state = image;
        m_unapplied.clear();
    }
    while (active() && !m_waiting.empty() && m_waiting.front().offset <= image->offset()) {
        auto done = std::move(m_waiting.front().done);
        m_waiting.pop_front();
        done(true);
    }
}

void QuorumController::Impl::onController(NodeId controller, QuorumEpoch epoch) {
    if (controller == m_options.nodeId)
        activate(epoch);
    else if (active())
        deactivate();
    if (controller != kNoNode)
        m_lastQuorumLeader = controller;
}

void QuorumController::Impl::activate(QuorumEpoch epoch) {
    if (active())
        deactivate();
    if (!m_seams.raft.isLeader() || m_seams.raft.epoch() != epoch)
        return;
    m_owner.m_active = true;
    m_owner.m_state = m_committed;
    m_unapplied.clear();
    m_epoch = epoch;
    m_lastWritten = m_committed->offset();
    log::info("controller", "Node {} is the active controller in epoch {}.", m_options.nodeId, epoch);
    timeline::add({"election", m_lastQuorumLeader == kNoNode || m_lastQuorumLeader == m_options.nodeId
                                   ? fmt::format("Node {} was elected quorum leader, epoch {}", m_options.nodeId, epoch)
                                   : fmt::format("Quorum leader moved from node {} to node {}, epoch {}",
                                                 m_lastQuorumLeader, m_options.nodeId, epoch)});
    if (state().features().empty() && !m_options.bootstrap.empty()) {
        Records records;
        for (const auto& record : m_options.bootstrap)
            records.push_back(*record);
        write(std::move(records), [](bool) {});
        Records settings; // Eligible leader replicas need one min.insync.replicas for all nodes.
        if (state().feature(kElrVersionFeature) > 0)
            addElrSettings(settings);
        if (!settings.empty())
            write(std::move(settings), [](bool) {});
    }
    const Instant now = m_seams.scheduler.now();
    for (const auto& [id, broker] : state().brokers()) {
        m_sessions[id].lastContact = now; // a fresh session; who is dead is found by asking, not by waiting
        probeAndFence(id);
    }
    sweepPartitionsSoon(); // the last controller may have ended in the middle of it
    checkSessions(now);
    scheduleBalance(m_options.leaderImbalanceCheck);
    scheduleTokenSweep();
}

void QuorumController::Impl::deactivate() {
    if (!active())
        return;
    log::info("controller", "Node {} is no longer the active controller.", m_options.nodeId);
    m_owner.m_active = false;
    m_owner.m_state = m_committed;
    m_unapplied.clear();
    m_sessions.clear();
    m_probing.clear();
    m_brokerCauses.clear();
    m_seams.scheduler.cancel(m_sessionTimer);
    m_seams.scheduler.cancel(m_balanceTimer);
    m_seams.scheduler.cancel(m_tokenTimer);
    m_sessionTimer = m_balanceTimer = m_tokenTimer = 0;
    std::deque<Waiting> waiting;
    waiting.swap(m_waiting);
    for (auto& entry : waiting)
        entry.done(false);
}

// --- the door ----------------------------------------------------------------------------------------------------------

QuorumController::QuorumController(ControllerOptions options, ControllerSeams seams)
    : m_impl(std::make_unique<Impl>(*this, std::move(options), std::move(seams))) {}
QuorumController::~QuorumController() = default;

const ImagePtr& QuorumController::state() const {
    m_impl->applyWritten();
    return m_state;
}

void QuorumController::onMetadata(const MetadataDelta&, const ImagePtr& image) { m_impl->onMetadata(image); }
void QuorumController::onController(NodeId controller, QuorumEpoch epoch) { m_impl->onController(controller, epoch); }

void QuorumController::registerBroker(const protocol::BrokerRegistrationRequest& request, Reply<protocol::BrokerRegistrationResponse> reply) {
    m_impl->registerBroker(request, std::move(reply));
}
void QuorumController::brokerHeartbeat(const protocol::BrokerHeartbeatRequest& request, Reply<protocol::BrokerHeartbeatResponse> reply) {
    m_impl->heartbeat(request, std::move(reply));
}
void QuorumController::unregisterController(const protocol::UnregisterControllerRequest& request,
                                            Reply<protocol::UnregisterControllerResponse> reply) {
    m_impl->unregisterController(request, std::move(reply));
}
void QuorumController::unregisterBroker(const protocol::UnregisterBrokerRequest& request, Reply<protocol::UnregisterBrokerResponse> reply) {
    m_impl->unregisterBroker(request, std::move(reply));
}
void QuorumController::registerController(const protocol::ControllerRegistrationRequest& request,
                                          Reply<protocol::ControllerRegistrationResponse> reply) {
    m_impl->registerController(request, std::move(reply));
}
void QuorumController::allocateProducerIds(const protocol::AllocateProducerIdsRequest& request,
                                           Reply<protocol::AllocateProducerIdsResponse> reply) {
    m_impl->allocateProducerIds(request, std::move(reply));
}
void QuorumController::brokerConnectionDied(NodeId broker) {
    m_impl->brokerConnectionDied(broker);
}
void QuorumController::createPartitions(const protocol::CreatePartitionsRequest& request,
                                        Reply<protocol::CreatePartitionsResponse> reply, const MutationQuota& quota) {
    m_impl->createPartitions(request, std::move(reply), quota);
}
void QuorumController::alterPartition(const protocol::AlterPartitionRequest& request, std::int16_t version,
                                      Reply<protocol::AlterPartitionResponse> reply) {
    m_impl->alterPartition(request, version, std::move(reply));
}
void QuorumController::electLeaders(const protocol::ElectLeadersRequest& request, std::int16_t version,
                                    Reply<protocol::ElectLeadersResponse> reply) {
    m_impl->electLeaders(request, version, std::move(reply));
}
void QuorumController::incrementalAlterConfigs(const protocol::IncrementalAlterConfigsRequest& request,
                                               Reply<protocol::IncrementalAlterConfigsResponse> reply) {
    m_impl->incrementalAlterConfigs(request, std::move(reply));
}
void QuorumController::alterConfigs(const protocol::AlterConfigsRequest& request, Reply<protocol::AlterConfigsResponse> reply) {
    m_impl->alterConfigs(request, std::move(reply));
}
void QuorumController::updateFeatures(const protocol::UpdateFeaturesRequest& request, std::int16_t version,
                                      Reply<protocol::UpdateFeaturesResponse> reply) {
    m_impl->updateFeatures(request, version, std::move(reply));
}
void QuorumController::createAcls(const protocol::CreateAclsRequest& request, Reply<protocol::CreateAclsResponse> reply) {
    m_impl->createAcls(request, std::move(reply));
}
void QuorumController::deleteAcls(const protocol::DeleteAclsRequest& request, Reply<protocol::DeleteAclsResponse> reply) {
    m_impl->deleteAcls(request, std::move(reply));
}
void QuorumController::alterUserScramCredentials(const protocol::AlterUserScramCredentialsRequest& request,
                                                 Reply<protocol::AlterUserScramCredentialsResponse> reply) {
    m_impl->alterUserScramCredentials(request, std::move(reply));
}
void QuorumController::alterPartitionReassignments(const protocol::AlterPartitionReassignmentsRequest& request,
                                                   Reply<protocol::AlterPartitionReassignmentsResponse> reply) {
    m_impl->alterPartitionReassignments(request, std::move(reply));
}
void QuorumController::listPartitionReassignments(const protocol::ListPartitionReassignmentsRequest& request,
                                                  Reply<protocol::ListPartitionReassignmentsResponse> reply) {
    m_impl->listPartitionReassignments(request, std::move(reply));
}
void QuorumController::alterClientQuotas(const protocol::AlterClientQuotasRequest& request,
                                         Reply<protocol::AlterClientQuotasResponse> reply) {
    m_impl->alterClientQuotas(request, std::move(reply));
}
void QuorumController::createDelegationToken(security::DelegationToken token, std::int64_t lifetimeMs,
                                             Reply<TokenResult> reply) {
    m_impl->createDelegationToken(std::move(token), lifetimeMs, std::move(reply));
}
void QuorumController::changeTokenExpiry(const TokenExpiryChange& change, Reply<TokenResult> reply) {
    m_impl->changeTokenExpiry(change, std::move(reply));
}

} // namespace broker::metadata
