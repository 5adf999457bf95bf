#pragma once
// The default chaos: an endless series of faults that a correct application survives. The seed alone fixes when each
// turn comes and what it tries. The cluster's state decides only which partition or group is meant, and whether a
// milder fault has to take the turn.

#include "embedded-broker/base/random.h"
#include "embedded-broker/faults/rule.h"

#include <deque>

namespace broker::faults {

/// What is known of the cluster when a turn comes.
struct ClusterView {
    struct Broker {
        NodeId id = kNoNode;
        bool votes = false;
    };
    struct Partition {
        TopicPartition name = {};
        NodeId leader = kNoNode;
        std::vector<NodeId> replicas = {};
        std::vector<NodeId> isr = {};
        int minIsr = 1;
    };

    std::vector<Broker> brokers = {};
    std::vector<Partition> partitions = {}; ///< Of user topics, sorted.
    std::vector<std::string> groups = {};   ///< Those that have members, sorted.
    std::vector<std::string> stableGroups = {};
    /// Every broker runs and has answered, the partitions are all listed, and no other fault affects a broker.
    bool isWhole = false;
    int internalReplicas = 1; ///< Of the topics that hold offsets and transactions.
    int internalMinIsr = 1;
};

/// Whether the quorum, and every partition's minimum of in-sync replicas, hold without this broker.
bool canSpare(const ClusterView& cluster, NodeId broker);

struct ChaosTurn {
    enum class Kind { Client, MoveLeader, Rebalance, MoveCoordinator, Loading, SlowDisk, Restart, Kill, Pause, Cut };

    Duration at{}; ///< Since the clock started.
    Kind kind = Kind::Client;
    Duration lasts{};
    std::size_t clientFault = 0; ///< Which fault of clients it is, or which one replaces it.
    std::uint64_t pick = 0;      ///< Chooses the broker, partition or group.
    bool operator==(const ChaosTurn&) const = default;
};

/// A round has several light faults, then the outage of one broker, and then a quiet period.
class ChaosPlan {
public:
    explicit ChaosPlan(std::uint64_t seed);
    ChaosTurn next();

private:
    void planRound();
    void planTurn(ChaosTurn::Kind kind, Duration lasts);
    Duration draw(std::int64_t minMs, std::int64_t maxMs);

    std::unique_ptr<Random> m_random;
    Duration m_time{};
    std::deque<ChaosTurn> m_turns;
    std::vector<std::size_t> m_unusedClientFaults;
};

/// The fault of a turn. It always ends by itself.
Rule chaosRule(const ChaosTurn& turn, const ClusterView& cluster);

/// Crashes and aborts come in rounds of their own, so that a seed gives the same other faults with and without them.
inline constexpr Duration kCrashRound = seconds(15);
/// The crashes of one service in one round. Each waits for a fetch, a commit or a write, however long that takes.
std::vector<Rule> crashRules(const std::string& service, Random& random);
/// Makes one transaction of a round fail as after a rebalance, so that the application itself has to abort it and go
/// back. Libraries retry all other faults of the chaos unseen.
Rule abortRule(Random& random);

} // namespace broker::faults
