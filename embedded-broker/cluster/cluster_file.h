#pragma once
// cluster.json: what a named cluster is, kept while it is down. And the places of everything that belongs to it.
// Pure apart from load and save.

#include "embedded-broker/base/data_clock.h"
#include "embedded-broker/cluster/cluster.h"

namespace broker::cluster {

/// In a cluster's directory once it has been rewound.
inline constexpr const char* kRewindMarksFile = "rewind-marks.json";

struct NodePlan {
    NodeId id = kNoNode;
    std::uint16_t port = 0;           ///< PLAINTEXT
    std::uint16_t controllerPort = 0; ///< CONTROLLER; kept free also for broker-only nodes
    bool controller = false;
    bool formatted = false;   ///< it has served: an unformatted directory is a lost disk from then on (disks.h)
    bool replaceDisk = false; ///< its next start formats an empty disk, and fills it from the others
};

/// A listener beside the one on localhost. Ports are the first node's; the others count up.
struct ExtraListener {
    std::string name;    ///< "EXTERNAL"
    std::string address; ///< where it listens
    std::uint16_t port = 0;
    std::string host; ///< what clients are told
    std::uint16_t hostPort = 0;
    bool operator==(const ExtraListener&) const = default;
};

struct ClusterFile {
    std::string name;
    Engine engine = Engine::Samsa;
    std::string kafkaHome;
    std::string clusterId; ///< as Kafka writes a Uuid
    bool ephemeral = false;
    bool secure = false;
    int replicationFactor = 1; ///< defaults for topics, fixed at creation so that every node says the same
    int minInsyncReplicas = 1;
    std::vector<std::pair<std::string, std::string>> settings;
    std::vector<ExtraListener> listeners;
    std::vector<NodePlan> nodes; ///< by id
    std::uint16_t registryPort = 0; ///< of its schema registry; 0 = it has none
    int logDirectories = 1;         ///< per node
    int racks = 0;                  ///< 0 = nodes have no broker.rack
    DataClock clock;                ///< How far the lab has aged the data.
    bool verbatim = false;          ///< Its only node gets `settings` and no defaults, as a container's does.
    bool openToAllUsers = false;    ///< Every user of this machine may connect (--listen 127.0.0.1).
};

/// Controller ports stand this far above the client ports; a block of twice as many belongs to a cluster.
inline constexpr int kControllerPortOffset = 10;
/// Between them: nine brokers leave it free.
inline constexpr int kRegistryPortOffset = 9;
inline constexpr int kPortBlock = 20;
inline constexpr int kFirstPort = 19092;
/// Above it Linux takes the ports of outgoing connections.
inline constexpr int kLastSearchedPort = 32767;

Result<void> checkName(const std::string& name);

struct ClusterPaths {
    std::string directory;
    std::string file() const { return directory + "/cluster.json"; }
    std::string lock() const { return directory + "/supervisor.lock"; }
    std::string supervisorLog() const { return directory + "/supervisor.log"; }
    std::string node(NodeId id) const { return directory + "/node-" + std::to_string(id); }
    std::string logDirectory(NodeId id) const { return node(id) + "/data"; }
    /// data, data-2, data-3...
    std::vector<std::string> logDirectories(NodeId id, int count) const;
    std::string logFile(NodeId id) const { return node(id) + "/broker.log"; }
    std::string properties(NodeId id) const { return node(id) + "/broker.properties"; }
    std::string registryLog() const { return directory + "/registry.log"; }
    std::string registryIds() const { return directory + "/registry-ids.json"; }
};
/// The socket's name within the directory. It is bound and connected through /proc/self/fd/N, so that a long path
/// (sun_path holds 108 bytes) needs no second place.
inline constexpr const char* kSocketName = "supervisor.sock";

/// NoSuchCluster: no such cluster. Corrupt: named, with what to do.
Result<ClusterFile> loadCluster(const ClusterPaths& paths, const std::string& name);
/// Written beside and renamed, so that a crash leaves the old one or the new one.
Result<void> saveCluster(const ClusterPaths& paths, const ClusterFile& file);

/// A new cluster's nodes, ports and defaults. `firstPort` is checked to leave room below 65536.
Result<ClusterFile> planCluster(const ClusterSpec& spec, std::uint16_t firstPort, std::string clusterId);
/// The node that `add` adds. OutOfRange: there are kBrokersMax already.
Result<NodePlan> planNextNode(const ClusterFile& file);
/// The ports that a cluster starting at `firstPort` may ever use.
std::vector<std::uint16_t> portsOfBlock(std::uint16_t firstPort);
/// Gives the cluster a schema registry or takes it away; port 0: as it was, or its own place among the cluster's ports.
void planRegistry(ClusterFile& file, bool wanted, std::uint16_t port);

/// The properties file of one node, by Kafka's names; `settings` come last and win.
/// `extra` (its security) comes before them.
std::string nodeProperties(const ClusterFile& file, const NodePlan& node, const ClusterPaths& paths,
                           const std::vector<std::pair<std::string, std::string>>& extra = {});

/// The status of a cluster whose supervisor does not run.
ClusterStatus stoppedStatus(const ClusterFile& file, const ClusterPaths& paths);

} // namespace broker::cluster
