// DescribeConfigs (32): settings of topics and brokers, each with where its value comes from. ListConfigResources (74).

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/handlers/topic_answers.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/describe_configs_request.h"
#include "embedded-broker/protocol/messages/describe_configs_response.h"
#include "embedded-broker/protocol/messages/list_config_resources_request.h"
#include "embedded-broker/protocol/messages/list_config_resources_response.h"
#include "embedded-broker/settings/origins.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <set>

namespace broker::handlers {

namespace {

using metadata::ResourceType;
using protocol::KafkaError;
using ConfigResult = protocol::DescribeConfigsResponse::DescribeConfigsResult;
using Line = ConfigResult::DescribeConfigsResourceResult;

/// Kafka's DescribeConfigsResponse.ConfigSource.
std::int8_t sourceNumber(SettingSource source) {
    switch (source) {
    case SettingSource::Topic: return 1;
    case SettingSource::DynamicBroker: return 2;
    case SettingSource::DynamicDefaultBroker: return 3;
    case SettingSource::StaticBroker: return 4;
    case SettingSource::Default: return 5;
    }
    return 0;
}

bool asked(const protocol::DescribeConfigsRequest::DescribeConfigsResource& resource, std::string_view name) {
    return !resource.configurationKeys || resource.configurationKeys->empty() || std::ranges::count(*resource.configurationKeys, name) > 0;
}

Line toLine(const SettingView& setting, const protocol::DescribeConfigsRequest& request) {
    Line line;
    line.name = setting.name;
    line.value = setting.sensitive ? std::nullopt : setting.value;
    line.readOnly = setting.readOnly;
    line.configSource = sourceNumber(setting.source);
    line.isSensitive = setting.sensitive;
    line.configType = setting.type;
    line.documentation = request.includeDocumentation ? std::optional(setting.documentation) : std::nullopt;
    if (request.includeSynonyms)
        for (const auto& synonym : setting.synonyms)
            line.synonyms.push_back({.name = synonym.name, .value = synonym.value, .source = sourceNumber(synonym.source), .unknownTaggedFields = {}});
    return line;
}

settings::BrokerLayers layersOf(const BrokerContext& broker) {
    return {&broker.image->config(ResourceType::Broker, std::to_string(broker.settings.nodeId)),
            &broker.image->config(ResourceType::Broker, ""), &broker.settings.staticConfig};
}

/// All settings of a topic, a group or a subscription, as this broker sees them: what was set, else what its brokers
/// give.
void describeOwn(const BrokerContext& broker, const protocol::DescribeConfigsRequest& request,
                 const protocol::DescribeConfigsRequest::DescribeConfigsResource& resource, settings::Scope scope,
                 settings::Origin own, ConfigResult& result) {
    const auto& values = broker.image->config(static_cast<ResourceType>(resource.resourceType), resource.resourceName);
    const auto layers = layersOf(broker);
    for (const auto& setting : settings::table(scope)) {
        if (setting.importance == settings::Importance::Internal || !asked(resource, setting.name))
            continue;
        auto described = settings::describe(setting, values, own, layers);
        auto& line = result.configs.emplace_back();
        line.name = setting.name;
        line.value = std::move(described.value);
        line.readOnly = false;
        line.configSource = static_cast<std::int8_t>(described.origin);
        line.isSensitive = false;
        line.configType = static_cast<std::int8_t>(setting.type);
        line.documentation =
            request.includeDocumentation ? std::optional(settings::documentation(setting)) : std::nullopt;
        if (request.includeSynonyms)
            for (auto& synonym : described.synonyms)
                line.synonyms.push_back({.name = std::move(synonym.name),
                                         .value = std::move(synonym.value),
                                         .source = static_cast<std::int8_t>(synonym.origin),
                                         .unknownTaggedFields = {}});
    }
}

std::optional<NodeId> parseNode(const std::string& text) {
    NodeId id = -1;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), id);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(id) : std::nullopt;
}

void refuse(ConfigResult& result, KafkaError error, std::string_view message) {
    result.errorCode = protocol::code(error);
    result.errorMessage.emplace(message);
}

void describeTopic(const BrokerContext& broker, const protocol::DescribeConfigsRequest& request,
                   const protocol::DescribeConfigsRequest::DescribeConfigsResource& resource, ConfigResult& result) {
    if (!isValidTopicName(resource.resourceName))
        return refuse(result, KafkaError::InvalidTopicException, fmt::format("Topic name is invalid: '{}'", resource.resourceName));
    if (broker.image->topic(resource.resourceName) == nullptr)
        return refuse(result, KafkaError::UnknownTopicOrPartition, "");
    describeOwn(broker, request, resource, settings::Scope::Topic, settings::Origin::Topic, result);
}

void describeBroker(const BrokerContext& broker, const protocol::DescribeConfigsRequest& request,
                    const protocol::DescribeConfigsRequest::DescribeConfigsResource& resource, ConfigResult& result) {
    if (resource.resourceName.empty()) { // defaults of all brokers: only what was set while the cluster ran
        for (SettingView view : broker.describeBroker()) {
            std::erase_if(view.synonyms,
                          [](const auto& synonym) { return synonym.source != SettingSource::DynamicDefaultBroker; });
            if (!asked(resource, view.name) || view.synonyms.empty())
                continue;
            view.value = view.synonyms.front().value;
            view.source = SettingSource::DynamicDefaultBroker;
            result.configs.push_back(toLine(view, request));
        }
        return;
    }
    const auto node = parseNode(resource.resourceName);
    if (!node)
        return refuse(result, KafkaError::InvalidRequest, fmt::format("Broker id must be an integer, but it is: {}", resource.resourceName));
    if (*node != broker.settings.nodeId)
        return refuse(result, KafkaError::InvalidRequest,
                      fmt::format("Unexpected broker id, expected {}, but received {}", broker.settings.nodeId, *node));
    for (const auto& view : broker.describeBroker())
        if (asked(resource, view.name))
            result.configs.push_back(toLine(view, request));
}

void describeOther(const BrokerContext& broker, const protocol::DescribeConfigsRequest& request,
                   const protocol::DescribeConfigsRequest::DescribeConfigsResource& resource, ConfigResult& result) {
    switch (static_cast<ResourceType>(resource.resourceType)) {
    case ResourceType::Group:
        if (resource.resourceName.empty())
            return refuse(result, KafkaError::InvalidRequest, "Group name must not be empty");
        return describeOwn(broker, request, resource, settings::Scope::Group, settings::Origin::Group, result);
    case ResourceType::ClientMetrics:
        if (resource.resourceName.empty())
            return refuse(result, KafkaError::InvalidRequest, "Client metrics subscription name must not be empty");
        return describeOwn(broker, request, resource, settings::Scope::ClientMetrics, settings::Origin::ClientMetrics,
                           result);
    default:
        return refuse(result, KafkaError::InvalidRequest,
                      fmt::format("Unsupported resource type: {}", resource.resourceType));
    }
}

/// The settings of a topic or a group belong to it, those of brokers and of client metrics to the cluster.
KafkaError refusedFor(const Access& access, std::int8_t type, const std::string& name) {
    switch (static_cast<ResourceType>(type)) {
    case ResourceType::Topic: return access.topic(Operation::DescribeConfigs, name) ? KafkaError::None : KafkaError::TopicAuthorizationFailed;
    case ResourceType::Group: return access.group(Operation::DescribeConfigs, name) ? KafkaError::None : KafkaError::GroupAuthorizationFailed;
    default: return access.cluster(Operation::DescribeConfigs) ? KafkaError::None : KafkaError::ClusterAuthorizationFailed;
    }
}

void handleDescribeConfigs(BrokerContext& broker, Request<protocol::DescribeConfigsRequest> request) {
    protocol::DescribeConfigsResponse response;
    const Access access(broker, request.origin());
    // Every name of a group or a client metrics subscription has settings, whether it exists or not.
    constexpr int kNonTopicResourcesMax = 10'000;
    int nonTopicResources = 0;
    RepeatLimit<std::pair<std::int8_t, std::string_view>> repeats;
    for (const auto& resource : request->resources) {
        auto& result = response.results.emplace_back();
        result.errorMessage = std::nullopt;
        result.resourceType = resource.resourceType;
        result.resourceName = resource.resourceName;
        if (const auto error = refusedFor(access, resource.resourceType, resource.resourceName); error != KafkaError::None) {
            result.errorCode = protocol::code(error);
            result.errorMessage = refusalText(error);
            continue;
        }
        const auto type = static_cast<ResourceType>(resource.resourceType);
        const bool isOwnId = type == ResourceType::Broker && parseNode(resource.resourceName) == broker.settings.nodeId;
        // "1" and "01" are the same broker.
        if (repeats.exceeded({resource.resourceType,
                              isOwnId ? std::string_view("self") : std::string_view(resource.resourceName)})) {
            refuse(result, KafkaError::InvalidRequest, "The request repeats too many resources.");
            continue;
        }
        if (type != ResourceType::Topic && ++nonTopicResources > kNonTopicResourcesMax) {
            refuse(result, KafkaError::InvalidRequest, "The request names too many resources.");
            continue;
        }
        switch (type) {
        case ResourceType::Topic: describeTopic(broker, *request, resource, result); break;
        case ResourceType::Broker: describeBroker(broker, *request, resource, result); break;
        default: describeOther(broker, *request, resource, result); break;
        }
    }
    request.reply(response);
}

void handleListConfigResources(BrokerContext& broker, Request<protocol::ListConfigResourcesRequest> request) {
    protocol::ListConfigResourcesResponse response;
    if (!Access(broker, request.origin()).cluster(Operation::DescribeConfigs)) {
        response.errorCode = protocol::code(KafkaError::ClusterAuthorizationFailed);
        return request.reply(response);
    }
    auto types = request->resourceTypes;
    if (request.version() == 0)
        types = {static_cast<std::int8_t>(ResourceType::ClientMetrics)};
    else if (types.empty())
        types = {2, 4, 8, 16, 32};
    const auto add = [&](const std::string& name, std::int8_t type) {
        response.configResources.push_back({.resourceName = name, .resourceType = type, .unknownTaggedFields = {}});
    };
    std::set<std::int8_t> listed;
    for (const std::int8_t type : types) {
        if (!listed.insert(type).second)
            continue;
        switch (static_cast<ResourceType>(type)) {
        case ResourceType::Topic:
            for (const auto& [name, topic] : broker.image->topics())
                add(name, type);
            break;
        case ResourceType::Broker:
        case ResourceType::BrokerLogger:
            for (const auto& [id, registered] : broker.image->brokers())
                add(std::to_string(id), type);
            break;
        case ResourceType::ClientMetrics:
        case ResourceType::Group:
            for (const auto& [resource, settings] : broker.image->configs())
                if (resource.type == static_cast<ResourceType>(type))
                    add(resource.name, type);
            break;
        default:
            response.errorCode = protocol::code(KafkaError::UnsupportedVersion);
            response.configResources.clear();
            return request.reply(response);
        }
    }
    request.reply(response);
}

} // namespace

void addDescribeConfigsHandlers(HandlerTable& table) {
    table.add(handleDescribeConfigs);
    table.add(handleListConfigResources);
}

} // namespace broker::handlers
