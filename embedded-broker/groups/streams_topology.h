#pragma once
// An application's topology, and what follows from it in a given cluster: the number of tasks, and the repartition and
// changelog topics that must exist. Pure.

#include "embedded-broker/groups/cluster_view.h"
#include "embedded-broker/groups/consumer_heartbeat.h"
#include "embedded-broker/protocol/messages/streams_group_topology_value.h"

namespace broker::groups {

using StreamsTopology = protocol::StreamsGroupTopologyValue;
using Subtopology = StreamsTopology::Subtopology;
using InternalTopic = StreamsTopology::TopicInfo;

inline constexpr std::size_t kStreamsTasksMax = 100'000;

/// What a heartbeat's response may report beside its error code. The numbers are on the wire.
enum class StreamsStatusCode : std::int8_t {
    StaleTopology = 0,
    MissingSourceTopics = 1,
    IncorrectlyPartitionedTopics = 2,
    MissingInternalTopics = 3,
    ShutdownApplication = 4,
    AssignmentDelayed = 5,
    MissingClientTags = 6,
};

struct StreamsStatus {
    StreamsStatusCode code = StreamsStatusCode::StaleTopology;
    std::string detail;
};

struct TopologyPlan {
    struct Tasks {
        std::int32_t count = 0;
        bool stateful = false;
    };
    std::optional<StreamsStatus> obstacle;          ///< why no task can run yet
    std::map<std::string, Tasks> tasks;             ///< by subtopology; empty if there is an obstacle
    std::map<std::string, std::int32_t> partitions; ///< of each internal topic
    std::vector<InternalTopic> missing;             ///< internal topics to create, with their partition counts
};

/// Sorts the subtopologies by ID, numbers as numbers, so that equal topologies compare equal.
void normalize(StreamsTopology& topology);
/// The subtopology's source topics and repartition source topics.
[[nodiscard]] std::set<std::string> inputTopics(const Subtopology& subtopology);
/// All input and changelog topics.
[[nodiscard]] std::set<std::string> requiredTopics(const StreamsTopology& topology);
/// StreamsInvalidTopology if no change to the cluster's topics could make the topology run.
[[nodiscard]] GroupResult<TopologyPlan> planTopology(const StreamsTopology& topology, const ClusterView& cluster);
/// "a, b, c and 2 more"
[[nodiscard]] std::string summarizeNames(const std::set<std::string>& names);

/// Every topic that a topology names, also one of a request or a response.
template <class Subtopologies>
[[nodiscard]] std::set<std::string> namedTopics(const Subtopologies& subtopologies) {
    std::set<std::string> names;
    for (const auto& each : subtopologies) {
        names.insert(each.sourceTopics.begin(), each.sourceTopics.end());
        names.insert(each.repartitionSinkTopics.begin(), each.repartitionSinkTopics.end());
        for (const auto* topics : {&each.repartitionSourceTopics, &each.stateChangelogTopics})
            for (const auto& topic : *topics)
                names.insert(topic.name);
    }
    return names;
}

} // namespace broker::groups
