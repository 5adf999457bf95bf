#include "embedded-broker/metadata/replica_room.h"

#include "embedded-broker/base/descriptor_budget.h"

#include <fmt/format.h>

namespace broker::metadata {

ReplicaRoom::ReplicaRoom(const MetadataImage& image)
    : m_image(image) {
    for (const auto& [name, topic] : image.topics())
        m_partitions += topic->partitions.size();
}

std::optional<std::string> ReplicaRoom::problem(std::string_view topic, const Placement& placement) {
    // No group or transaction works without these, and no client would see why they were refused.
    if (topic == "__consumer_offsets" || topic == "__transaction_state" || topic == "__share_group_state")
        return std::nullopt;
    std::map<NodeId, std::size_t> added;
    for (const auto& replicas : placement)
        for (const NodeId broker : replicas)
            ++added[broker];
    const DescriptorBudget& budget = descriptorBudget();
    for (const auto& [broker, count] : added) {
        const std::size_t fresh = m_taken[broker] + count;
        if (m_partitions + fresh <= budget.replicas)
            continue;
        if (const std::size_t total = existingReplicas(broker) + fresh; total > budget.replicas)
            return fmt::format("Broker {} would hold {} partitions, but its limit of {} open files allows only {}. Use "
                               "fewer partitions, or raise 'ulimit -n' and start the cluster again.",
                               broker, total, budget.limit, budget.replicas);
    }
    return std::nullopt;
}

void ReplicaRoom::take(const Placement& placement) {
    for (const auto& replicas : placement)
        for (const NodeId broker : replicas)
            ++m_taken[broker];
}

std::size_t ReplicaRoom::existingReplicas(NodeId broker) {
    if (!m_existing) {
        m_existing.emplace();
        for (const auto& [name, topic] : m_image.topics())
            for (const auto& partition : topic->partitions)
                for (const NodeId replica : partition->replicas)
                    ++(*m_existing)[replica];
    }
    return (*m_existing)[broker];
}

} // namespace broker::metadata
