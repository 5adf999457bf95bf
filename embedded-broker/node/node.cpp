// Starts and stops a node, and passes on what its connections reveal about other nodes.

#include "embedded-broker/node/node_impl.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/metadata/features.h"
#include "embedded-broker/node/format.h"
#include "embedded-broker/node/lost_replicas.h"
#include "embedded-broker/node/part_settings.h"
#include "embedded-broker/node/quota_settings.h"
#include "embedded-broker/node/unconfirmed_logs.h"

namespace broker::node {

namespace {

constexpr Duration kLeaveMax = seconds(1);
constexpr Duration kResignMax = milliseconds(200);
constexpr Duration kSettleMax = seconds(2);
constexpr Duration kSettleCheckInterval = milliseconds(2);
constexpr Duration kFilledCheckInterval = milliseconds(200);
constexpr std::uint64_t kFilledKeyOfPool = 0x6669'6c6c'6564'0000;

bool isInSyncEverywhere(NodeId self, const metadata::MetadataImage& image) {
    for (const auto& [name, topic] : image.topics())
        for (const auto& partition : topic->partitions)
            if (partition->hasReplica(self) && !partition->inIsr(self))
                return false;
    return true;
}

} // namespace

Result<void> Node::Impl::start() {
    auto options = logOptions(m_config, m_topicConfigs.cleaner({}));
    if (m_seams.tuneLogs)
        m_seams.tuneLogs(options);
    m_logs = std::make_unique<storage::LogManager>(
        storage::LogManagerSeams{m_seams.disk, m_seams.scheduler, m_seams.pool}, std::move(options));
    // Until the metadata has named a topic's settings, the default retention must not delete what they would keep.
    m_logs->setConfigSource([](const std::string&) {
        storage::LogConfig config;
        config.deleteOld = false;
        return config;
    });
    m_logs->onFatal([this](const Error& error) {
        m_logs->forgetBrokerEpoch(); // what was acknowledged may be gone: the next start must not claim otherwise
        fatal(error);
    });
    TRY(m_logs->lock());
    TRY(m_security.load(m_config, m_seams.disk, m_seams.makeTls));
    // Before the logs are opened: a controller would fence a node that is not listening, and move its leaders.
    m_socketServer = std::make_unique<SocketServer>(m_config, m_security, m_seams.network);
    TRY(m_socketServer->listen());
    TRY(m_logs->open());
    m_context.reset(new handlers::BrokerContext{.scheduler = m_seams.scheduler,
                                                .random = m_seams.random,
                                                .table = m_table,
                                                .settings = brokerSettings(m_config, m_logs->clusterId())});
    m_context->unreadableLogs.onChange(unreadableLogs);
    m_context->logs = m_logs.get();
    m_context->checkPool = m_seams.checkPool != nullptr ? m_seams.checkPool : &m_seams.pool;
    m_context->authorizer = m_security.authorizer();
    TRY(buildQuorum());
    if (m_config.isBroker)
        buildBroker();
    applyQuotaSettings(m_config, m_topicConfigs, *m_context);
    if (m_config.isController)
        TRY(buildController());
    if (m_seams.attach)
        m_seams.attach(m_context.get());
    m_socketServer->serve(*m_context, *m_sessions, [this] { return m_follower->started(); });
    m_metadataEndAtStart = m_raftLog->endOffset();
    TRY(m_raft->start());
    if (isEmptied(m_config, m_seams.disk))
        watchFilling();
    if (m_config.isBroker)
        startBroker();
    return {};
}

void Node::Impl::stop(StopScope scope) {
    if (std::exchange(m_stopping, true))
        return;
    log::info("node", "stopping");
    if (!m_lifecycle || scope == StopScope::WholeCluster || !m_config.flag("controlled.shutdown.enable"))
        return leaveQuorum();
    m_lifecycle->leave(kLeaveMax, [this, alive = m_alive] {
        if (*alive)
            leaveQuorum();
    });
    stopWithoutQuorum();
}

void Node::Impl::startBroker() {
    BrokerLifecycle::Facts facts;
    facts.clusterId = m_logs->clusterId();
    facts.advertised = m_config.advertised;
    for (const auto& directory : m_logs->directories())
        facts.directories.push_back(directory.directoryId);
    facts.previousEpoch = m_logs->previousBrokerEpoch();
    m_lifecycle = std::make_unique<BrokerLifecycle>(m_config, std::move(facts), m_seams.scheduler, m_seams.random,
                                                    *m_controllerChannel);
    m_lifecycle->onEpoch([this](BrokerEpoch epoch) {
        m_logs->rememberBrokerEpoch(epoch);
        m_follower->registered(epoch);
    });
    m_lifecycle->onCaughtUp([this] { m_sessions->serve(); });
    m_lifecycle->onRefused([this](const Error& error) { fatal(error); });
    m_lifecycle->onRunning([this] {
        // Ready when its own metadata say so too: a client that asks this broker now must find it among the living.
        m_context->waiters.until(
            [this] {
                const auto* self = m_context->image->broker(m_config.nodeId);
                return self != nullptr && self->epoch >= m_lifecycle->epoch() && !self->fenced;
            },
            seconds(60), [this](bool) { signalReadyOnceSettled(m_seams.scheduler.now() + kSettleMax); });
    });
    registerWhenLoaded(-1);
}

void Node::Impl::registerWhenLoaded(Offset offset) {
    const bool claims = m_logs->previousBrokerEpoch() >= 0;
    if (m_registers || m_stopping || (claims && offset + 1 < std::min(m_metadataEndAtStart, m_raft->logEndOffset())))
        return;
    m_registers = true;
    // The stored epoch stays. The missing logs are created only after this registration, which makes that epoch stale.
    if (claims && lostReplicas(m_config.nodeId, *m_context->image, *m_logs) > 0)
        m_lifecycle->claimNothing();
    m_lifecycle->start();
}

void Node::Impl::reportEmptiedPartitions(const replication::MetadataChanges& all) {
    // A missing log proves nothing by itself: a crash may have come before it was created.
    if (wasReplaced(m_config, m_seams.disk))
        forgetInPool(forgetReplaced);
    else if (m_logs->shortLogs().empty())
        return;
    std::vector<TopicPartition> lost;
    std::vector<TopicPartition> endangered;
    for (const auto& each : all.changed) {
        const auto* state = m_context->image->partition(each.tp.topic, each.tp.partition);
        if (state == nullptr || state->leaderEpoch == 0 || m_logs->log(each.tp) ||
            std::ranges::count(state->addingReplicas, m_config.nodeId) > 0)
            continue;
        if (state->replicas.size() - state->addingReplicas.size() == 1)
            lost.push_back(each.tp);
        else if (std::ranges::count(state->lastKnownElr, m_config.nodeId) > 0)
            endangered.push_back(each.tp);
    }
    if (!lost.empty())
        m_lossNotice =
            fmt::format("the records of {}-{}{} are lost: the only replica was on this broker", lost.front().topic,
                        lost.front().partition, lost.size() > 1 ? fmt::format(" and {} more", lost.size() - 1) : "");
    else if (!endangered.empty())
        m_lossNotice = fmt::format("the latest records of partitions such as {}-{} may be lost: the last in-sync "
                                   "replica was on this broker",
                                   endangered.front().topic, endangered.front().partition);
    else
        return;
    log::notice("node", "{}", m_lossNotice);
}

void Node::Impl::watchFilling() {
    if (m_raft->emptied() || !m_replacement->advance(m_raft->voters())) {
        m_seams.scheduler.after(kFilledCheckInterval, [this, alive = m_alive] {
            if (*alive)
                watchFilling();
        });
        return;
    }
    log::notice("node", "the metadata has been restored: this controller can vote again{}{}",
                m_lossNotice.empty() ? "" : "; ", m_lossNotice); // the status shows the latest notice only
    forgetInPool(forgetEmptied);
}

void Node::Impl::forgetInPool(Result<void> (*forget)(const BrokerConfig&, Disk&)) {
    m_seams.pool.submit(
        kFilledKeyOfPool,
        [forget, config = m_config, &disk = m_seams.disk] {
            if (const auto forgotten = forget(config, disk); !forgotten)
                log::warning("node", "{}", forgotten.error().message); // The next start finds the file again.
        },
        [] {});
}

void Node::Impl::signalReadyOnceSettled(Instant latest) {
    const bool isSettled = !m_replicas->takingOver() && isInSyncEverywhere(m_config.nodeId, *m_context->image);
    if (isSettled || m_seams.scheduler.now() >= latest)
        return signalReady();
    m_seams.scheduler.after(kSettleCheckInterval, [this, latest, alive = m_alive] {
        if (*alive)
            signalReadyOnceSettled(latest);
    });
}

void Node::Impl::signalReady() {
    if (std::exchange(m_ready, true))
        return;
    log::info("node", "ready");
    for (const auto& upgrade : metadata::possibleUpgrades(m_context->image->features()))
        log::info("node", "{} is at level {} in this cluster and could be at {}: 'samsa cluster upgrade' raises it",
                  upgrade.feature, m_context->image->feature(upgrade.feature), upgrade.level);
    if (ready)
        ready();
}

void Node::Impl::peerFact(NodeId node, PeerChannel::Fact fact) {
    switch (fact) {
    case PeerChannel::Fact::Connected:
        m_deadVoters.erase(node);
        break;
    case PeerChannel::Fact::Closed:
        m_raft->connectionClosed(node);
        break;
    case PeerChannel::Fact::Refused:
        m_deadVoters.insert(node);
        m_raft->peerRefused(node);
        break;
    }
    stopWithoutQuorum();
    if (m_links)
        m_links->noteFact(node, fact);
    if (fact == PeerChannel::Fact::Closed)
        suspicionEnds();
    if (fact == PeerChannel::Fact::Refused && m_controller && m_controller->active())
        m_controller->brokerConnectionDied(node);
}

void Node::Impl::suspicionEnds() {
    m_seams.scheduler.after(ReplicationLinks::kSuspicion, [this, alive = m_alive] {
        if (*alive)
            m_context->waiters.changed();
    });
}

void Node::Impl::stopWithoutQuorum() {
    const auto voters = raft::voterIds(m_raft->voters());
    const auto living = std::ranges::count_if(voters, [&](NodeId id) { return !m_deadVoters.contains(id); });
    if (m_stopping && m_lifecycle && living <= std::ssize(voters) / 2)
        m_seams.scheduler.post([this, alive = m_alive] {
            if (*alive)
                m_lifecycle->stopWaiting();
        });
}

void Node::Impl::brokerFact(NodeId node, PeerChannel::Fact fact) {
    if (fact == PeerChannel::Fact::Closed)
        suspicionEnds();
    if (fact == PeerChannel::Fact::Closed || fact == PeerChannel::Fact::Refused) {
        m_raft->connectionClosed(node);
        if (m_controller && m_controller->active())
            m_controller->brokerConnectionDied(node);
    } else if (m_replicas) {
        m_replicas->peerBack(node);
        m_transactions->recheck();
    }
}

void Node::Impl::connectionClosed(std::uint64_t connection) {
    // The replicas outlive the share partitions, and close the connections of their waiting requests as they go.
    if (*m_alive && m_sharePartitions)
        m_sharePartitions->connectionClosed(connection);
    const auto peer = m_peerOf.find(connection);
    if (peer == m_peerOf.end())
        return;
    const NodeId node = peer->second;
    m_peerOf.erase(peer);
    if (m_stopping)
        return;
    if (m_links)
        m_links->noteFact(node, PeerChannel::Fact::Closed);
    suspicionEnds();
    m_raft->connectionClosed(node);
    if (m_controller && m_controller->active())
        m_controller->brokerConnectionDied(node);
}

void Node::Impl::leaveQuorum() {
    m_raft->stop(kResignMax, [this, alive = m_alive] {
        if (*alive)
            m_snapshots->stop([this] { closeAll(); });
    });
}

void Node::Impl::closeAll() {
    detach();
    m_seams.scheduler.post([this, alive = m_alive] {
        if (!*alive)
            return;
        if (m_groups)
            m_groups->shutdown();
        if (m_transactions)
            m_transactions->shutdown();
        if (m_sharePartitions)
            m_sharePartitions->shutdown();
        if (m_shareState)
            m_shareState->shutdown();
        const auto noted = noteUnconfirmedLogs(m_config, m_seams.disk, m_replicas && m_replicas->doubtsCrashedLogs());
        if (m_replicas)
            m_replicas->stop();
        m_socketServer->close();
        m_sessions->closeAll();
        const auto closed = noted ? m_logs->shutdown(m_lifecycle ? m_lifecycle->epoch() : BrokerEpoch{-1}) : noted;
        log::info("node", "stopped");
        finish(m_failure ? Result<void>(std::unexpected(*m_failure)) : closed);
    });
}

void Node::Impl::fatal(const Error& error) {
    log::error("node", "{}", error.message);
    m_failure = error;
    m_stopping = true;
    m_seams.scheduler.post([this, alive = m_alive] {
        if (*alive)
            finish(std::unexpected(*m_failure));
    });
}

void Node::Impl::finish(Result<void> result) {
    if (std::exchange(m_finished, true))
        return;
    if (stopped)
        stopped(std::move(result));
}

Node::Node(BrokerConfig config, NodeSeams seams) : m_impl(std::make_unique<Impl>(std::move(config), seams)) {}
Node::~Node() = default;
void Node::onReady(std::function<void()> handler) { m_impl->ready = std::move(handler); }
void Node::onUnreadableLogs(std::function<void(bool)> handler) {
    m_impl->unreadableLogs = std::move(handler);
}
void Node::onStopped(std::function<void(Result<void>)> handler) { m_impl->stopped = std::move(handler); }
Result<void> Node::start() { return m_impl->start(); }
void Node::stop(StopScope scope) {
    m_impl->stop(scope);
}

} // namespace broker::node
