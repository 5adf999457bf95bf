#pragma once
// The machines of a simulated cluster: real nodes (node::Node) on simulated sockets, disks and time.

#include "embedded-broker/node/format.h"
#include "embedded-broker/node/node.h"
#include "tests/support/foreign_disk.h"
#include "tests/support/simulation/sim_network.h"
#include "tests/support/simulation/sim_pool.h"

#include <map>
#include <memory>
#include <string>

namespace tests::simulation {

inline constexpr const char* kSimulatedClusterId = "simulationsimulations1";

inline std::uint16_t clientPort(int node) {
    return static_cast<std::uint16_t>(9100 + node);
}
/// Brokers have a listener of their own. The lab's faults spare whatever arrives there.
inline std::uint16_t peerPort(int node) {
    return static_cast<std::uint16_t>(9300 + node);
}
inline std::uint16_t controllerPort(int node) {
    return static_cast<std::uint16_t>(9200 + node);
}

struct ClusterOptions {
    int nodes = 3;
    int voters = 0; ///< The first nodes vote; 0 means all.
    int partitions = 2;
    int snapshotBytes =
        0; ///< Metadata between two snapshots, behind which the log is cut at once; 0 is Kafka's default.
    std::string logDirs = "/data";
    std::string settings = {}; ///< Further lines of each node's properties.
    Duration delayMin = broker::microseconds(50);
    Duration delayMax = broker::milliseconds(1);
    Duration diskMin = broker::microseconds(100);
    Duration diskMax = broker::milliseconds(2);
    std::function<void(broker::storage::LogManagerOptions&)> tuneLogs = nullptr;
    DiskRules diskRules = DiskRules::Linux;
};

class SimNodes {
public:
    SimNodes(std::uint64_t seed, ClusterOptions options);
    ~SimNodes();
    SimNodes(const SimNodes&) = delete;
    SimNodes& operator=(const SimNodes&) = delete;

    /// Called with a node's parts before it serves, and with null before they are destroyed.
    std::function<void(int node, broker::handlers::BrokerContext*)> onAttach;
    /// Called after a node has failed to start or has ended with an error. Without it, that is a violation.
    std::function<void(int node, const broker::Error&)> onFailure;

    void start(int node, broker::node::Unformatted unformatted = broker::node::Unformatted::New);
    void stop(int node, broker::node::StopScope scope); ///< Begins a clean stop.
    void kill(int node);                                ///< The page cache stays.
    void powerCut(int node);                            ///< What was not synced may be lost.
    void pause(int node);
    void resume(int node);
    void cut(int a, int b) { m_net.cut(a, b); }
    void heal() { m_net.heal(); }
    /// Adds a broker without a vote, and returns its ID. It does not run yet.
    int addNode();
    /// Applies from each node's next start on, and replaces what an earlier call has set.
    void changeSetting(const std::string& name, const std::string& value) { m_changedSettings[name] = value; }

    [[nodiscard]] bool running(int node) const { return m_nodes.at(node).node != nullptr; }
    [[nodiscard]] bool ready(int node) const { return m_nodes.at(node).ready; }
    [[nodiscard]] bool isVoter(int node) const { return node <= m_options.voters; }
    [[nodiscard]] int nodeCount() const { return m_options.nodes; }
    [[nodiscard]] const FakeDisk& disk(int node) const { return m_nodes.at(node).disk; }
    [[nodiscard]] FakeDisk& disk(int node) { return m_nodes.at(node).disk; }
    /// Null while the node does not run.
    [[nodiscard]] SimScheduler* scheduler(int node) { return m_nodes.at(node).scheduler.get(); }

    /// Both end early at a violation.
    void run(Duration time);
    bool runUntil(Duration limit, const std::function<bool()>& done);

    /// Only the first violation is kept.
    void broken(const std::string& what);
    [[nodiscard]] const std::string& violation() const { return m_violation; }
    [[nodiscard]] const ClusterOptions& options() const { return m_options; }
    [[nodiscard]] SimWorld& world() { return m_world; }
    [[nodiscard]] SimNet& net() { return m_net; }
    [[nodiscard]] std::uint64_t frames() const { return m_net.frames; } ///< Sent by anybody.

private:
    struct Process {
        FakeDisk disk;
        std::unique_ptr<broker::Disk> view; ///< What the node sees of it under another system's rules.
        std::unique_ptr<SimScheduler> scheduler;
        std::unique_ptr<broker::Random> random;
        std::unique_ptr<SimPool> pool;
        std::unique_ptr<SimStack> stack;
        std::unique_ptr<broker::node::Node> node;
        bool ready = false;
        std::optional<broker::Result<void>> exit; ///< The node has ended, and is taken apart after this task.
    };
    [[nodiscard]] std::string propertiesOf(int node) const;
    void equip(int node);
    bool step(Instant end);
    void reap(int node);
    void stopProcess(int node);

    ClusterOptions m_options;
    std::map<std::string, std::string> m_changedSettings;
    SimWorld m_world;
    SimNet m_net;
    std::map<int, Process> m_nodes;
    std::string m_violation;
};

} // namespace tests::simulation
