#pragma once
// One node of a cluster: broker, controller or both, built from its settings and the seams of base/, so that it runs
// alike on real sockets and files and in a simulator. Loop thread only.
//
//   start():  lock the directories -> listen -> recover them (blocking) -> quorum -> register -> catch up -> unfenced
//   -> ready stop():   hand leaderships over (at most a second) -> leave the quorum -> everything on disk, the
//   clean-shutdown marker

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/network.h"
#include "embedded-broker/base/random.h"
#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/base/tls.h"
#include "embedded-broker/node/broker_config.h"

#include <functional>
#include <memory>

namespace broker::handlers {
struct BrokerContext;
}

namespace broker::storage {
struct LogManagerOptions;
}

namespace broker::node {

struct NodeSeams {
    Scheduler& scheduler;
    DiskPool& pool;
    Disk& disk;
    Network& network;
    Random& random;
    MakeTlsNetwork makeTls = nullptr; ///< null: listeners with TLS are refused
    DiskPool* checkPool = nullptr;    ///< for what takes processor time and no disk; null: `pool`
    /// For the lab. Called with the node's parts before it serves, and with null before they are destroyed.
    std::function<void(handlers::BrokerContext*)> attach = nullptr;
    /// For simulations, which need sizes and intervals that no setting offers.
    std::function<void(storage::LogManagerOptions&)> tuneLogs = nullptr;
};

enum class StopScope : std::uint8_t {
    Node,         ///< the others go on, and take over what it leads
    WholeCluster, ///< leaders and in-sync sets stay as they are, for the next start
};

class Node {
public:
    Node(BrokerConfig config, NodeSeams seams);
    ~Node(); ///< without stop(): as a crash
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    /// Registered, unfenced and known as such by its own metadata (a controller alone: a leader is known). Once.
    void onReady(std::function<void()> handler);
    /// Tells whether any coordinator on this node has failed to load its log, when that may have changed.
    void onUnreadableLogs(std::function<void(bool any)> handler);
    /// After stop(), or on a failure that ends the node (a disk that failed, a registration that is hopeless).
    void onStopped(std::function<void(Result<void>)> handler);

    /// Blocks for the disk only. After an error the node is of no use.
    Result<void> start();
    void stop(StopScope scope = StopScope::Node);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace broker::node
