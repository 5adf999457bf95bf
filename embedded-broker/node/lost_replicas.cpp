#include "embedded-broker/node/lost_replicas.h"

#include "embedded-broker/base/log.h"

#include <algorithm>

namespace broker::node {

std::size_t lostReplicas(NodeId self, const metadata::MetadataImage& image, const storage::LogManager& logs) {
    constexpr std::size_t kNamed = 10;
    std::size_t lost = 0;
    for (const auto& [name, topic] : image.topics()) {
        for (std::size_t i = 0; i < topic->partitions.size(); ++i) {
            const auto& partition = *topic->partitions[i];
            if (!partition.inIsr(self) && std::ranges::find(partition.elr, self) == partition.elr.end())
                continue;
            const auto log = logs.log({topic->name, static_cast<PartitionIndex>(i)});
            if (log && log->topicId() == topic->id)
                continue;
            if (++lost <= kNamed)
                log::info("node", "{}-{} is not on this broker's disk: copying it from its leader", topic->name, i);
        }
    }
    if (lost > kNamed)
        log::info("node", "and {} more are missing", lost - kNamed);
    return lost;
}

} // namespace broker::node
