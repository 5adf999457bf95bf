#pragma once
// What becomes of one partition when its in-sync set or its candidates change: who leads, who is in sync, who may lead later. Pure.

#include "embedded-broker/base/random.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/metadata/reassignment.h"
#include "embedded-broker/metadata/record.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace broker::metadata {

enum class Election : std::uint8_t {
    Online,    ///< keep the leader when it may lead, else the first replica in sync
    Preferred, ///< the first replica when it is in sync and may lead
    Unclean,   ///< as Online, but any living replica before nobody
};

struct PartitionChangeOptions {
    std::vector<NodeId> targetIsr;
    std::function<bool(NodeId)> mayLead;
    std::function<bool(NodeId)> registered; ///< whether fenced or not; without it, nobody who is down is waited for
    bool acceptsLoss = false;               ///< whoever is chosen counts as elected uncleanly
    Election election = Election::Online;
    std::int32_t minIsr = 1;
    bool elrEnabled = true;            ///< eligible.leader.replicas (KIP-966)
    std::set<NodeId> uncleanReplicas;  ///< came back without their last records: never in sync, never eligible
    std::set<NodeId> confirmedReplicas; ///< the leader has seen all committed records there since their last start
    std::optional<std::int8_t> recoveryState;
    std::optional<Assignment> assignment;         ///< starts or cancels a reassignment
    std::function<Uuid(NodeId)> defaultDirectory; ///< of a new replica; unassigned without it
};

/// Nothing when nothing changes. With eligible leader replicas the in-sync set may become empty: the last member stays
/// eligible, and leads again, without loss, when it is back. A reassignment completes with the first change that allows
/// it.
std::optional<protocol::PartitionChangeRecord> changePartition(const Uuid& topicId, PartitionIndex index, const PartitionState& partition,
                                                               const PartitionChangeOptions& options);

/// For when records may be committed without the eligible replicas. Partitions without a leader keep theirs: they
/// commit nothing, and need them for their next election.
void forgetEligibleReplicas(const TopicImage& topic, std::vector<Record>& out);

/// By broker. Brokers that are not listed count as one more rack.
using Racks = std::map<NodeId, std::string>;

/// Replicas for `count` partitions. Leaders are striped over the active brokers from a random start. Each further
/// replica goes to the next broker in a rack that has the fewest of the partition's replicas, shifted after every round
/// so that followers spread. A fenced broker is used only where no active one is as good.
/// Needs replicationFactor <= active + fenced and at least one active.
std::vector<std::vector<NodeId>> placeReplicas(const std::vector<NodeId>& active, const std::vector<NodeId>& fenced,
                                               const Racks& racks, std::int32_t count, std::int16_t replicationFactor,
                                               Random& random);

} // namespace broker::metadata
