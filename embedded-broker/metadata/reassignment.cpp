#include "embedded-broker/metadata/reassignment.h"

#include <algorithm>

namespace broker::metadata {

namespace {

std::vector<NodeId> without(std::vector<NodeId> nodes, const std::vector<NodeId>& excluded) {
    std::erase_if(nodes, [&](NodeId node) { return std::ranges::count(excluded, node) > 0; });
    return nodes;
}

} // namespace

Assignment Assignment::of(const PartitionState& partition) {
    return {partition.replicas, partition.addingReplicas, partition.removingReplicas};
}

std::vector<NodeId> Assignment::retain(std::vector<NodeId> nodes) const {
    std::erase_if(nodes, [&](NodeId node) { return std::ranges::count(replicas, node) == 0; });
    return nodes;
}

Assignment startReassignment(const PartitionState& partition, const std::vector<NodeId>& target) {
    // A replica that an earlier reassignment was adding is dropped at once, unless it has caught up: then it may be the
    // only one with all committed records, and leaves like any other.
    const auto stillCopying =
        without(without(without(partition.addingReplicas, partition.isr), partition.elr), partition.lastKnownElr);
    Assignment next{.replicas = target,
                    .adding = without(target, without(partition.replicas, partition.addingReplicas)),
                    .removing = without(without(partition.replicas, stillCopying), target)};
    std::ranges::sort(next.adding);
    std::ranges::sort(next.removing);
    next.replicas.insert(next.replicas.end(), next.removing.begin(), next.removing.end());
    return next;
}

std::optional<Assignment> completeReassignment(const Assignment& current, const std::vector<NodeId>& isr) {
    if (!current.inProgress())
        return std::nullopt;
    Assignment done{.replicas = without(current.replicas, current.removing)};
    const bool shrinks = current.adding.size() < current.removing.size();
    const auto& mustBeInSync = shrinks ? done.replicas : current.adding;
    if (done.retain(isr).empty() || !without(mustBeInSync, isr).empty())
        return std::nullopt;
    return done;
}

NodeId soleSurvivor(const Assignment& current, const std::vector<NodeId>& isr) {
    if (current.removing.empty())
        return kNoNode;
    const auto done = completeReassignment(current, isr);
    const auto staying = done ? done->retain(isr) : std::vector<NodeId>{};
    return staying.size() == 1 ? staying.front() : kNoNode;
}

Assignment cancelReassignment(const Assignment& current) {
    return {.replicas = without(current.replicas, current.adding)};
}

} // namespace broker::metadata
