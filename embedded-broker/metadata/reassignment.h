#pragma once
// The steps of a partition reassignment (KIP-455). Pure. Moving [1, 2] to [2, 3]:
//
//     started     replicas [2, 3, 1], adding [3], removing [1]
//     completed   replicas [2, 3], once 3 is in sync
//     cancelled   replicas [2, 1]

#include "embedded-broker/metadata/metadata_image.h"

#include <optional>
#include <vector>

namespace broker::metadata {

struct Assignment {
    std::vector<NodeId> replicas = {}; ///< includes the adding and the removing ones
    std::vector<NodeId> adding = {};
    std::vector<NodeId> removing = {};

    [[nodiscard]] static Assignment of(const PartitionState& partition);
    [[nodiscard]] bool inProgress() const { return !adding.empty() || !removing.empty(); }
    /// The replication factor once the reassignment has completed.
    [[nodiscard]] std::size_t targetSize() const { return replicas.size() - removing.size(); }
    /// Those of `nodes` that are replicas, in their order.
    [[nodiscard]] std::vector<NodeId> retain(std::vector<NodeId> nodes) const;
    bool operator==(const Assignment&) const = default;
};

/// Replaces a reassignment in progress, if there is one.
[[nodiscard]] Assignment startReassignment(const PartitionState& partition, const std::vector<NodeId>& target);
/// Nothing while there is no reassignment, or while this in-sync set cannot do without the removing replicas.
[[nodiscard]] std::optional<Assignment> completeReassignment(const Assignment& current, const std::vector<NodeId>& isr);
/// The only in-sync replica that would be left if the reassignment removed replicas now, else kNoNode. It may have
/// restarted on an older copy of its disk, so the reassignment waits until the leader confirms its log.
[[nodiscard]] NodeId soleSurvivor(const Assignment& current, const std::vector<NodeId>& isr);
[[nodiscard]] Assignment cancelReassignment(const Assignment& current);

} // namespace broker::metadata
