#include "embedded-broker/groups/streams_topology.h"

#include "embedded-broker/base/error.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace broker::groups {
namespace {

std::unexpected<GroupRefusal> invalidTopology(std::string message) {
    return refusal(GroupError::StreamsInvalidTopology, std::move(message));
}

/// Each step stops at the first obstacle that it finds.
class TopologyPlanner {
public:
    TopologyPlanner(const StreamsTopology& topology, const ClusterView& cluster)
        : m_subtopologies(topology.subtopologies)
        , m_cluster(cluster) {}

    GroupResult<TopologyPlan> run() {
        using Step = GroupResult<void> (TopologyPlanner::*)();
        for (const Step step : {&TopologyPlanner::findSourceTopics, &TopologyPlanner::sizeRepartitionTopics,
                                &TopologyPlanner::copartition, &TopologyPlanner::sizeChangelogTopics,
                                &TopologyPlanner::findInternalTopics, &TopologyPlanner::countTasks}) {
            TRY((this->*step)());
            if (m_plan.obstacle)
                break;
        }
        return std::move(m_plan);
    }

private:
    /// The real count if the topic exists, or else the planned one.
    [[nodiscard]] std::int32_t partitionsOf(const std::string& name) const {
        if (const auto topic = m_cluster.topic(name))
            return topic->partitions;
        const auto planned = m_plan.partitions.find(name);
        return planned == m_plan.partitions.end() ? 0 : planned->second;
    }

    [[nodiscard]] std::int32_t widestOf(const std::set<std::string>& topics) const {
        std::int32_t widest = 0;
        for (const auto& name : topics)
            widest = std::max(widest, partitionsOf(name));
        return widest;
    }

    [[nodiscard]] bool areAlike(const std::set<std::string>& topics) const {
        return std::ranges::all_of(
            topics, [&](const std::string& name) { return partitionsOf(name) == partitionsOf(*topics.begin()); });
    }

    GroupResult<void> reportMismatch(const std::set<std::string>& topics) {
        std::set<std::string> counts;
        for (const auto& name : topics)
            counts.insert(fmt::format("{} has {}", name, partitionsOf(name)));
        m_plan.obstacle = {StreamsStatusCode::IncorrectlyPartitionedTopics,
                           "Topics that are joined must have the same number of partitions: " + summarizeNames(counts) +
                               "."};
        return {};
    }

    GroupResult<void> findSourceTopics() {
        std::set<std::string> missing;
        for (const auto& subtopology : m_subtopologies)
            for (const auto& name : subtopology.sourceTopics)
                if (!m_cluster.topic(name))
                    missing.insert(name);
        if (!missing.empty())
            m_plan.obstacle = {StreamsStatusCode::MissingSourceTopics,
                               "Source topics are missing: " + summarizeNames(missing) + "."};
        return {};
    }

    /// A repartition topic without a fixed count is as wide as the widest known input of the first subtopology that
    /// writes it. Subtopologies take turns in their order, as soon as one of their inputs is known.
    GroupResult<void> sizeRepartitionTopics() {
        std::multimap<std::string, std::size_t> readers;
        for (std::size_t i = 0; i < m_subtopologies.size(); ++i) {
            for (const auto& topic : m_subtopologies[i].repartitionSourceTopics) {
                readers.emplace(topic.name, i);
                m_repartitioned.insert(topic.name);
                if (topic.partitions != 0) {
                    m_fixed.insert(topic.name);
                    m_plan.partitions[topic.name] = topic.partitions;
                }
            }
        }
        std::set<std::size_t> ready;
        std::vector<bool> reached(m_subtopologies.size());
        const auto reach = [&](std::size_t i) {
            if (!reached[i])
                ready.insert(i);
            reached[i] = true;
        };
        const auto reachReaders = [&](const std::string& name) {
            for (auto [reader, end] = readers.equal_range(name); reader != end; ++reader)
                reach(reader->second);
        };
        for (std::size_t i = 0; i < m_subtopologies.size(); ++i)
            if (!m_subtopologies[i].sourceTopics.empty())
                reach(i);
        std::ranges::for_each(m_fixed, reachReaders);
        for (std::size_t turn = 0; !ready.empty();) {
            const auto next = ready.lower_bound(turn);
            turn = ready.extract(next == ready.end() ? ready.begin() : next).value();
            const std::int32_t width = plannedWidth(m_subtopologies[turn]);
            for (const auto& name : m_subtopologies[turn].repartitionSinkTopics)
                if (m_plan.partitions.emplace(name, width).second)
                    reachReaders(name);
        }
        std::set<std::string> unsized = m_repartitioned;
        for (const auto& subtopology : m_subtopologies)
            unsized.insert(subtopology.repartitionSinkTopics.begin(), subtopology.repartitionSinkTopics.end());
        std::erase_if(unsized, [this](const std::string& name) { return m_plan.partitions.contains(name); });
        if (!unsized.empty())
            return invalidTopology("No source topic leads to these repartition topics: " + summarizeNames(unsized) +
                                   ".");
        return {};
    }

    [[nodiscard]] std::int32_t plannedWidth(const Subtopology& subtopology) const {
        std::int32_t width = widestOf({subtopology.sourceTopics.begin(), subtopology.sourceTopics.end()});
        for (const auto& topic : subtopology.repartitionSourceTopics)
            if (const auto planned = m_plan.partitions.find(topic.name); planned != m_plan.partitions.end())
                width = std::max(width, planned->second);
        return width;
    }

    GroupResult<void> copartition() {
        const bool fixedAreAlike = areAlike(m_fixed);
        for (const auto& subtopology : m_subtopologies) {
            for (const auto& group : subtopology.copartitionGroups) {
                const auto topics = TRY(topicsOf(subtopology, group));
                std::set<std::string> external = topics;
                std::erase_if(external, [this](const std::string& name) { return m_repartitioned.contains(name); });
                if (!areAlike(external))
                    return reportMismatch(external);
                // As in Kafka, a fixed count decides even if its topic is not part of this join.
                const bool fixedDecide = !topics.empty() && external.empty() && !m_fixed.empty();
                if (fixedDecide && !fixedAreAlike)
                    return reportMismatch(m_fixed);
                const std::int32_t width =
                    fixedDecide ? partitionsOf(*m_fixed.begin()) : widestOf(external.empty() ? topics : external);
                for (const auto& name : topics) {
                    if (m_fixed.contains(name) && partitionsOf(name) != width)
                        return reportMismatch(topics);
                    if (!m_fixed.contains(name) && !external.contains(name))
                        m_plan.partitions[name] = width;
                }
            }
        }
        return {};
    }

    static GroupResult<std::set<std::string>> topicsOf(const Subtopology& subtopology,
                                                       const Subtopology::CopartitionGroup& group) {
        const auto outside = [](const std::vector<std::int16_t>& indexes, std::ptrdiff_t size) {
            return std::ranges::any_of(indexes, [size](std::int16_t index) { return index < 0 || index >= size; });
        };
        if (outside(group.sourceTopics, std::ssize(subtopology.sourceTopics)) ||
            outside(group.repartitionSourceTopics, std::ssize(subtopology.repartitionSourceTopics)))
            return invalidTopology(fmt::format(
                "A copartition group refers to a topic that subtopology {} does not read.", subtopology.subtopologyId));
        std::set<std::string> topics;
        for (const auto index : group.sourceTopics)
            topics.insert(subtopology.sourceTopics[static_cast<std::size_t>(index)]);
        for (const auto index : group.repartitionSourceTopics)
            topics.insert(subtopology.repartitionSourceTopics[static_cast<std::size_t>(index)].name);
        return topics;
    }

    GroupResult<void> sizeChangelogTopics() {
        std::map<std::string, std::int32_t> changelogs;
        for (const auto& subtopology : m_subtopologies) {
            const auto inputs = inputTopics(subtopology);
            if (inputs.empty())
                return invalidTopology(fmt::format("Subtopology {} reads no topic.", subtopology.subtopologyId));
            const std::int32_t width = widestOf(inputs);
            for (const auto& topic : subtopology.stateChangelogTopics)
                changelogs[topic.name] = width;
        }
        for (const auto& [name, width] : changelogs)
            m_plan.partitions[name] = width;
        return {};
    }

    GroupResult<void> findInternalTopics() {
        std::set<std::string> names;
        std::vector<InternalTopic> missing;
        for (const auto& subtopology : m_subtopologies) {
            for (const auto* topics : {&subtopology.repartitionSourceTopics, &subtopology.stateChangelogTopics}) {
                for (const auto& topic : *topics) {
                    const std::int32_t needed = m_plan.partitions.at(topic.name);
                    const auto existing = m_cluster.topic(topic.name);
                    if (existing && existing->partitions != needed) {
                        m_plan.obstacle = {StreamsStatusCode::IncorrectlyPartitionedTopics,
                                           fmt::format("Internal topic {} has {} partitions, but needs {}.", topic.name,
                                                       existing->partitions, needed)};
                        return {};
                    }
                    if (!existing && names.insert(topic.name).second)
                        missing.emplace_back(topic).partitions = needed;
                }
            }
        }
        m_plan.missing = std::move(missing);
        if (!names.empty())
            m_plan.obstacle = {StreamsStatusCode::MissingInternalTopics,
                               "Internal topics are missing: " + summarizeNames(names) + "."};
        return {};
    }

    GroupResult<void> countTasks() {
        std::size_t total = 0;
        for (const auto& subtopology : m_subtopologies) {
            const std::int32_t count = widestOf(inputTopics(subtopology));
            m_plan.tasks[subtopology.subtopologyId] = {count, !subtopology.stateChangelogTopics.empty()};
            total += static_cast<std::size_t>(count);
        }
        if (total > kStreamsTasksMax)
            return invalidTopology(fmt::format("The topology has {} tasks; the limit is {}.", total, kStreamsTasksMax));
        return {};
    }

    const std::vector<Subtopology>& m_subtopologies;
    const ClusterView& m_cluster;
    std::set<std::string> m_repartitioned; ///< repartition topics that some subtopology reads
    std::set<std::string> m_fixed;         ///< those whose partition count the application has chosen
    TopologyPlan m_plan;
};

} // namespace

void normalize(StreamsTopology& topology) {
    std::ranges::sort(topology.subtopologies, {}, [](const Subtopology& each) {
        return std::pair(each.subtopologyId.size(), std::string_view(each.subtopologyId));
    });
}

std::set<std::string> inputTopics(const Subtopology& subtopology) {
    std::set<std::string> names(subtopology.sourceTopics.begin(), subtopology.sourceTopics.end());
    for (const auto& topic : subtopology.repartitionSourceTopics)
        names.insert(topic.name);
    return names;
}

std::set<std::string> requiredTopics(const StreamsTopology& topology) {
    std::set<std::string> names;
    for (const auto& subtopology : topology.subtopologies) {
        names.merge(inputTopics(subtopology));
        for (const auto& topic : subtopology.stateChangelogTopics)
            names.insert(topic.name);
    }
    return names;
}

GroupResult<TopologyPlan> planTopology(const StreamsTopology& topology, const ClusterView& cluster) {
    return TopologyPlanner(topology, cluster).run();
}

std::string summarizeNames(const std::set<std::string>& names) {
    constexpr std::ptrdiff_t kNamedMax = 3;
    const auto named = std::min(std::ssize(names), kNamedMax);
    std::string text = fmt::format("{:.1000}", fmt::join(names.begin(), std::next(names.begin(), named), ", "));
    if (named < std::ssize(names))
        text += fmt::format(" and {} more", std::ssize(names) - named);
    return text;
}

} // namespace broker::groups
