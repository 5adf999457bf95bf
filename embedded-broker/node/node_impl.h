#pragma once
// The parts of a Node. node_assembly.cpp builds and connects them; node.cpp starts and stops them.

#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/handlers/session.h"
#include "embedded-broker/metadata/metadata_loader.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/node/broker_lifecycle.h"
#include "embedded-broker/node/group_log.h"
#include "embedded-broker/node/ignored_settings_logger.h"
#include "embedded-broker/node/metadata_follower.h"
#include "embedded-broker/node/node.h"
#include "embedded-broker/node/quorum_transport.h"
#include "embedded-broker/node/replication_links.h"
#include "embedded-broker/node/security_setup.h"
#include "embedded-broker/node/share_partition_parts.h"
#include "embedded-broker/node/share_state_parts.h"
#include "embedded-broker/node/socket_server.h"
#include "embedded-broker/node/topic_config.h"
#include "embedded-broker/node/transaction_parts.h"
#include "embedded-broker/node/voter_replacement.h"
#include "embedded-broker/raft/storage_raft_log.h"
#include "embedded-broker/raft/wire.h"
#include "embedded-broker/storage/log_manager.h"

#include <map>
#include <set>

namespace broker::node {

class Node::Impl {
public:
    Impl(BrokerConfig config, NodeSeams seams)
        : m_config(std::move(config))
        , m_seams(std::move(seams))
        , m_table(handlers::allHandlers(m_config.isBroker))
        , m_topicConfigs(m_config.nodeId, m_config.givenValues()) {}

    ~Impl() {
        *m_alive = false;
        detach();
        if (m_context)
            m_context->order.close();
    }

    Result<void> start();
    void stop(StopScope scope);

    std::function<void()> ready;
    std::function<void(bool)> unreadableLogs;
    std::function<void(Result<void>)> stopped;

private:
    // --- assembling: node_assembly.cpp -------------------------------------------------------------------------------
    Result<void> buildQuorum();
    void buildSessions();
    void buildMetadataFollower();
    std::size_t storedVoterCount();
    Result<void> repairQuorum(storage::Log& log);
    void buildBroker();
    [[nodiscard]] Network& quorumNetwork() const {
        return m_security.networkFor(m_config.controllerListenerNames.front(), m_seams.network);
    }

    Result<void> buildController();

    // --- starting ----------------------------------------------------------------------------------------------------
    void startBroker();
    /// A broker that claims to have all it had when it was last heard of compares that first with what the metadata say
    /// of it, up to where it knew them.
    void registerWhenLoaded(Offset offset);
    /// Partitions that have been led from here before, have no other replica, and are gone from the disk.
    void reportEmptiedPartitions(const replication::MetadataChanges& all);
    /// After its disk was replaced: until it has the quorum's log again, and whatever happens meanwhile, each start
    /// must know that it may not vote.
    void watchFilling();
    void forgetInPool(Result<void> (*forget)(const BrokerConfig&, Disk&));
    /// Whoever waits for this node expects its partitions to be served, and its replicas to be in sync.
    void signalReadyOnceSettled(Instant latest);
    void signalReady();

    // --- facts
    // ---------------------------------------------------------------------------------------------------------
    /// What a quorum connection says of a controller's process; in a combined node that is also the broker.
    void peerFact(NodeId node, PeerChannel::Fact fact);
    /// Answers that wait to know whether a peer lives look again when no suspicion is left.
    void suspicionEnds();
    /// When the whole cluster stops, the last nodes have no controller to ask.
    void stopWithoutQuorum();
    void brokerFact(NodeId node, PeerChannel::Fact fact);
    void connectionClosed(std::uint64_t connection);

    // --- stopping
    // --------------------------------------------------------------------------------------------------------
    void leaveQuorum();
    void detach() {
        if (const auto attach = std::exchange(m_seams.attach, nullptr))
            attach(nullptr);
    }
    /// In a turn of its own: everything on this call stack belongs to what is closed here.
    void closeAll();
    /// Nothing more may be acknowledged: the process ends, and recovers from its disk when it is started again.
    void fatal(const Error& error);
    void finish(Result<void> result);

    BrokerConfig m_config;
    NodeSeams m_seams;
    handlers::HandlerTable m_table;
    TopicConfigs m_topicConfigs;
    IgnoredSettingsLogger m_effectNotice;
    raft::WireFacts m_wire;
    std::map<std::uint64_t, NodeId> m_peerOf; ///< who is at the other end of incoming connections
    std::set<NodeId> m_deadVoters;            ///< whose processes are known to be gone
    Offset m_metadataEndAtStart = 0;          ///< of the quorum's log on this disk
    bool m_registers = false;                 ///< the broker has begun to
    std::string m_lossNotice;
    bool m_ready = false;
    bool m_stopping = false;
    bool m_finished = false;
    std::optional<Error> m_failure;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);

    // In order of building; destroyed the other way round.
    SecuritySetup m_security;
    std::unique_ptr<storage::LogManager> m_logs;
    std::unique_ptr<handlers::BrokerContext> m_context;
    metadata::MetadataLoader m_loader{&m_seams.scheduler};
    std::unique_ptr<raft::StorageRaftLog> m_raftLog;
    std::unique_ptr<raft::FileElectionStore> m_store;
    std::unique_ptr<QuorumTransport> m_transport;
    std::unique_ptr<raft::RaftDriver> m_raft;
    std::unique_ptr<metadata::SnapshotGenerator> m_snapshots;
    std::unique_ptr<ControllerChannel> m_controllerChannel;
    std::unique_ptr<VoterReplacement> m_replacement;
    std::unique_ptr<handlers::Sessions> m_sessions;
    std::unique_ptr<MetadataFollower> m_follower;
    std::unique_ptr<ReplicationLinks> m_links;
    std::unique_ptr<replication::ReplicaManager> m_replicas;
    std::unique_ptr<GroupLog> m_groupLog;
    std::unique_ptr<groups::GroupCoordinator> m_groups;
    std::unique_ptr<TransactionParts> m_transactions;
    std::unique_ptr<ShareStateParts> m_shareState;
    std::unique_ptr<SharePartitionParts> m_sharePartitions;
    std::unique_ptr<metadata::QuorumController> m_controller;
    std::unique_ptr<BrokerLifecycle> m_lifecycle;
    std::unique_ptr<SocketServer> m_socketServer;
};

} // namespace broker::node
