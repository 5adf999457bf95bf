// ShareFetch and ShareAcknowledge. queue-commands.md describes the commands.
#include "embedded-broker/protocol/messages/all.h"
#include "tests/scenarios/runner/scenario.h"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>

namespace scenarios {

using namespace broker;
using namespace broker::protocol;

class Scenario::QueueCommands {
public:
    explicit QueueCommands(Scenario& scenario)
        : m_scenario(scenario) {}

    Lines run(const Command& command) {
        const auto given = options(command.words, 1);
        const auto& verb = given.words.at(0);
        if (verb == "init")
            return {initialize(given)};
        if (verb == "fetch")
            return {fetch(given, command.expected.empty() ? std::string() : command.expected.front())};
        if (verb == "ack")
            return {acknowledge(given)};
        if (verb != "disconnect")
            throw ScenarioError("there is no command queue " + verb);
        m_sessions.erase({given.words.at(1), given.words.at(2)});
        return {"NONE"};
    }

private:
    struct Session {
        std::unique_ptr<KafkaLink> link;
        std::string user;
        std::int32_t epoch = 0;
    };

    static std::vector<std::string> split(const std::string& text, char separator) {
        std::vector<std::string> items;
        std::istringstream stream(text);
        for (std::string item; std::getline(stream, item, separator);)
            items.push_back(item);
        return items;
    }

    std::string initialize(const Options& given) {
        const std::string group = m_scenario.real(given.words.at(1));
        if (!given.pairs.empty()) {
            if (auto configured = m_scenario.consumerConfig(given).at(0); configured != "NONE")
                return configured;
            for (auto* link : m_scenario.brokers())
                while (!knowsSettings(*link, group, given) && m_scenario.timeLeft()) {
                }
        }
        ShareGroupHeartbeatRequest request;
        request.groupId = group;
        request.memberId = "initializer";
        request.subscribedTopicNames.emplace().push_back(m_scenario.real(given.words.at(2)));
        const auto beat = [&] {
            return m_scenario.patiently(
                [&] { return m_scenario.coordinator(group).ask<ShareGroupHeartbeatResponse>(request, 1); });
        };
        // A partition is assigned only when its state has been initialized.
        auto response = beat();
        while (response.errorCode == 0 && (!response.assignment || response.assignment->topicPartitions.empty())) {
            if (!m_scenario.timeLeft())
                return "no assignment";
            request.memberEpoch = response.memberEpoch;
            request.subscribedTopicNames.reset();
            response = beat();
        }
        request.memberEpoch = -1;
        return named(response.errorCode != 0 ? response.errorCode : beat().errorCode);
    }

    static bool knowsSettings(KafkaLink& link, const std::string& group, const Options& given) {
        DescribeConfigsRequest request;
        auto& resource = request.resources.emplace_back();
        resource.resourceType = 32;
        resource.resourceName = group;
        resource.configurationKeys.reset();
        const auto configs = link.ask<DescribeConfigsResponse>(request, 4).results.at(0).configs;
        return std::ranges::count_if(configs, [&](const auto& each) {
                   return given.pairs.contains(each.name) && each.value == given.pairs.at(each.name);
               }) == std::ssize(given.pairs);
    }

    /// Connects the member to the partition's leader if it has no connection, and fills in what both requests have.
    template <class Request>
    Session& prepare(Request& request, const Options& given) {
        const auto index = std::stoi(given.words.at(4));
        MetadataRequest ask;
        ask.allowAutoTopicCreation = false;
        ask.topics.emplace().emplace_back().name = m_scenario.real(given.words.at(3));
        const auto metadata = m_scenario.admin().ask<MetadataResponse>(ask, 12);
        const auto& known = metadata.topics.at(0);
        auto& session = m_sessions[{given.words.at(1), given.words.at(2)}];
        if (!session.link || session.user != m_scenario.m_user) {
            auto node = metadata.brokers.at(0);
            for (const auto& partition : known.partitions)
                for (const auto& each : metadata.brokers)
                    if (partition.partitionIndex == index && each.nodeId == partition.leaderId)
                        node = each;
            const auto login = m_scenario.m_logins.find(m_scenario.m_user);
            session = {std::make_unique<KafkaLink>(node.host, static_cast<std::uint16_t>(node.port),
                                                   login == m_scenario.m_logins.end() ? nullptr : &login->second),
                       m_scenario.m_user, 0};
        }
        request.groupId = m_scenario.real(given.words.at(1));
        if (given.words.at(1) == "-null")
            request.groupId.reset();
        request.memberId = expanded(given.get("id", given.words.at(2)));
        request.shareSessionEpoch = static_cast<std::int32_t>(given.number("epoch", session.epoch));
        request.isRenewAck = given.words.back() == "renew";
        auto& topic = request.topics.emplace_back();
        topic.topicId = known.errorCode == 0 ? known.topicId : kUnknownTopic;
        auto& partition = topic.partitions.emplace_back();
        partition.partitionIndex = index;
        static const std::vector<std::string> types{"gap", "accept", "release", "reject", "renew"};
        for (const auto& item : split(given.get("acks", ""), ',')) {
            const auto parts = split(item, ':');
            const auto offsets = split(parts.at(0), '-');
            auto& batch = partition.acknowledgementBatches.emplace_back();
            batch.firstOffset = std::stoll(offsets.front());
            batch.lastOffset = std::stoll(offsets.back());
            for (const auto& type : split(parts.size() > 1 ? parts[1] : "", '/'))
                batch.acknowledgeTypes.push_back(
                    static_cast<std::int8_t>(std::ranges::find(types, type) - types.begin()));
        }
        return session;
    }

    template <class Response, class Request>
    static Response send(Session& session, const Request& request, const Options& given) {
        auto response = session.link->ask<Response>(request, static_cast<std::int16_t>(given.number("v", 2)));
        if (response.errorCode == 0)
            session.epoch = request.shareSessionEpoch + 1;
        return response;
    }

    std::string acknowledge(const Options& given) {
        ShareAcknowledgeRequest request;
        auto& session = prepare(request, given);
        const auto response = send<ShareAcknowledgeResponse>(session, request, given);
        if (response.errorCode != 0)
            return named(response.errorCode) + " for the request";
        return response.responses.empty() ? "NONE" : named(response.responses.at(0).partitions.at(0).errorCode);
    }

    std::string fetch(const Options& given, const std::string& expected) {
        ShareFetchRequest request;
        auto& session = prepare(request, given);
        request.maxRecords = static_cast<std::int32_t>(given.number("max", request.isRenewAck ? 0 : 500));
        request.maxBytes = static_cast<std::int32_t>(given.number("bytes", request.isRenewAck ? 0 : 1 << 20));
        request.maxWaitMs = request.isRenewAck ? 0 : 100;
        request.minBytes = request.isRenewAck ? 0 : 1;
        request.batchSize = static_cast<std::int32_t>(given.number("batch", 500));
        request.shareAcquireMode = given.get("mode", "") == "limit" ? 1 : 0;
        auto& batches = request.topics.at(0).partitions.at(0).acknowledgementBatches;
        std::string acknowledged;
        for (;;) {
            const auto response = send<ShareFetchResponse>(session, request, given);
            if (response.errorCode != 0)
                return named(response.errorCode) + " for the request";
            ShareFetchResponse::ShareFetchableTopicResponse::PartitionData partition;
            for (const auto& topic : response.responses)
                if (topic.topicId == request.topics.at(0).topicId)
                    partition = topic.partitions.at(0);
            if (!batches.empty())
                acknowledged = " acks=" + named(partition.acknowledgeErrorCode);
            std::string line = named(partition.errorCode) + acknowledged;
            for (const auto& range : partition.acquiredRecords)
                line += fmt::format(" {}-{}x{}", range.firstOffset, range.lastOffset, range.deliveryCount);
            // A fetch may come back empty while state is loading, or before a lock has ended.
            const bool empty = partition.errorCode == 0 && partition.acquiredRecords.empty();
            if (line == expected || !(empty ? m_scenario.timeLeft() : m_scenario.again(partition.errorCode)))
                return line;
            batches.clear();
            request.shareSessionEpoch = session.epoch;
        }
    }

    static inline const Uuid kUnknownTopic = Uuid::parse("bm8tc3VjaC10b3BpYy1pZA").value_or(Uuid{});

    Scenario& m_scenario;
    std::map<std::pair<std::string, std::string>, Session> m_sessions;
};

Scenario::Lines Scenario::queue(const Command& command) {
    return family<QueueCommands>().run(command);
}

} // namespace scenarios
