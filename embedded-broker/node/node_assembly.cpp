// Builds the quorum, the broker and the controller of a node, and connects them.

#include "embedded-broker/node/node_impl.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/streams_members.h"
#include "embedded-broker/handlers/replica_selector.h"
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/node/describe_broker.h"
#include "embedded-broker/node/format.h"
#include "embedded-broker/node/group_cluster_view.h"
#include "embedded-broker/node/part_settings.h"
#include "embedded-broker/node/quorum_repair.h"
#include "embedded-broker/node/quota_settings.h"
#include "embedded-broker/node/snapshot_writer.h"
#include "embedded-broker/node/unconfirmed_logs.h"
#include "embedded-broker/settings/values.h"

namespace broker::node {

namespace {

constexpr Duration kWaitForAllVoters = seconds(2);
constexpr std::string_view kOffsetsTopic = "__consumer_offsets";

} // namespace

Result<void> Node::Impl::buildQuorum() {
    std::optional<Uuid> directory;
    for (const auto& facts : m_logs->directories())
        if (facts.path == m_config.metadataLogDir)
            directory = facts.directoryId;
    storage::LogConfig metadataConfig;
    metadataConfig.metadataLog = true;
    auto metadataLog =
        TRY(m_logs->createLog({std::string(raft::kMetadataTopic), 0}, metadataTopicId(), metadataConfig, directory));
    m_raftLog = std::make_unique<raft::StorageRaftLog>(
        metadataLog, m_seams.disk, m_seams.pool, m_seams.scheduler,
        raft::SnapshotRetention{.bytes = m_config.number("metadata.max.retention.bytes"),
                                .ms = m_config.number("metadata.max.retention.ms")});
    if (auto loaded = m_raftLog->loadSnapshot(); !loaded) {
        // The node does not give its metadata up by itself: the others may have the same damage.
        if (loaded.error().code == ErrorCode::Corrupt)
            loaded.error().message += fmt::format(
                " To restore the metadata from the other controllers, move {} elsewhere and run 'samsa cluster "
                "replace-disk NAME {}' (samsa-broker --replace-disk). The node keeps its partitions.",
                metadataLog->directory(), m_config.nodeId);
        return loaded;
    }

    m_wire.clusterId = m_logs->clusterId();
    m_wire.listener = m_config.controllerListenerNames.front();
    m_wire.endpointOf = [this](NodeId node) { return m_raft->endpointOf(node); };
    raft::RaftOptions options = raftOptions(m_config);
    options.directoryId = directory.value_or(Uuid{});
    m_store =
        std::make_unique<raft::FileElectionStore>(m_seams.disk, m_seams.pool, metadataLog->directory(), options.voters);
    TRY(repairQuorum(*metadataLog));
    options.emptied = isEmptied(m_config, m_seams.disk);
    if (m_raftLog->endOffset() > 0)
        options.waitForAllVoters = kWaitForAllVoters;
    m_transport = std::make_unique<QuorumTransport>(quorumNetwork(), m_seams.scheduler, m_wire,
                                                    m_config.durationMs("controller.quorum.request.timeout.ms"),
                                                    m_security.linkSecret());
    m_transport->onFact([this](NodeId node, PeerChannel::Fact fact) { peerFact(node, fact); });
    m_raft = std::make_unique<raft::RaftDriver>(
        options, raft::RaftSeams{m_seams.scheduler, m_seams.random, *m_transport, *m_raftLog, *m_store});
    m_transport->onLeaderEndpoint(std::bind_front(&raft::RaftDriver::noteLeaderEndpoint, m_raft.get()));
    m_raft->setListener(&m_loader);
    m_loader.onFailed([this](const Error& error) { fatal(error); });
    m_snapshots = makeSnapshotGenerator(m_config, m_seams.scheduler, m_seams.pool, *m_raft);
    m_loader.setSnapshots(m_snapshots.get());

    ControllerChannel::Options channel;
    channel.self = m_config.nodeId;
    channel.selfIsController = m_config.isController;
    channel.requestTimeout = m_config.durationMs("request.timeout.ms");
    channel.linkSecret = m_security.linkSecret();
    m_controllerChannel = std::make_unique<ControllerChannel>(std::move(channel), *m_context, quorumNetwork());
    VoterReplacement::Memory memory{
        {}, wasVoter(m_config, m_seams.disk), [this] { return noteWasVoter(m_config, m_seams.disk); }};
    std::ranges::copy_if(m_config.listeners, std::back_inserter(memory.listeners),
                         [this](const NamedListener& each) { return m_config.isControllerListener(each.name); });
    m_replacement = std::make_unique<VoterReplacement>(raft::ReplicaKey{options.nodeId, options.directoryId},
                                                       *m_controllerChannel, std::move(memory));
    buildSessions();
    buildMetadataFollower();
    return {};
}

void Node::Impl::buildSessions() {
    m_context->image = m_loader.image();
    m_context->raft = m_raft.get();
    m_context->quorum = &m_wire;
    m_context->controllerGate = m_controllerChannel.get();
    m_context->activeController = [this] { return m_controllerChannel->controller(); };
    m_context->identifyPeer = [this](std::uint64_t connection, NodeId node) {
        if (connection != 0 && node >= 0)
            m_peerOf[connection] = node;
    };
    m_context->describeBroker = [this] { return describeBroker(m_config, *m_context->image); };
    m_sessions = std::make_unique<handlers::Sessions>(*m_context, m_config.durationMs("connections.max.idle.ms"));
    m_context->sessions = m_sessions.get();
    if (m_config.isBroker)
        m_sessions->hold();
    m_sessions->onClosed([this](std::uint64_t connection) { connectionClosed(connection); });
}

void Node::Impl::buildMetadataFollower() {
    MetadataFollower::Callbacks callbacks;
    callbacks.beforeReplicas = [this](const metadata::MetadataImage& image) {
        if (m_links)
            m_links->update(image);
    };
    callbacks.firstReplicas = [this](replication::MetadataChanges all) {
        reportEmptiedPartitions(all);
        if (m_replicas)
            m_replicas->applyFirst(std::move(all));
        m_seams.scheduler.post([this, alive = m_alive] {
            if (*alive)
                m_socketServer->admitWaiting();
        });
    };
    callbacks.replicas = [this](replication::MetadataChanges changes) {
        if (m_replicas)
            m_replicas->apply(std::move(changes));
    };
    callbacks.reconfigure = [this](const std::string& topic) {
        m_effectNotice.look(settings::Scope::Topic, m_context->image->config(metadata::ResourceType::Topic, topic));
        if (m_replicas)
            m_replicas->reconfigure(topic);
    };
    callbacks.brokerSettings = [this] {
        for (const auto& broker : {std::string(), std::to_string(m_config.nodeId)})
            m_effectNotice.look(settings::Scope::Broker,
                                m_context->image->config(metadata::ResourceType::Broker, broker));
        applyQuotaSettings(m_config, m_topicConfigs, *m_context);
        m_logs->setCleaner(m_topicConfigs.cleaner(*m_context->image));
        m_logs->setProducerExpiration(
            settings::wholeNumber(m_topicConfigs.ofBroker(*m_context->image, "producer.id.expiration.ms")).value_or(0));
        m_context->settings.transactionVerification =
            m_topicConfigs.ofBroker(*m_context->image, "transaction.partition.verification.enable") != "false";
    };
    callbacks.groups = [this](const std::vector<std::string>& deleted) {
        if (!m_groups)
            return;
        const auto* topic = m_context->image->topic(kOffsetsTopic);
        m_groups->setPartitionCount(topic != nullptr ? static_cast<std::int32_t>(topic->partitions.size()) : 0);
        if (!deleted.empty())
            m_groups->topicsDeleted(deleted);
        m_transactions->recheck();
        m_shareState->imageChanged(!deleted.empty());
        m_sharePartitions->imageChanged();
    };
    callbacks.brokerBack = [this](NodeId node) {
        if (m_replicas)
            m_replicas->peerBack(node);
        if (m_transactions)
            m_transactions->recheck();
    };
    callbacks.loaded = [this](Offset offset) {
        if (!m_lifecycle)
            return;
        m_lifecycle->loaded(offset);
        registerWhenLoaded(offset);
    };
    callbacks.controller = [this](NodeId controller) {
        if (const auto endpoint = m_raft->endpointOf(controller))
            m_controllerChannel->setEndpoint(controller, *endpoint);
        m_controllerChannel->setController(controller);
        if (m_lifecycle)
            m_lifecycle->controllerChanged();
        if (!m_config.isBroker && controller != kNoNode)
            signalReady();
    };
    m_follower = std::make_unique<MetadataFollower>(m_config.nodeId, *m_context, std::move(callbacks));
    m_loader.addPublisher(m_follower.get());
}

std::size_t Node::Impl::storedVoterCount() {
    const auto stored = m_raftLog->storedVoters();
    return stored && !stored->empty() ? stored->size() : m_config.voters.size();
}

Result<void> Node::Impl::repairQuorum(storage::Log& log) {
    if (!TRY(repairQuorumFiles(m_config, {m_seams.disk, log, *m_store, m_logs->metadataDamaged(), storedVoterCount()})))
        return {};
    // The log may end before its snapshot now. A damaged snapshot was passed over before, and still is.
    const auto loaded = m_raftLog->loadSnapshot();
    return loaded || loaded.error().code == ErrorCode::Corrupt ? Result<void>{} : loaded;
}

void Node::Impl::buildBroker() {
    m_links = std::make_unique<ReplicationLinks>(m_security.networkFor(m_config.interBrokerListener, m_seams.network),
                                                 m_seams.scheduler, *m_controllerChannel, m_config.interBrokerListener,
                                                 m_security.linkSecret());
    m_links->onFact([this](NodeId node, PeerChannel::Fact fact) { brokerFact(node, fact); });
    m_context->peers = m_links.get();
    auto settings = replicaSettings(m_config);
    settings.doubtAtStart = doubtAtStart(m_config, m_seams.disk, *m_logs);
    m_replicas = std::make_unique<replication::ReplicaManager>(
        replication::ReplicaManager::Seams{
            .scheduler = m_seams.scheduler,
            .logs = *m_logs,
            .peers = *m_links,
            .controller = *m_links,
            .self = m_config.nodeId,
            .clusterId = m_logs->clusterId(),
            .selfEpoch = [this] { return m_lifecycle ? m_lifecycle->epoch() : BrokerEpoch{-1}; },
            .eligible =
                [this](NodeId node, BrokerEpoch epoch) {
                    const auto* broker = m_context->image->broker(node);
                    return broker != nullptr && broker->active() && (epoch < 0 || broker->epoch == epoch);
                },
            .logConfig =
                [this](const std::string& topic) { return m_topicConfigs.logConfig(*m_context->image, topic); },
            .minInsyncReplicas =
                [this](const std::string& topic) { return m_topicConfigs.minInsyncReplicas(*m_context->image, topic); },
            .leaveInSyncSets =
                [this] {
                    if (m_lifecycle)
                        m_lifecycle->reregister();
                },
            .topicSetting =
                [this](const std::string& topic, std::string_view name) {
                    return m_context->image->topicConfig(topic, name).value_or("");
                },
            .registered = [this](NodeId node) { return m_context->image->broker(node) != nullptr; }},
        settings);
    m_context->replicas = m_replicas.get();
    m_context->settings.rackAwareFetching = m_config.text("replica.selector.class") == handlers::kRackAwareSelector;
    m_logs->onDamage([this](const TopicPartition& tp, Offset from) { m_replicas->damaged(tp, from); });
    m_groupLog = std::make_unique<GroupLog>(*m_context);
    m_groups = std::make_unique<groups::GroupCoordinator>(groupConfig(m_config), m_seams.scheduler, m_seams.random,
                                                          *m_groupLog);
    m_groups->setTopicExists([this](const std::string& topic) { return m_context->image->topic(topic) != nullptr; });
    m_groups->setCluster(std::make_unique<GroupClusterView>(m_context->image, m_topicConfigs));
    m_groups->addKind(groups::makeStreamsMembers);
    m_context->groups = m_groups.get();
    Network& peerNetwork = m_security.networkFor(m_config.interBrokerListener, m_seams.network);
    m_transactions = std::make_unique<TransactionParts>(m_config, *m_context, peerNetwork, m_security.linkSecret());
    m_shareState =
        std::make_unique<ShareStateParts>(m_config, m_topicConfigs, *m_context, peerNetwork, m_security.linkSecret());
    m_sharePartitions =
        std::make_unique<SharePartitionParts>(m_config, *m_context, peerNetwork, m_security.linkSecret());
    m_replicas->onRoleChange([this](const TopicPartition& tp, replication::Partition::Role role, LeaderEpoch epoch) {
        if (role != replication::Partition::Role::Leader)
            m_context->unreadableLogs.set(tp, false);
        m_transactions->roleChanged(tp, role, epoch);
        m_shareState->roleChanged(tp, role == replication::Partition::Role::Leader, epoch);
        if (tp.topic != kOffsetsTopic)
            return;
        if (role == replication::Partition::Role::Leader)
            m_groups->elected(tp.partition, epoch);
        else
            m_groups->resigned(tp.partition);
    });
}

Result<void> Node::Impl::buildController() {
    metadata::ControllerOptions options = controllerOptions(m_config, m_logs->clusterId());
    options.diskIgnoresCase =
        std::ranges::any_of(m_config.logDirs, std::bind_front(ignoresCase, std::ref(m_seams.disk)));
    options.diskReservesDeviceNames = m_seams.disk.reservesDeviceNames();
    auto records = firstRecords(m_config, m_seams.disk);
    if (!records && records.error().code == ErrorCode::Corrupt &&
        (m_raftLog->endOffset() > 0 || isEmptied(m_config, m_seams.disk))) {
        log::warning("node", "{} The cluster has started before and does not need it.", records.error().message);
        records = metadata::bootstrapRecords(m_config.givenValues());
    }
    if (!records)
        return std::unexpected(records.error());
    for (auto& record : *records)
        options.bootstrap.push_back(std::make_shared<const metadata::Record>(std::move(record)));
    m_controller = std::make_unique<metadata::QuorumController>(
        std::move(options),
        metadata::ControllerSeams{
            .scheduler = m_seams.scheduler,
            .random = m_seams.random,
            .raft = *m_raft,
            .probe = [this](const metadata::BrokerEndpoint& endpoint, std::function<void(bool)> result) {
                probeEndpoint(m_seams.network, {endpoint.host, endpoint.port},
                              [alive = m_alive, result = std::move(result)](bool refused) {
                                  if (*alive)
                                      result(refused);
                              });
            }});
    m_context->controller = m_controller.get();
    m_loader.addPublisher(m_controller.get());
    return {};
}

} // namespace broker::node
