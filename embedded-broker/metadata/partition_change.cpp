#include "embedded-broker/metadata/partition_change.h"

#include <algorithm>

namespace broker::metadata {

namespace {

bool contains(const std::vector<NodeId>& list, NodeId node) { return std::ranges::find(list, node) != list.end(); }

struct Chosen {
    NodeId leader = kNoLeader;
    bool fromElr = false;
    bool unclean = false;
    bool lastKnown = false;
};

/// A partition that lost its last in-sync replica before the feature was turned off still depends on its eligible ones.
bool usesEligibleReplicas(const PartitionState& partition, const PartitionChangeOptions& options) {
    return options.elrEnabled || partition.isr.empty();
}

Chosen chooseLeader(const PartitionState& partition, const std::vector<NodeId>& isr, const PartitionChangeOptions& options) {
    const auto inSync = [&](NodeId node) { return contains(isr, node) && options.mayLead(node); };
    if (options.election == Election::Preferred && !partition.replicas.empty() && inSync(partition.replicas.front()))
        return {partition.replicas.front()};
    if (partition.leader != kNoLeader && inSync(partition.leader))
        return {partition.leader};
    for (const NodeId node : partition.replicas)
        if (inSync(node))
            return {node};
    if (usesEligibleReplicas(partition, options)) {
        for (const NodeId node : partition.replicas)
            if (contains(partition.elr, node) && !options.uncleanReplicas.contains(node) && options.mayLead(node))
                return {node, true};
        // Nobody is known to have everything any more. Once all replicas are back, the last leader compares their logs.
        const auto down = [&](NodeId node) {
            return options.registered && options.registered(node) && !options.mayLead(node);
        };
        if (isr.empty() && partition.elr.empty() && partition.lastKnownElr.size() == 1 &&
            options.mayLead(partition.lastKnownElr.front()) &&
            (options.election == Election::Unclean || std::ranges::none_of(partition.replicas, down)))
            return {partition.lastKnownElr.front(), false, true, true};
    }
    if (options.election == Election::Unclean)
        for (const NodeId node : partition.replicas)
            if (options.mayLead(node))
                return {node, false, true};
    return {};
}

/// The change of a partition whose replicas stay the same.
std::optional<protocol::PartitionChangeRecord> changeLeaderAndIsr(const Uuid& topicId, PartitionIndex index,
                                                                  const PartitionState& partition,
                                                                  const PartitionChangeOptions& options) {
    protocol::PartitionChangeRecord record;
    record.topicId = topicId;
    record.partitionId = index;
    bool changed = false;

    std::vector<NodeId> isr;
    for (const NodeId node : options.targetIsr)
        if (!options.uncleanReplicas.contains(node))
            isr.push_back(node);
    Chosen chosen = chooseLeader(partition, isr, options);
    chosen.unclean = chosen.unclean || (options.acceptsLoss && chosen.leader != kNoLeader);
    if (chosen.fromElr && !contains(isr, chosen.leader))
        isr = {chosen.leader};
    if (chosen.unclean)
        isr = {chosen.leader};
    if (isr.empty() && !options.elrEnabled)
        isr = partition.isr; // the last in-sync replica is never forgotten

    const bool lossAccepted =
        options.acceptsLoss || (chosen.unclean && (!chosen.lastKnown || options.election == Election::Unclean));

    // An unclean election starts an epoch even if the leader stays, because followers know it by that epoch.
    if (chosen.leader != partition.leader || chosen.unclean) {
        record.leader = chosen.leader;
        changed = true;
    }
    if (chosen.unclean && partition.leaderRecoveryState != kRecovering) {
        record.leaderRecoveryState = kRecovering;
        changed = true;
    }
    if (options.recoveryState && *options.recoveryState != partition.leaderRecoveryState && !chosen.unclean) {
        record.leaderRecoveryState = *options.recoveryState;
        changed = true;
    }
    if (isr != partition.isr) {
        record.isr = isr;
        changed = true;
    }

    if (usesEligibleReplicas(partition, options)) {
        const auto minIsr = std::min<std::size_t>(static_cast<std::size_t>(std::max(options.minIsr, 1)), partition.replicas.size());
        std::vector<NodeId> elr;
        std::vector<NodeId> lastKnown;
        if (isr.size() < (options.elrEnabled ? minIsr : 1) && !chosen.unclean) {
            for (const auto* from : {&partition.elr, &partition.isr})
                for (const NodeId node : *from)
                    if (!contains(isr, node) && !contains(elr, node) && !options.uncleanReplicas.contains(node))
                        elr.push_back(node);
            if (isr.empty() && elr.empty()) {
                if (partition.leader != kNoLeader)
                    lastKnown = {partition.leader};
                else
                    lastKnown = partition.lastKnownElr;
            }
            if (isr.empty() && lastKnown.empty() && elr.empty() && !partition.elr.empty())
                lastKnown = {partition.elr.front()};
            // The last of a row of brokers that came back uncleanly, one after the other: without it nobody could ever
            // lead again.
            if (isr.empty() && lastKnown.empty() && elr.empty() && !partition.isr.empty())
                lastKnown = {partition.isr.front()};
        }
        const bool recoveryGoesOn = partition.recoversFromAllReplicas() && options.recoveryState != kRecovered;
        if ((chosen.lastKnown || recoveryGoesOn) && !lossAccepted && lastKnown.empty() && partition.replicas.size() > 1)
            lastKnown = chosen.leader == kNoLeader ? partition.lastKnownElr : std::vector{chosen.leader};
        if (elr != partition.elr) {
            record.eligibleLeaderReplicas = elr;
            changed = true;
        }
        if (lastKnown != partition.lastKnownElr) {
            record.lastKnownElr = lastKnown;
            changed = true;
        }
    } else { // Both lists may be left from a time with the feature.
        if (chosen.unclean && !partition.lastKnownElr.empty())
            record.lastKnownElr.emplace();
        if (!partition.elr.empty())
            record.eligibleLeaderReplicas.emplace();
    }
    if (!changed)
        return std::nullopt;
    return record;
}

/// Elects among the new replicas only, so that a removed one is neither in sync nor eligible afterwards.
protocol::PartitionChangeRecord changeReplicas(const Uuid& topicId, PartitionIndex index,
                                               const PartitionState& partition, const Assignment& next,
                                               PartitionChangeOptions options) {
    PartitionState narrowed = partition;
    narrowed.replicas = next.replicas;
    narrowed.isr = next.retain(partition.isr);
    narrowed.elr = next.retain(partition.elr);
    narrowed.lastKnownElr = next.retain(partition.lastKnownElr);
    options.targetIsr = next.retain(options.targetIsr);

    auto record = changeLeaderAndIsr(topicId, index, narrowed, options).value_or(protocol::PartitionChangeRecord{});
    record.topicId = topicId;
    record.partitionId = index;
    const auto setIfChanged = [](auto& field, const std::vector<NodeId>& before, const std::vector<NodeId>& after) {
        if (!field && before != after)
            field = after;
    };
    setIfChanged(record.isr, partition.isr, narrowed.isr);
    setIfChanged(record.eligibleLeaderReplicas, partition.elr, narrowed.elr);
    setIfChanged(record.lastKnownElr, partition.lastKnownElr, narrowed.lastKnownElr);
    setIfChanged(record.replicas, partition.replicas, next.replicas);
    setIfChanged(record.addingReplicas, partition.addingReplicas, next.adding);
    setIfChanged(record.removingReplicas, partition.removingReplicas, next.removing);
    if (record.replicas) {
        auto& directories = record.directories.emplace();
        for (const NodeId node : next.replicas) {
            const bool isNew = !partition.hasReplica(node) && options.defaultDirectory;
            directories.push_back(isNew ? options.defaultDirectory(node) : partition.directoryOf(node));
        }
    }
    // A removed replica deletes its log. The new leader epoch voids what it had acknowledged, should it be added again.
    if (record.leader == kNoLeaderChange && next.retain(partition.replicas) != partition.replicas)
        record.leader = partition.leader;
    return record;
}

} // namespace

std::optional<protocol::PartitionChangeRecord> changePartition(const Uuid& topicId, PartitionIndex index,
                                                               const PartitionState& partition,
                                                               const PartitionChangeOptions& options) {
    if (options.assignment || partition.reassigning()) {
        const Assignment current = Assignment::of(partition);
        const Assignment wanted = options.assignment.value_or(current);
        auto isr = options.targetIsr;
        std::erase_if(isr, [&](NodeId node) { return options.uncleanReplicas.contains(node); });
        const NodeId survivor = soleSurvivor(wanted, isr);
        const bool mayComplete = survivor == kNoNode || options.confirmedReplicas.contains(survivor);
        if (const Assignment next = mayComplete ? completeReassignment(wanted, isr).value_or(wanted) : wanted;
            next != current)
            return changeReplicas(topicId, index, partition, next, options);
    }
    return changeLeaderAndIsr(topicId, index, partition, options);
}

void forgetEligibleReplicas(const TopicImage& topic, std::vector<Record>& out) {
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
        if (topic.partitions[i]->isr.empty() || topic.partitions[i]->elr.empty())
            continue;
        protocol::PartitionChangeRecord record;
        record.topicId = topic.id;
        record.partitionId = static_cast<PartitionIndex>(i);
        record.eligibleLeaderReplicas.emplace();
        out.emplace_back(std::move(record));
    }
}

namespace {

std::string_view rackOf(const Racks& racks, NodeId node) {
    const auto found = racks.find(node);
    return found == racks.end() ? std::string_view() : std::string_view(found->second);
}

/// The first broker of each rack, then the second of each, and so on.
std::vector<NodeId> alternatingRacks(std::vector<NodeId> nodes, const Racks& racks) {
    std::map<std::string_view, int> seen;
    std::map<NodeId, int> round;
    for (const NodeId node : nodes)
        round[node] = seen[rackOf(racks, node)]++;
    std::ranges::stable_sort(nodes, {}, [&](NodeId node) { return std::pair(round[node], rackOf(racks, node)); });
    return nodes;
}

} // namespace

std::vector<std::vector<NodeId>> placeReplicas(const std::vector<NodeId>& active, const std::vector<NodeId>& fenced,
                                               const Racks& racks, std::int32_t count, std::int16_t replicationFactor,
                                               Random& random) {
    const auto ring = alternatingRacks(active, racks);
    const auto brokers = ring.size();
    const auto start = static_cast<std::size_t>(random.below(brokers));
    auto shift = static_cast<std::size_t>(random.below(brokers));
    const std::size_t fencedStart = fenced.empty() ? 0 : static_cast<std::size_t>(random.below(fenced.size()));
    std::vector<std::vector<NodeId>> placed(static_cast<std::size_t>(std::max(count, 0)));
    std::vector<NodeId> candidates;
    for (std::size_t i = 0; i < placed.size(); ++i) {
        if (i > 0 && i % brokers == 0)
            ++shift;
        const std::size_t first = (start + i) % brokers;
        candidates.clear();
        for (std::size_t j = 0; j + 1 < brokers; ++j)
            candidates.push_back(ring[(first + 1 + (shift + j) % (brokers - 1)) % brokers]);
        for (std::size_t j = 0; j < fenced.size(); ++j)
            candidates.push_back(fenced[(fencedStart + i + j) % fenced.size()]);
        auto& replicas = placed[i];
        replicas.push_back(ring[first]);
        const auto inSameRack = [&](NodeId node) {
            return std::ranges::count(replicas, rackOf(racks, node), [&](NodeId each) { return rackOf(racks, each); });
        };
        while (std::cmp_less(replicas.size(), replicationFactor)) {
            const auto best = std::ranges::min_element(candidates, {}, inSameRack);
            replicas.push_back(*best);
            candidates.erase(best);
        }
    }
    return placed;
}

} // namespace broker::metadata
