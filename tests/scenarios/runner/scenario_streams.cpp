// Streams groups (KIP-1071). Tasks are written 0_1, standby tasks s0_1, and an empty list as a dash.
#include "embedded-broker/protocol/messages/all.h"
#include "tests/scenarios/runner/scenario.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <sstream>

namespace scenarios {

using namespace broker::protocol;

class Scenario::StreamsCommands {
public:
    explicit StreamsCommands(Scenario& scenario)
        : m_scenario(scenario) {}

    Lines run(const Options& given) {
        const std::string& verb = given.words.at(0);
        if (verb == "topology")
            return addSubtopology(given);
        if (verb == "join" || verb == "beat")
            return heartbeat(given);
        if (verb == "describe")
            return describe(given);
        if (verb == "push")
            return push(given);
        throw ScenarioError("unknown command");
    }

private:
    using Heartbeat = StreamsGroupHeartbeatRequest;
    using Description = StreamsGroupDescribeResponse::DescribedGroup;

    static Lines itemsOf(const std::string& list, char separator = ',') {
        Lines items;
        std::istringstream stream(list == "-" ? "" : list);
        for (std::string item; std::getline(stream, item, separator);)
            items.push_back(item);
        return items;
    }
    static std::string listed(const std::set<std::string>& items) {
        return items.empty() ? "-" : fmt::format("{}", fmt::join(items, ","));
    }
    template <class Entry>
    static std::string printTasks(const std::vector<Entry>& active, const std::vector<Entry>& standby) {
        std::set<std::string> items;
        for (const auto* entries : {&active, &standby})
            for (const auto& entry : *entries)
                for (const auto partition : entry.partitions)
                    items.insert(
                        fmt::format("{}{}_{}", entries == &standby ? "s" : "", entry.subtopologyId, partition));
        return listed(items);
    }
    /// A name that begins with an underscore is used as it is.
    [[nodiscard]] std::string topicName(const std::string& name) const {
        return name.starts_with('_') ? name : m_scenario.real(name);
    }

    /// NAME[:PARTITIONS[:REPLICAS[:KEY:VALUE]]],...
    [[nodiscard]] std::vector<Heartbeat::TopicInfo> internalTopics(const std::string& list) const {
        std::vector<Heartbeat::TopicInfo> topics;
        for (const auto& item : itemsOf(list)) {
            const Lines parts = itemsOf(item, ':');
            auto& topic = topics.emplace_back();
            topic.name = topicName(parts.at(0));
            topic.partitions = parts.size() > 1 ? std::stoi(parts[1]) : 0;
            topic.replicationFactor = static_cast<std::int16_t>(parts.size() > 2 ? std::stoi(parts[2]) : 0);
            if (parts.size() > 4)
                topic.topicConfigs.push_back({parts[3], parts[4], {}});
        }
        return topics;
    }

    Lines addSubtopology(const Options& given) {
        auto& subtopologies = m_topologies[given.words.at(1)].subtopologies;
        auto& added = subtopologies.emplace_back();
        added.subtopologyId = std::to_string(subtopologies.size() - 1);
        for (const auto& name : itemsOf(given.get("sources", "")))
            added.sourceTopics.push_back(topicName(name));
        for (const auto& name : itemsOf(given.get("sinks", "")))
            added.repartitionSinkTopics.push_back(topicName(name));
        added.sourceTopicRegex = itemsOf(given.get("regex", ""));
        added.repartitionSourceTopics = internalTopics(given.get("repartitions", ""));
        added.stateChangelogTopics = internalTopics(given.get("changelogs", ""));
        if (given.words.back() == "joined") {
            auto& group = added.copartitionGroups.emplace_back();
            for (std::size_t i = 0; i < added.sourceTopics.size(); ++i)
                group.sourceTopics.push_back(static_cast<std::int16_t>(i));
            for (std::size_t i = 0; i < added.repartitionSourceTopics.size(); ++i)
                group.repartitionSourceTopics.push_back(static_cast<std::int16_t>(i));
        }
        return {};
    }

    Heartbeat heartbeatOf(const Options& given, Member& self) const {
        const bool joins = given.words.at(0) == "join";
        Heartbeat request;
        request.groupId = m_scenario.real(given.words.at(1));
        request.memberId = given.get("id", given.words.at(2));
        request.memberEpoch = static_cast<std::int32_t>(given.number("epoch", joins ? 0 : self.generation));
        request.rebalanceTimeoutMs = static_cast<std::int32_t>(given.number("timeout", joins ? 300'000 : -1));
        request.endpointInformationEpoch = static_cast<std::int32_t>(given.number("endpoint-epoch", 0));
        request.shutdownApplication = std::ranges::count(given.words, "shutdown") > 0;
        if (given.pairs.contains("instance"))
            self.instance = given.get("instance", "");
        request.instanceId = self.instance;
        if (joins)
            request.processId = given.get("process", given.words.at(2));
        if (given.pairs.contains("topology")) {
            request.topology = m_topologies.at(given.get("topology", ""));
            request.topology->epoch = static_cast<std::int32_t>(given.number("topology-epoch", 0));
        }
        if (given.pairs.contains("endpoint"))
            request.userEndpoint = Heartbeat::Endpoint{given.get("endpoint", ""), 80, {}};
        if (given.pairs.contains("tag"))
            request.clientTags = std::vector<Heartbeat::KeyValue>{{given.get("tag", ""), "x", {}}};
        if (joins || given.pairs.contains("owned"))
            request.activeTasks = request.standbyTasks = request.warmupTasks = std::vector<Heartbeat::TaskIds>();
        for (const auto& task : itemsOf(given.get("owned", ""))) {
            const bool standby = task.starts_with('s');
            const Lines parts = itemsOf(task.substr(standby ? 1 : 0), '_');
            auto& entries = standby ? *request.standbyTasks : *request.activeTasks;
            if (entries.empty() || entries.back().subtopologyId != parts.at(0))
                entries.emplace_back().subtopologyId = parts.at(0);
            entries.back().partitions.push_back(std::stoi(parts.at(1)));
        }
        if (given.pairs.contains("offsets"))
            request.taskOffsets.emplace();
        for (const auto& item : itemsOf(given.get("offsets", ""))) {
            const Lines parts = itemsOf(item, '_');
            request.taskOffsets->push_back({parts.at(0), std::stoi(parts.at(1)), std::stoll(parts.at(2)), {}});
        }
        return request;
    }

    Lines heartbeat(const Options& given) {
        static constexpr std::array kStatuses{
            "STALE_TOPOLOGY",          "MISSING_SOURCE_TOPICS", "INCORRECTLY_PARTITIONED_TOPICS",
            "MISSING_INTERNAL_TOPICS", "SHUTDOWN_APPLICATION",  "ASSIGNMENT_DELAYED",
            "MISSING_CLIENT_TAGS"};
        Member& self = m_scenario.member(given.words.at(1), given.words.at(2));
        const Heartbeat request = heartbeatOf(given, self);
        const auto version = static_cast<std::int16_t>(given.number("v", 1));
        const auto response = m_scenario.patiently([&] {
            return m_scenario.coordinator(request.groupId).ask<StreamsGroupHeartbeatResponse>(request, version);
        });
        if (response.errorCode != 0)
            return {named(response.errorCode)};
        self.id = response.memberId;
        self.generation = response.memberEpoch;
        const std::string show = given.get("show", "");
        if (show == "settings")
            return {fmt::format("NONE interval={} offset-interval={} lag={}", response.heartbeatIntervalMs,
                                response.taskOffsetIntervalMs, response.acceptableRecoveryLag)};
        if (show == "endpoints")
            return printEndpoints(response);
        std::string line = "NONE";
        if (show.empty())
            line += fmt::format(" epoch={}", response.memberEpoch);
        if (show != "status" && response.activeTasks)
            line += " tasks=" + printTasks(*response.activeTasks, response.standbyTasks.value());
        for (const auto& status : response.status.value()) {
            line += fmt::format(" {}", kStatuses.at(static_cast<std::size_t>(status.statusCode)));
            line += status.statusDetail.contains("Creation failed") ? "(failed)" : "";
        }
        return {line};
    }

    [[nodiscard]] Lines printEndpoints(const StreamsGroupHeartbeatResponse& response) const {
        const auto print = [this](const auto& topics) {
            std::set<std::string> items;
            for (const auto& topic : topics)
                for (const auto partition : topic.partitions)
                    items.insert(fmt::format("{}:{}", m_scenario.scenarioName(topic.topic), partition));
            return listed(items);
        };
        Lines lines{fmt::format("NONE endpoint-epoch={}", response.endpointInformationEpoch)};
        if (response.partitionsByUserEndpoint)
            for (const auto& each : *response.partitionsByUserEndpoint)
                lines.push_back(fmt::format("{} active={} standby={}", each.userEndpoint.host,
                                            print(each.activePartitions), print(each.standbyPartitions)));
        std::sort(lines.begin() + 1, lines.end());
        return lines;
    }

    [[nodiscard]] Lines printTopology(const Description::Topology& topology) const {
        const auto names = [this](const Lines& topics) {
            std::set<std::string> items;
            for (const auto& topic : topics)
                items.insert(m_scenario.scenarioName(topic));
            return listed(items);
        };
        const auto sized = [this](const auto& topics) {
            std::set<std::string> items;
            for (const auto& topic : topics)
                items.insert(fmt::format("{}:{}", m_scenario.scenarioName(topic.name), topic.partitions));
            return listed(items);
        };
        Lines lines;
        for (const auto& each : topology.subtopologies.value())
            lines.push_back(fmt::format("{} sources={} sinks={} repartitions={} changelogs={}", each.subtopologyId,
                                        names(each.sourceTopics), names(each.repartitionSinkTopics),
                                        sized(each.repartitionSourceTopics), sized(each.stateChangelogTopics)));
        return lines;
    }

    Lines describe(const Options& given) {
        StreamsGroupDescribeRequest request;
        request.groupIds.push_back(given.words.at(1) == "-empty" ? "" : m_scenario.real(given.words.at(1)));
        request.includeTopologyDescription = true;
        const Description group = m_scenario.patiently([&] {
            return m_scenario.coordinator(request.groupIds[0])
                .ask<StreamsGroupDescribeResponse>(request, 1)
                .groups.at(0);
        });
        if (group.errorCode != 0)
            return {named(group.errorCode)};
        const std::string show = given.get("show", "");
        if (show == "topology")
            return printTopology(group.topology.value());
        if (show == "state")
            return {fmt::format("{} assignor={} description={}", group.groupState, group.assignorName.value_or("-"),
                                group.topologyDescriptionStatus)};
        Lines lines{
            fmt::format("{} epoch={} assignment-epoch={}", group.groupState, group.groupEpoch, group.assignmentEpoch)};
        for (const auto& each : group.members) {
            lines.push_back(
                fmt::format("{} epoch={} tasks={} target={}", each.memberId, each.memberEpoch,
                            printTasks(each.assignment.activeTasks, each.assignment.standbyTasks),
                            printTasks(each.targetAssignment.activeTasks, each.targetAssignment.standbyTasks)));
            for (const auto& offset : each.taskOffsets)
                lines.back() += fmt::format(" {}_{}@{}", offset.subtopologyId, offset.partition, offset.offset);
        }
        std::sort(lines.begin() + 1, lines.end());
        return lines;
    }

    Lines push(const Options& given) {
        StreamsGroupTopologyDescriptionUpdateRequest request;
        request.groupId = m_scenario.real(given.words.at(1));
        request.memberId = given.words.at(2);
        auto& link = m_scenario.coordinator(request.groupId);
        return {named(link.ask<StreamsGroupTopologyDescriptionUpdateResponse>(request, 0).errorCode)};
    }

    Scenario& m_scenario;
    std::map<std::string, Heartbeat::Topology> m_topologies;
};

Scenario::Lines Scenario::streams(const Command& command) {
    const auto given = options(command.words, 1);
    const auto ask = [&] { return family<StreamsCommands>().run(given); };
    return given.words.back() == "eventually" ? settled(command, ask) : ask();
}

} // namespace scenarios
