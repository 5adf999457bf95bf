#pragma once
// What the group coordinator is told by its broker's settings.

#include <cstdint>
#include <string>
#include <vector>

namespace broker::groups {

/// For groups of the consumer protocol. What a group can override is in ConsumerTimings.
struct ConsumerGroupConfig {
    bool enabled = true;                                    ///< group.coordinator.rebalance.protocols
    std::int32_t maxSize = INT32_MAX;                       ///< group.consumer.max.size
    std::vector<std::string> assignors{"uniform", "range"}; ///< group.consumer.assignors; never empty
    bool onlineUpgrade = true;                              ///< group.consumer.migration.policy
    bool onlineDowngrade = true;
};

/// For streams groups. What a group can override comes from ClusterView::groupNumber().
struct StreamsGroupConfig {
    bool enabled = true;                 ///< group.coordinator.rebalance.protocols
    std::int32_t maxSize = INT32_MAX;    ///< group.streams.max.size
    std::int32_t maxStandbyReplicas = 2; ///< group.streams.max.standby.replicas
};

/// Kafka's settings of the group coordinator, in its own units.
struct GroupConfig {
    std::int32_t minSessionTimeoutMs = 6000;           ///< group.min.session.timeout.ms
    std::int32_t maxSessionTimeoutMs = 1800000;        ///< group.max.session.timeout.ms
    std::int32_t initialRebalanceDelayMs = 3000;       ///< group.initial.rebalance.delay.ms
    std::int32_t maxSize = INT32_MAX;                  ///< group.max.size
    std::int32_t offsetMetadataMaxBytes = 4096;        ///< offset.metadata.max.bytes
    std::int64_t offsetsRetentionMs = 7LL * 24 * 3600 * 1000; ///< offsets.retention.minutes
    std::int64_t retentionCheckIntervalMs = 600000;    ///< offsets.retention.check.interval.ms
    ConsumerGroupConfig consumer = {};
    StreamsGroupConfig streams = {};
    /// Set by the lab: a new group waits at least Kafka's default delay, and missed assignments are not sent again.
    bool likeKafka = false;
    /// The lab has rewound this cluster, so running members may belong to groups that it has never heard of.
    bool rewound = false;
};

} // namespace broker::groups
