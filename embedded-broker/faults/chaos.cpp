#include "embedded-broker/faults/chaos.h"

#include "embedded-broker/faults/words.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <numeric>

namespace broker::faults {

namespace {

/// Kafka's broker.session.timeout.ms. A broker that is away for longer loses its partitions.
constexpr Duration kKafkaSession = seconds(9);

/// Clients retry all of these by themselves. The first three matter to every producer, so chaos begins with one.
constexpr std::size_t kOpeningFaults = 3;
constexpr std::array<std::string_view, 12> kClientFaults{
    "lose-response Produce --times 1",
    "error Produce REQUEST_TIMED_OUT --times 1",
    "error Produce NOT_LEADER_OR_FOLLOWER --times 2",
    "error Produce NOT_ENOUGH_REPLICAS --times 2",
    "hold Produce 300ms --times 1",
    "lose-response Fetch --times 1",
    "error Fetch NOT_LEADER_OR_FOLLOWER --times 2",
    "error OffsetCommit COORDINATOR_LOAD_IN_PROGRESS --times 1",
    "lose-response EndTxn --times 1",
    "delay 100ms",
    "disconnect --times 2",
    "disconnect",
};

/// At which of the next matching requests a crash or an abort comes. A short test has only one such request.
constexpr std::array kRequestCounts{"1", "1", "1", "2", "3", "4"};

const char* drawRequestCount(Random& random) {
    return kRequestCounts[random.below(kRequestCounts.size())];
}

bool hasBroker(const std::vector<NodeId>& brokers, NodeId broker) {
    return std::ranges::find(brokers, broker) != brokers.end();
}

Words leaderMove(const ChaosTurn& turn, const ClusterView& cluster) {
    std::vector<const ClusterView::Partition*> movable;
    for (const auto& partition : cluster.partitions)
        if (partition.isr.size() > 1 && !partition.name.topic.starts_with('_'))
            movable.push_back(&partition);
    if (movable.empty())
        return {};
    const TopicPartition& name = movable[turn.pick % movable.size()]->name;
    return {"move-leader", fmt::format("{}:{}", name.topic, name.partition)};
}

/// Returns no words if the cluster has nothing that the turn could affect safely.
Words clusterFault(const ChaosTurn& turn, const ClusterView& cluster) {
    using Kind = ChaosTurn::Kind;
    if (!cluster.isWhole || cluster.brokers.empty())
        return {};
    const auto& groups = cluster.groups;
    const std::string group = groups.empty() ? "" : groups[turn.pick % groups.size()];
    const std::string lasts = durationWord(turn.lasts);
    std::vector<NodeId> spare;
    for (const auto& broker : cluster.brokers)
        if (turn.kind == Kind::SlowDisk || canSpare(cluster, broker.id))
            spare.push_back(broker.id);
    const std::string broker = spare.empty() ? "" : std::to_string(spare[turn.pick % spare.size()]);
    // The parser refuses an empty group or broker.
    switch (turn.kind) {
    case Kind::Client:
        break;
    case Kind::MoveLeader:
        return leaderMove(turn, cluster);
    case Kind::Rebalance:
        return {"rebalance", group};
    case Kind::MoveCoordinator:
        return {"move-coordinator", cluster.internalReplicas > 1 ? group : ""};
    case Kind::Loading:
        return {"loading", group, lasts};
    case Kind::SlowDisk:
        return {"disk", broker, "slow", "50ms", "--for", lasts};
    case Kind::Restart:
        return {"restart", broker};
    case Kind::Kill:
        return {"kill", broker, "--for", lasts};
    case Kind::Pause:
        return {"pause", broker, "--for", lasts};
    case Kind::Cut:
        return {"cut", broker, "--for", lasts};
    }
    return {};
}

bool keepsQuorumWithout(const std::vector<ClusterView::Broker>& brokers, NodeId broker) {
    const auto voters = std::ranges::count_if(brokers, &ClusterView::Broker::votes);
    const auto left = std::ranges::count_if(brokers, [&](const auto& each) { return each.votes && each.id != broker; });
    return left > voters / 2;
}

} // namespace

bool canSpare(const ClusterView& cluster, NodeId broker) {
    if (!cluster.isWhole || !keepsQuorumWithout(cluster.brokers, broker) ||
        cluster.internalReplicas <= std::max(cluster.internalMinIsr, 1))
        return false;
    return std::ranges::all_of(cluster.partitions, [broker](const ClusterView::Partition& partition) {
        // A replica that lags suggests that the internal topics, which are not listed, lag too.
        return partition.isr.size() == partition.replicas.size() &&
               (!hasBroker(partition.isr, broker) || std::ssize(partition.isr) > std::max(partition.minIsr, 1));
    });
}

ChaosPlan::ChaosPlan(std::uint64_t seed)
    : m_random(makeSeededRandom(seed)) {}

ChaosTurn ChaosPlan::next() {
    if (m_turns.empty())
        planRound();
    const ChaosTurn turn = m_turns.front();
    m_turns.pop_front();
    return turn;
}

Duration ChaosPlan::draw(std::int64_t minMs, std::int64_t maxMs) {
    return milliseconds(10 * m_random->between(minMs / 10, maxMs / 10));
}

void ChaosPlan::planTurn(ChaosTurn::Kind kind, Duration lasts) {
    // Every fault of clients has its turn before any has a second one.
    auto& unused = m_unusedClientFaults;
    if (unused.empty()) {
        unused.resize(kClientFaults.size());
        std::iota(unused.begin(), unused.end(), std::size_t{0});
    }
    const auto position = m_random->below(m_time == Duration{} ? kOpeningFaults : unused.size());
    m_turns.push_back({m_time, kind, lasts, unused[position], m_random->next()});
    if (kind == ChaosTurn::Kind::Client)
        unused.erase(unused.begin() + static_cast<std::ptrdiff_t>(position));
}

void ChaosPlan::planRound() {
    using enum ChaosTurn::Kind;
    static constexpr std::array light{MoveLeader,      MoveLeader, MoveLeader, Rebalance,
                                      MoveCoordinator, Loading,    SlowDisk};
    static constexpr std::array outages{Restart, Kill, Pause, Cut};
    for (std::int64_t turn = 0, count = m_random->between(5, 7); turn < count; ++turn) {
        if (turn % 2 == 0)
            planTurn(Client, seconds(2));
        else
            planTurn(light[m_random->below(light.size())], seconds(1));
        m_time += draw(400, 1000);
    }
    m_time += seconds(1);
    const auto outage = outages[m_random->below(outages.size())];
    const bool outlastsSession = outage != Restart && m_random->below(3) == 0;
    const Duration lasts = draw(1000, 3000) + (outlastsSession ? kKafkaSession : Duration{});
    planTurn(outage, lasts);
    m_time += lasts + draw(5000, 8000);
}

Rule chaosRule(const ChaosTurn& turn, const ClusterView& cluster) {
    if (auto rule = parseRule(clusterFault(turn, cluster)))
        return std::move(*rule);
    std::string line(kClientFaults.at(turn.clientFault));
    if (line != "disconnect")
        line += " --for " + durationWord(std::min<Duration>(turn.lasts, seconds(2)));
    return parseRule(splitWords(line).value()).value();
}

std::vector<Rule> crashRules(const std::string& service, Random& random) {
    static constexpr std::array moments{"Fetch", "OffsetCommit", "Produce", "EndTxn"};
    const std::uint64_t certain = random.below(moments.size() - 1); // Few services use transactions.
    std::vector<Rule> rules;
    for (std::size_t i = 0; i < moments.size(); ++i)
        if (random.below(3) == 0 || i == certain)
            rules.push_back(parseRule({"crash", service, moments[i], "--nth", drawRequestCount(random)}).value());
    return rules;
}

Rule abortRule(Random& random) {
    return parseRule({"error", "TxnOffsetCommit", "ILLEGAL_GENERATION", "--nth", drawRequestCount(random)}).value();
}

} // namespace broker::faults
