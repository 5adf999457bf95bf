#pragma once
// Simulated nodes and a small client, for tests that follow a fixed schedule. The client produces with acks=all or 1,
// consumes, and remembers what was acknowledged (acks=all) and what was read.

#include "embedded-broker/node/peer_channel.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "tests/support/simulation/sim_nodes.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tests::simulation {

class SimCluster : public SimNodes {
public:
    SimCluster(std::uint64_t seed, ClusterOptions options);

    // --- the client ---------------------------------------------------------------------------------------------------------
    bool createTopic(Duration limit);
    /// One record to one of the partitions; its answer comes when it comes.
    void produce(std::size_t valueBytesMin = 0);
    void consume();              ///< reads on in one of the partitions, and remembers: what was read once is there for ever
    void refresh();              ///< asks somebody who leads
    [[nodiscard]] std::size_t acknowledged() const { return m_acknowledged.size(); }
    [[nodiscard]] bool everyPartitionLed() const;
    /// Reads every partition from the start and compares; empty = nothing is missing.
    std::string verify(Duration limit);
    /// For other clients: the way to a node, who leads a partition (0: nobody is known to), their time.
    broker::node::PeerChannel& channel(int node);
    [[nodiscard]] int leaderOf(int partition) const;
    [[nodiscard]] SimScheduler& clientScheduler() { return *m_clientScheduler; }
    [[nodiscard]] int partitions() const { return options().partitions; }

private:
    void fetchPartition(int partition, broker::Offset from);
    static broker::protocol::FetchRequest fetchRequest(int partition, broker::Offset from, std::int32_t maxWaitMs);
    /// A record at or above `from` was acknowledged or read.
    [[nodiscard]] bool promisedFrom(int partition, broker::Offset from) const;
    void remember(int partition, broker::Offset offset, const std::string& value);

    std::unique_ptr<SimScheduler> m_clientScheduler;
    std::unique_ptr<SimStack> m_clientStack;
    std::map<int, std::unique_ptr<broker::node::PeerChannel>> m_channels;
    std::map<int, int> m_leaders; ///< partition -> node
    std::map<std::pair<int, broker::Offset>, std::string> m_acknowledged;
    std::map<std::pair<int, broker::Offset>, std::string> m_consumed;
    std::map<int, broker::Offset> m_consumeFrom;
    std::set<int> m_consuming;
    std::map<std::pair<int, broker::Offset>, std::string> m_read;
    std::map<int, bool> m_readDone;
    std::uint64_t m_nextValue = 0;
    bool m_topicMade = false;
};

} // namespace tests::simulation
