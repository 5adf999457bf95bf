// The settings of topics and brokers.
#include "models/base/reason.h"
#include "models/wire/conversions.h"
#include "models/wire/kafka_error.h"
#include "models/wire/promised.h"

namespace models::wire {
namespace {

using client::ConfigSource;
using client::ResourceKind;

ConfigSource sourceOf(std::int8_t source) {
    switch (source) {
    case 1:
        return ConfigSource::Topic;
    case 2:
        return ConfigSource::DynamicBroker;
    case 3:
        return ConfigSource::DynamicDefaultBroker;
    case 4:
        return ConfigSource::StaticBroker;
    case 5:
        return ConfigSource::Default;
    case 8:
        return ConfigSource::Group;
    default:
        return ConfigSource::Unknown;
    }
}

using Resource = protocol::DescribeConfigsResponse::DescribeConfigsResult;

client::ConfigEntry entryOf(const Resource::DescribeConfigsResourceResult& from, bool topic) {
    client::ConfigEntry entry;
    entry.name = QString::fromStdString(from.name);
    if (from.value && !from.isSensitive)
        entry.value = QString::fromStdString(*from.value);
    entry.source = sourceOf(from.configSource);
    entry.readOnly = from.readOnly;
    entry.sensitive = from.isSensitive;
    entry.isDefault =
        topic ? entry.source != ConfigSource::Topic
              : entry.source != ConfigSource::DynamicBroker && entry.source != ConfigSource::DynamicDefaultBroker;
    for (const auto& other : from.synonyms)
        entry.synonyms.append({QString::fromStdString(other.name),
                               QString::fromStdString(other.value.value_or(std::string())), sourceOf(other.source)});
    return entry;
}

Result<QList<client::ConfigEntry>> entriesOf(const Resource& resource) {
    const QString what = Attempt::tr("settings of %1").arg(QString::fromStdString(resource.resourceName));
    if (resource.errorCode != 0)
        return std::unexpected(kafkaError(what, resource.errorCode, resource.errorMessage));
    QList<client::ConfigEntry> all;
    for (const auto& entry : resource.configs)
        all.append(entryOf(entry, resource.resourceType == resourceType(ResourceKind::Topic)));
    std::ranges::sort(all, {}, &client::ConfigEntry::name);
    return all;
}

} // namespace

std::int8_t resourceType(ResourceKind kind) {
    switch (kind) {
    case ResourceKind::Topic:
        return 2;
    case ResourceKind::Broker:
        return 4;
    case ResourceKind::Group:
        return 32;
    }
    return 0;
}

protocol::DescribeConfigsRequest configsRequest(ResourceKind kind, const QStringList& resources,
                                                const QStringList& names) {
    protocol::DescribeConfigsRequest request;
    request.includeSynonyms = true;
    for (const auto& name : resources) {
        auto& resource = request.resources.emplace_back();
        resource.resourceType = resourceType(kind);
        resource.resourceName = name.toStdString();
        resource.configurationKeys = std::nullopt; // all
        for (const auto& key : names)
            (resource.configurationKeys ? *resource.configurationKeys : resource.configurationKeys.emplace())
                .push_back(key.toStdString());
    }
    return request;
}

ConfigsByName configsIn(const protocol::DescribeConfigsResponse& answer) {
    ConfigsByName all;
    for (const auto& resource : answer.results)
        all.insert(QString::fromStdString(resource.resourceName), entriesOf(resource));
    return all;
}

client::Answer<ConfigsByName> WireClient::configs(const Address& broker, ResourceKind kind,
                                                  const QStringList& resources, const QStringList& names,
                                                  RequestTimeout patience) {
    using Response = protocol::DescribeConfigsResponse;
    return answered<Response>(*m_runtime, broker, configsRequest(kind, resources, names), Attempt::tr("configuration"),
                              patience, {},
                              [](const Response& answer) -> Result<ConfigsByName> { return configsIn(answer); });
}

} // namespace models::wire
