// The membership, offsets and stored state of share groups. share-commands.md describes the commands.
#include "embedded-broker/protocol/messages/all.h"
#include "tests/scenarios/runner/scenario.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <sstream>

namespace scenarios {

using namespace broker;
using namespace broker::protocol;

class Scenario::ShareCommands {
public:
    explicit ShareCommands(Scenario& scenario)
        : m_scenario(scenario) {}

    Lines run(const Command& command) {
        using Verb = Lines (ShareCommands::*)(const Options&);
        static const std::map<std::string, Verb> verbs{
            {"join", &ShareCommands::heartbeat},    {"beat", &ShareCommands::heartbeat},
            {"describe", &ShareCommands::describe}, {"offsets", &ShareCommands::offsets},
            {"alter", &ShareCommands::alter},       {"forget", &ShareCommands::forget},
            {"find", &ShareCommands::find},         {"init", &ShareCommands::initialize},
            {"read", &ShareCommands::read},         {"write", &ShareCommands::write},
            {"summary", &ShareCommands::summary},   {"delete", &ShareCommands::remove},
            {"fetch", &ShareCommands::emptyFetch},  {"acknowledge", &ShareCommands::emptyAcknowledge}};
        auto given = options(command.words, 1);
        const bool repeats = given.words.back() == "eventually";
        if (repeats)
            given.words.pop_back();
        const auto ask = [&] { return (this->*verbs.at(given.words.at(0)))(given); };
        return repeats ? m_scenario.settled(command, ask) : ask();
    }

private:
    static std::vector<std::string> split(const std::string& list, char separator = ',') {
        std::vector<std::string> items;
        std::istringstream stream(list == "-" ? "" : list);
        for (std::string item; std::getline(stream, item, separator);)
            items.push_back(item);
        return items;
    }
    [[nodiscard]] std::string groupOf(const Options& given) const {
        return given.words.at(1) == "-empty" ? "" : m_scenario.real(given.words.at(1));
    }
    KafkaLink& coordinator(const Options& given) { return m_scenario.coordinator(groupOf(given)); }

    /// Remembers the ID of a deleted topic, and makes one up for the topic "nowhere".
    Uuid idOf(const std::string& topic) {
        if (topic == "nowhere")
            return reservedUuid(200);
        MetadataRequest request;
        request.topics.emplace().emplace_back().name = m_scenario.real(topic);
        request.allowAutoTopicCreation = false;
        do {
            if (const auto found = m_scenario.admin().ask<MetadataResponse>(request, 12).topics.at(0);
                found.errorCode == 0)
                m_topicIds[topic] = found.topicId;
        } while (!m_topicIds.contains(topic) && m_scenario.timeLeft());
        return m_topicIds.at(topic);
    }

    template <class Topic>
    std::string assignment(const std::vector<Topic>& topics, bool counts) {
        std::set<std::string> items;
        for (const auto& topic : topics) {
            const auto known =
                std::ranges::find(m_topicIds, topic.topicId, [](const auto& each) { return each.second; });
            for (const auto index : topic.partitions)
                items.insert(fmt::format("{}:{}", known == m_topicIds.end() ? "?" : known->first, index));
        }
        if (counts)
            return std::to_string(items.size());
        return items.empty() ? "-" : fmt::to_string(fmt::join(items, ","));
    }

    Lines heartbeat(const Options& given) {
        ShareGroupHeartbeatRequest request;
        request.groupId = groupOf(given);
        request.memberId = expanded(given.get("id", given.words.at(2)));
        std::int32_t& epoch = m_epochs[{request.groupId, request.memberId}];
        request.memberEpoch = static_cast<std::int32_t>(given.number("epoch", given.words.at(0) == "join" ? 0 : epoch));
        if (given.pairs.contains("rack"))
            request.rackId = given.get("rack", "");
        if (given.pairs.contains("topics"))
            request.subscribedTopicNames.emplace();
        for (const auto& topic : split(given.get("topics", ""))) {
            idOf(topic);
            request.subscribedTopicNames->push_back(m_scenario.real(topic));
        }
        const auto response =
            m_scenario.patiently([&] { return coordinator(given).ask<ShareGroupHeartbeatResponse>(request, 1); });
        const std::string show = given.get("show", "");
        if (response.errorCode == 0)
            epoch = response.memberEpoch;
        if (response.errorCode != 0 || show == "error")
            return {named(response.errorCode)};
        if (show == "interval")
            return {fmt::format("NONE interval={}", response.heartbeatIntervalMs)};
        if (!response.assignment)
            return {fmt::format("NONE epoch={}", epoch)};
        const auto assigned = assignment(response.assignment->topicPartitions, show == "count");
        return {show == "assigned" ? "NONE assigned=" + assigned
                                   : fmt::format("NONE epoch={} assigned={}", epoch, assigned)};
    }

    Lines describe(const Options& given) {
        ShareGroupDescribeRequest request;
        request.groupIds.push_back(groupOf(given));
        const auto group = m_scenario.patiently(
            [&] { return coordinator(given).ask<ShareGroupDescribeResponse>(request, 1).groups.at(0); });
        if (group.errorCode != 0 || given.get("show", "") == "error")
            return {named(group.errorCode)};
        if (given.get("show", "") == "state")
            return {group.groupState};
        Lines lines{fmt::format("{} epoch={} assignment-epoch={} assignor={}", group.groupState, group.groupEpoch,
                                group.assignmentEpoch, group.assignorName)};
        for (const auto& each : group.members)
            lines.push_back(fmt::format("{} epoch={} rack={} topics={} partitions={}", each.memberId, each.memberEpoch,
                                        each.rackId.value_or("-"), each.subscribedTopicNames.size(),
                                        assignment(each.assignment.topicPartitions, true)));
        std::sort(lines.begin() + 1, lines.end());
        return lines;
    }

    static Lines sortedOrNone(Lines lines) {
        std::ranges::sort(lines);
        return lines.empty() ? Lines{"none"} : lines;
    }

    Lines offsets(const Options& given) {
        DescribeShareGroupOffsetsRequest request;
        auto& asked = request.groups.emplace_back();
        asked.groupId = groupOf(given);
        if (given.words.size() == 2)
            asked.topics.reset();
        for (std::size_t i = 2; i < given.words.size(); ++i) {
            const auto parts = split(given.words[i], ':');
            asked.topics->push_back({m_scenario.real(parts.at(0)), {std::stoi(parts.at(1))}, {}});
        }
        const auto group = m_scenario.patiently(
            [&] { return coordinator(given).ask<DescribeShareGroupOffsetsResponse>(request, 1).groups.at(0); });
        if (group.errorCode != 0)
            return {named(group.errorCode)};
        Lines lines;
        for (const auto& topic : group.topics)
            for (const auto& each : topic.partitions)
                lines.push_back(fmt::format("{}:{} {} start={} lag={}", m_scenario.scenarioName(topic.topicName),
                                            each.partitionIndex, named(each.errorCode), each.startOffset, each.lag));
        return sortedOrNone(lines);
    }

    Lines alter(const Options& given) {
        AlterShareGroupOffsetsRequest request;
        request.groupId = groupOf(given);
        for (std::size_t i = 2; i < given.words.size(); ++i) {
            const auto parts = split(given.words[i], ':');
            if (request.topics.empty() || request.topics.back().topicName != m_scenario.real(parts.at(0)))
                request.topics.emplace_back().topicName = m_scenario.real(parts.at(0));
            request.topics.back().partitions.push_back({std::stoi(parts.at(1)), std::stoll(parts.at(2)), {}});
        }
        const auto response =
            m_scenario.patiently([&] { return coordinator(given).ask<AlterShareGroupOffsetsResponse>(request, 0); });
        if (response.errorCode != 0)
            return {named(response.errorCode)};
        Lines lines;
        for (const auto& topic : response.responses)
            for (const auto& each : topic.partitions)
                lines.push_back(fmt::format("{}:{} {}", m_scenario.scenarioName(topic.topicName), each.partitionIndex,
                                            named(each.errorCode)));
        return sortedOrNone(lines);
    }

    Lines forget(const Options& given) {
        DeleteShareGroupOffsetsRequest request;
        request.groupId = groupOf(given);
        for (std::size_t i = 2; i < given.words.size(); ++i)
            request.topics.emplace_back().topicName = m_scenario.real(given.words[i]);
        const auto response =
            m_scenario.patiently([&] { return coordinator(given).ask<DeleteShareGroupOffsetsResponse>(request, 0); });
        if (response.errorCode != 0)
            return {named(response.errorCode)};
        Lines lines;
        for (const auto& topic : response.responses)
            lines.push_back(fmt::format("{} {}", m_scenario.scenarioName(topic.topicName), named(topic.errorCode)));
        return sortedOrNone(lines);
    }

    FindCoordinatorResponse::Coordinator findOn(KafkaLink& link, const Options& given) {
        FindCoordinatorRequest request;
        request.keyType = 2;
        const std::string group = groupOf(given).empty() ? "any" : groupOf(given);
        request.coordinatorKeys.push_back(
            given.get("key", fmt::format("{}:{}:{}", group, idOf(given.words.at(2)).toString(), given.words.at(3))));
        const auto version = static_cast<std::int16_t>(given.number("v", 6));
        return m_scenario.patiently(
            [&] { return link.ask<FindCoordinatorResponse>(request, version).coordinators.at(0); });
    }
    Lines find(const Options& given) { return {named(findOn(m_scenario.any(), given).errorCode)}; }

    /// Sends a request for one partition to its share coordinator. `fill` completes it, and `print` describes a
    /// success.
    template <class Request, class Response, class Fill, class Print>
    Lines askState(const Options& given, Fill fill, Print print) {
        Request request;
        request.groupId = groupOf(given);
        request.topics.emplace_back().topicId = idOf(given.words.at(2));
        auto& partition = request.topics[0].partitions.emplace_back();
        partition.partition = std::stoi(given.words.at(3));
        fill(partition);
        for (;;) {
            const auto found = findOn(m_scenario.admin(), given);
            if (found.errorCode != 0)
                throw ScenarioError("no share coordinator: " + named(found.errorCode));
            const auto response =
                m_scenario.at(found.host, found.port)
                    .ask<Response>(request, static_cast<std::int16_t>(given.number("v", Request::kMaxVersion)));
            if (response.results.empty())
                return {"none"};
            const auto& result = response.results.at(0).partitions.at(0);
            if (!m_scenario.again(result.errorCode))
                return {result.errorCode != 0 ? named(result.errorCode) : "NONE" + print(result)};
        }
    }
    static std::int32_t epochIn(const Options& given, const char* name) {
        return static_cast<std::int32_t>(given.number(name, 0));
    }
    static constexpr auto kNoFields = [](const auto&) { return std::string(); };

    Lines initialize(const Options& given) {
        const auto fill = [&](auto& partition) {
            partition.stateEpoch = epochIn(given, "state");
            partition.startOffset = given.number("start", -1);
        };
        return askState<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse>(given, fill, kNoFields);
    }

    Lines read(const Options& given) {
        return askState<ReadShareGroupStateRequest, ReadShareGroupStateResponse>(
            given, [&](auto& partition) { partition.leaderEpoch = epochIn(given, "leader"); },
            [](const auto& result) {
                std::string text = fmt::format(" state={} start={}", result.stateEpoch, result.startOffset);
                for (const auto& batch : result.stateBatches)
                    text += fmt::format(" {}:{}:{}:{}", batch.firstOffset, batch.lastOffset, int{batch.deliveryState},
                                        batch.deliveryCount);
                return text;
            });
    }

    Lines write(const Options& given) {
        const auto fill = [&](auto& partition) {
            partition.stateEpoch = epochIn(given, "state");
            partition.leaderEpoch = epochIn(given, "leader");
            partition.startOffset = given.number("start", -1);
            partition.deliveryCompleteCount = static_cast<std::int32_t>(given.number("complete", -1));
            for (std::size_t i = 4; i < given.words.size(); ++i) {
                const auto parts = split(given.words[i], ':');
                partition.stateBatches.push_back({std::stoll(parts.at(0)),
                                                  std::stoll(parts.at(1)),
                                                  static_cast<std::int8_t>(std::stoi(parts.at(2))),
                                                  static_cast<std::int16_t>(std::stoi(parts.at(3))),
                                                  {}});
            }
        };
        return askState<WriteShareGroupStateRequest, WriteShareGroupStateResponse>(given, fill, kNoFields);
    }

    Lines summary(const Options& given) {
        return askState<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse>(
            given, kNoFields, [](const auto& result) {
                return fmt::format(" state={} leader={} start={} complete={}", result.stateEpoch, result.leaderEpoch,
                                   result.startOffset, result.deliveryCompleteCount);
            });
    }

    Lines remove(const Options& given) {
        return askState<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse>(given, kNoFields, kNoFields);
    }

    /// The two requests of the data path, with no more than it takes to check their authorization.
    template <class Response, class Request>
    Lines askLeader(const Options& given, Request request) {
        request.groupId = groupOf(given);
        request.memberId = reservedUuid(201).toString();
        request.shareSessionEpoch = epochIn(given, "epoch");
        request.topics.emplace_back().topicId = idOf(given.words.at(2));
        auto& partition = request.topics[0].partitions.emplace_back();
        if (request.shareSessionEpoch > 0)
            partition.acknowledgementBatches.push_back({0, 0, {1}, {}});
        const auto response = m_scenario.leader(m_scenario.real(given.words.at(2)), 0).ask<Response>(request, 1);
        if (response.errorCode != 0 || response.responses.empty())
            return {named(response.errorCode)};
        return {"partition " + named(response.responses.at(0).partitions.at(0).errorCode)};
    }
    Lines emptyFetch(const Options& given) {
        ShareFetchRequest request;
        request.maxRecords = request.batchSize = 1;
        request.maxWaitMs = 100;
        return askLeader<ShareFetchResponse>(given, request);
    }
    Lines emptyAcknowledge(const Options& given) {
        return askLeader<ShareAcknowledgeResponse>(given, ShareAcknowledgeRequest());
    }

    Scenario& m_scenario;
    std::map<std::string, Uuid> m_topicIds;
    std::map<std::pair<std::string, std::string>, std::int32_t> m_epochs; ///< by group and member
};

Scenario::Lines Scenario::share(const Command& command) {
    return family<ShareCommands>().run(command);
}

} // namespace scenarios
