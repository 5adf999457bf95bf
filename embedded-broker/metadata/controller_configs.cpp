// Settings of topics and brokers: changed one by one (IncrementalAlterConfigs) or as a whole (AlterConfigs).

#include "embedded-broker/metadata/controller_impl.h"
#include "embedded-broker/protocol/messages/alter_configs_request.h"
#include "embedded-broker/protocol/messages/alter_configs_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/settings/rules.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <set>

namespace broker::metadata {

namespace {

enum Operation : std::int8_t { Set = 0, Delete = 1, Append = 2, Subtract = 3 };

const settings::Setting* findSetting(const ConfigResource& resource, std::string_view name) {
    switch (resource.type) {
    case ResourceType::Topic:
        return settings::find(settings::Scope::Topic, name);
    case ResourceType::Group:
        return settings::find(settings::Scope::Group, name);
    case ResourceType::ClientMetrics:
        return settings::find(settings::Scope::ClientMetrics, name);
    default:
        return settings::find(settings::Scope::Broker, settings::withoutListener(name));
    }
}

std::vector<Record> difference(const ConfigResource& resource, const ConfigMap& before, const ConfigMap& after) {
    std::vector<Record> records;
    const auto add = [&](const std::string& name, std::optional<std::string> value) {
        protocol::ConfigRecord record;
        record.resourceType = static_cast<std::int8_t>(resource.type);
        record.resourceName = resource.name;
        record.name = name;
        record.value = std::move(value);
        records.emplace_back(std::move(record));
    };
    for (const auto& [name, value] : after)
        if (const auto old = before.find(name); old == before.end() || old->second != value)
            add(name, value);
    for (const auto& [name, value] : before)
        if (!after.contains(name))
            add(name, std::nullopt);
    return records;
}

/// A partition without a leader may then get one.
bool changesUncleanElections(const Record& record) {
    const auto* config = record.get<protocol::ConfigRecord>();
    return config != nullptr && config->name == "unclean.leader.election.enable";
}

/// A replica is eligible to lead because nothing is committed while too few are in sync. A new min.insync.replicas
/// may end that, so the partitions it applies to forget their eligible replicas.
void addMinIsrEffects(const MetadataImage& image, const ConfigResource& resource, const ConfigMap& before,
                      const ConfigMap& after, std::vector<Record>& out) {
    const std::string setting = "min.insync.replicas";
    const auto valueIn = [&](const ConfigMap& map) { return map.contains(setting) ? map.at(setting) : std::string(); };
    if (valueIn(before) == valueIn(after))
        return;
    for (const auto& [name, topic] : image.topics()) {
        const bool applies = resource.type == ResourceType::Topic ? topic->name == resource.name
                                                                  : !image.topicConfig(topic->name, setting);
        if (applies)
            forgetEligibleReplicas(*topic, out);
    }
}

template <class Response>
void answerAll(Response response, const Reply<Response>& reply, bool committed) {
    if (!committed)
        for (auto& result : response.responses)
            if (result.errorCode == 0) {
                result.errorCode = code(KafkaError::NotController);
                result.errorMessage = defaultMessage(KafkaError::NotController);
            }
    reply(response);
}

} // namespace

ApiError QuorumController::Impl::checkResource(const ConfigResource& resource) const {
    switch (resource.type) {
    case ResourceType::Topic:
        if (state().topic(resource.name) == nullptr)
            return apiError(KafkaError::UnknownTopicOrPartition, fmt::format("The topic '{}' does not exist.", resource.name));
        return {};
    case ResourceType::Broker: {
        if (resource.name.empty())
            return {};
        NodeId id = kNoNode;
        const auto [end, problem] = std::from_chars(resource.name.data(), resource.name.data() + resource.name.size(), id);
        if (problem != std::errc{} || end != resource.name.data() + resource.name.size())
            return apiError(KafkaError::InvalidRequest,
                            fmt::format("Invalid broker name: {}. It must be an integer or empty.", resource.name));
        if (state().broker(id) == nullptr)
            return apiError(KafkaError::BrokerIdNotRegistered, fmt::format("No broker with id {} found.", id));
        return {};
    }
    case ResourceType::Group:
        return resource.name.empty() ? apiError(KafkaError::InvalidRequest, "Default group resources are not allowed.")
                                     : ApiError{};
    case ResourceType::ClientMetrics:
        return resource.name.empty() ? apiError(KafkaError::InvalidRequest, "Subscription name can't be empty")
                                     : ApiError{};
    default:
        return apiError(KafkaError::InvalidRequest,
                        fmt::format("Settings of resource type {} cannot be changed here.", static_cast<int>(resource.type)));
    }
}

settings::BrokerLayers QuorumController::Impl::settingLayers() const {
    return {nullptr, &state().config(ResourceType::Broker, ""), &m_options.staticConfig};
}

ApiError QuorumController::Impl::checkConfigs(const ConfigResource& resource, const ConfigMap& before,
                                              ConfigMap& next) const {
    const auto take = [&](Result<settings::Values> read, KafkaError otherwise) {
        if (!read)
            return apiError(read.error().code == ErrorCode::Unsupported ? KafkaError::InvalidRequest : otherwise,
                            read.error().message);
        next = std::move(*read);
        return ApiError{};
    };
    switch (resource.type) {
    case ResourceType::Topic:
        return take(settings::readTopic(next), KafkaError::InvalidConfig);
    case ResourceType::Group:
        return take(settings::readGroup(next, settingLayers()), KafkaError::InvalidConfig);
    case ResourceType::ClientMetrics:
        return take(settings::readClientMetrics(next), KafkaError::InvalidConfig);
    default:
        break;
    }
    ConfigMap changed;
    for (const auto& [name, value] : next)
        if (const auto old = before.find(name); old == before.end() || old->second != value)
            changed.emplace(name, value); // what is there already may stay
    auto read = settings::readBrokerUpdate(changed, !resource.name.empty());
    if (!read)
        return apiError(KafkaError::InvalidRequest, read.error().message);
    for (auto& [name, value] : *read)
        next[name] = std::move(value);
    if (state().feature(kElrVersionFeature) > 0) {
        const std::string name = "min.insync.replicas";
        if (!resource.name.empty() && next.contains(name))
            return apiError(KafkaError::InvalidConfig, "Broker-level min.insync.replicas cannot be altered while ELR is enabled.");
        if (resource.name.empty() && before.contains(name) && !next.contains(name))
            return apiError(KafkaError::InvalidConfig, "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.");
    }
    return {};
}

void QuorumController::Impl::incrementalAlterConfigs(const protocol::IncrementalAlterConfigsRequest& request,
                                                     Reply<protocol::IncrementalAlterConfigsResponse> reply) {
    protocol::IncrementalAlterConfigsResponse response;
    Records records;
    std::map<ConfigResource, int> seen;
    for (const auto& asked : request.resources)
        ++seen[{static_cast<ResourceType>(asked.resourceType), asked.resourceName}];
    for (const auto& asked : request.resources) {
        auto& result = response.responses.emplace_back();
        result.resourceType = asked.resourceType;
        result.resourceName = asked.resourceName;
        result.errorMessage.reset();
        const ConfigResource resource{static_cast<ResourceType>(asked.resourceType), asked.resourceName};
        const auto alter = [&]() -> ApiError {
            if (!active())
                return apiError(KafkaError::NotController);
            if (seen[resource] > 1)
                return apiError(KafkaError::InvalidRequest, "Each resource must appear at most once.");
            const bool ofTopic = resource.type == ResourceType::Topic; // its values are judged before it is looked for
            if (ApiError error = ofTopic ? ApiError{} : checkResource(resource))
                return error;
            const ConfigMap& before = state().config(resource.type, resource.name);
            ConfigMap next = before;
            std::set<std::string> names;
            for (const auto& config : asked.configs) {
                if (!names.insert(config.name).second)
                    return apiError(KafkaError::InvalidRequest, fmt::format("Error due to duplicate config keys : {}", config.name));
                if (config.configOperation < Set || config.configOperation > Subtract)
                    return apiError(KafkaError::InvalidRequest, fmt::format("Unknown operation type {}", config.configOperation));
                if (!config.value && config.configOperation != Delete)
                    return apiError(KafkaError::InvalidRequest, fmt::format("Null value not supported for : {}", config.name));
                if (config.configOperation == Delete) {
                    next.erase(config.name);
                    continue;
                }
                if (config.configOperation == Set) {
                    next[config.name] = *config.value;
                    continue;
                }
                const auto* setting = findSetting(resource, config.name);
                if (setting == nullptr || setting->type != settings::Type::List)
                    return apiError(KafkaError::InvalidConfig,
                                    fmt::format("Can't {} to key {} because its type is not LIST.",
                                                config.configOperation == Append ? "APPEND" : "SUBTRACT", config.name));
                std::string current;
                if (const auto own = next.find(config.name); own != next.end())
                    current = own->second;
                else if (resource.type == ResourceType::Topic)
                    if (auto inherited = settings::defaultOf(*setting, settingLayers()))
                        current = std::move(inherited->text);
                auto elements = settings::splitList(current);
                for (const auto& element : settings::splitList(*config.value)) {
                    if (config.configOperation == Subtract)
                        std::erase(elements, element);
                    else if (std::ranges::find(elements, element) == elements.end())
                        elements.push_back(element);
                }
                next[config.name] = settings::joinList(elements);
            }
            if (ApiError error = checkConfigs(resource, before, next))
                return error;
            if (ApiError error = ofTopic ? checkResource(resource) : ApiError{})
                return error;
            addMinIsrEffects(state(), resource, before, next, records);
            auto mine = difference(resource, before, next);
            records.insert(records.end(), std::make_move_iterator(mine.begin()), std::make_move_iterator(mine.end()));
            return {};
        };
        if (const ApiError error = alter()) {
            result.errorCode = code(error.error);
            result.errorMessage = error.message;
        }
    }
    if (!active())
        return reply(response);
    if (request.validateOnly)
        records.clear();
    if (std::ranges::any_of(records, changesUncleanElections))
        sweepPartitionsSoon();
    write(std::move(records), [response = std::move(response), reply = std::move(reply)](bool committed) { answerAll(response, reply, committed); });
}

void QuorumController::Impl::alterConfigs(const protocol::AlterConfigsRequest& request, Reply<protocol::AlterConfigsResponse> reply) {
    protocol::AlterConfigsResponse response;
    Records records;
    std::map<ConfigResource, int> seen;
    for (const auto& asked : request.resources)
        ++seen[{static_cast<ResourceType>(asked.resourceType), asked.resourceName}];
    for (const auto& asked : request.resources) {
        auto& result = response.responses.emplace_back();
        result.resourceType = asked.resourceType;
        result.resourceName = asked.resourceName;
        result.errorMessage.reset();
        const ConfigResource resource{static_cast<ResourceType>(asked.resourceType), asked.resourceName};
        const auto alter = [&]() -> ApiError {
            if (!active())
                return apiError(KafkaError::NotController);
            if (seen[resource] > 1)
                return apiError(KafkaError::InvalidRequest, "Each resource must appear at most once.");
            const bool ofTopic = resource.type == ResourceType::Topic; // its values are judged before it is looked for
            if (ApiError error = ofTopic ? ApiError{} : checkResource(resource))
                return error;
            const ConfigMap& before = state().config(resource.type, resource.name);
            ConfigMap next;
            for (const auto& config : asked.configs) {
                if (!config.value)
                    return apiError(KafkaError::InvalidRequest, fmt::format("Null value not supported for : {}", config.name));
                if (!next.emplace(config.name, *config.value).second)
                    return apiError(KafkaError::InvalidRequest, fmt::format("Error due to duplicate config keys : {}", config.name));
            }
            // With eligible leader replicas the cluster's min.insync.replicas stays, said or not.
            if (const auto kept = before.find("min.insync.replicas");
                resource.type == ResourceType::Broker && resource.name.empty() && kept != before.end())
                next.emplace(*kept);
            if (ApiError error = checkConfigs(resource, before, next))
                return error;
            if (ApiError error = ofTopic ? checkResource(resource) : ApiError{})
                return error;
            addMinIsrEffects(state(), resource, before, next, records);
            auto mine = difference(resource, before, next);
            records.insert(records.end(), std::make_move_iterator(mine.begin()), std::make_move_iterator(mine.end()));
            return {};
        };
        if (const ApiError error = alter()) {
            result.errorCode = code(error.error);
            result.errorMessage = error.message;
        }
    }
    if (!active())
        return reply(response);
    if (request.validateOnly)
        records.clear();
    if (std::ranges::any_of(records, changesUncleanElections))
        sweepPartitionsSoon();
    write(std::move(records), [response = std::move(response), reply = std::move(reply)](bool committed) { answerAll(response, reply, committed); });
}

} // namespace broker::metadata
