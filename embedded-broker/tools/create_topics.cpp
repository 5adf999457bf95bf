#include "embedded-broker/tools/create_topics.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/tools/ask_nodes.h"

#include <fmt/format.h>

namespace broker::tools {

namespace {

using protocol::KafkaError;
using ListedTopics = std::vector<settings::ListedTopic>;

Result<void> createAtController(const node::BrokerConfig& config, Disk& disk, const ListedTopics& topics,
                                Duration patience) {
    constexpr std::int16_t version = 4; // It is the first that takes -1 for the cluster's defaults.
    protocol::CreateTopicsRequest request;
    for (const auto& topic : topics) {
        auto& created = request.topics.emplace_back();
        created.name = topic.name;
        created.numPartitions = topic.partitions.value_or(-1);
        created.replicationFactor = topic.replicas.value_or(-1);
        for (const auto& [name, value] : topic.settings) {
            auto& setting = created.configs.emplace_back();
            setting.name = name;
            setting.value = value;
        }
    }
    const auto isFinal = [](const Result<protocol::CreateTopicsResponse>& response) {
        return response && std::ranges::none_of(response->topics, [](const auto& topic) {
                   // Brokers in other containers may still be starting.
                   return topic.errorCode == protocol::code(KafkaError::InvalidReplicationFactor) ||
                          topic.errorCode == protocol::code(KafkaError::NotController);
               });
    };
    AskedNodes controllers = controllersOf(config);
    controllers.giveUpAfter = patience;
    const auto response =
        askNodes<protocol::CreateTopicsResponse>(config, disk, controllers, request, version, isFinal);
    if (!response)
        return fail(response.error().code, "the topics were not created: " + response.error().message);
    for (const auto& topic : response->topics)
        if (const auto error = static_cast<KafkaError>(topic.errorCode);
            error != KafkaError::None && error != KafkaError::TopicAlreadyExists)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("the topic {} was not created: {}", topic.name,
                                    topic.errorMessage.value_or(std::string(protocol::name(error)))));
    return {};
}

/// A broker learns of a new topic a moment after the controller has answered.
Result<protocol::MetadataResponse> awaitAtBroker(const node::BrokerConfig& config, Disk& disk,
                                                 const ListedTopics& topics) {
    constexpr std::int16_t version = 4; // It is the first that can ask without creating a topic.
    AskedNodes self{config.interBrokerListener, {}};
    for (const auto& listener : config.listeners)
        if (config.isBroker && listener.name == self.listener) {
            auto& host = self.nodes.emplace_back(node::Voter{config.nodeId, listener.endpoint}).endpoint.host;
            if (host.empty() || host == "0.0.0.0" || host == "::")
                host = "localhost";
        }
    protocol::MetadataRequest request;
    request.allowAutoTopicCreation = false;
    request.topics.emplace();
    for (const auto& topic : topics)
        request.topics->emplace_back().name = topic.name;
    return askNodes<protocol::MetadataResponse>(
        config, disk, self, request, version, [](const Result<protocol::MetadataResponse>& response) {
            return !response || std::ranges::none_of(response->topics, [](const auto& topic) {
                return topic.errorCode == protocol::code(KafkaError::UnknownTopicOrPartition);
            });
        });
}

} // namespace

Result<void> createTopics(const node::BrokerConfig& config, Disk& disk, const ListedTopics& topics, Duration patience) {
    if (topics.empty())
        return {};
    TRY(createAtController(config, disk, topics, patience));
    const auto known = awaitAtBroker(config, disk, topics);
    if (!known) // The topics exist all the same. The node may be no broker, or its listener may ask for a password.
        return {};
    std::map<std::string, std::ptrdiff_t> counts;
    for (const auto& topic : known->topics)
        counts[topic.name.value_or("")] = std::ssize(topic.partitions);
    for (const auto& topic : topics)
        if (const auto count = counts[topic.name]; topic.partitions && count > 0 && count != *topic.partitions)
            fmt::print("the topic {} already exists and keeps its {} partition{}, although {} {} asked for\n",
                       topic.name, count, count == 1 ? "" : "s", *topic.partitions,
                       *topic.partitions == 1 ? "was" : "were");
    return {};
}

Result<void> createTopics(const node::BrokerConfig& config, Disk& disk, std::string_view list) {
    const auto topics = TRY(settings::parseTopicList(list));
    return createTopics(config, disk, topics, seconds(30));
}

} // namespace broker::tools
