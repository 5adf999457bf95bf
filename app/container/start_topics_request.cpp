#include "app/container/start_topics.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/tools/ask_nodes.h"

#include <algorithm>
#include <fmt/format.h>

namespace app::container {

using broker::Result;
using broker::protocol::CreateTopicsResponse;
using broker::protocol::KafkaError;

Result<void> createDetailedTopics(const std::vector<StartTopic>& topics, const std::string& propertiesFile) {
    constexpr std::int16_t kVersion = 4; // It is the first that takes -1 for the cluster's defaults.
    broker::protocol::CreateTopicsRequest request;
    for (const auto& topic : topics) {
        if (!topic.replicas && topic.settings.empty())
            continue;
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
    if (request.topics.empty())
        return {};

    const std::string properties = TRY(broker::cluster::readFile(propertiesFile, 1 << 24));
    const auto config = TRY(broker::node::BrokerConfig::parse(properties));
    auto controllers = broker::tools::controllersOf(config);
    controllers.giveUpAfter = broker::seconds(60);
    const auto isFinal = [](const Result<CreateTopicsResponse>& response) {
        return response && std::ranges::none_of(response->topics, [](const auto& topic) {
                   const auto error = static_cast<KafkaError>(topic.errorCode); // Other brokers may still be starting.
                   return error == KafkaError::InvalidReplicationFactor || error == KafkaError::NotController;
               });
    };
    const auto disk = broker::makeSystemDisk();
    const auto response =
        TRY(broker::tools::askNodes<CreateTopicsResponse>(config, *disk, controllers, request, kVersion, isFinal));
    for (const auto& topic : response.topics)
        if (const auto error = static_cast<KafkaError>(topic.errorCode);
            error != KafkaError::None && error != KafkaError::TopicAlreadyExists)
            return broker::fail(broker::ErrorCode::InvalidArgument,
                                fmt::format("The topic {} was not created: {}", topic.name,
                                            topic.errorMessage.value_or(std::string(broker::protocol::name(error)))));
    return {};
}

} // namespace app::container
