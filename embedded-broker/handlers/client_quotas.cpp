// DescribeClientQuotas (48), AlterClientQuotas (49): KIP-546. They are enforced in quota_manager.h.

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/protocol/messages/alter_client_quotas_request.h"
#include "embedded-broker/protocol/messages/alter_client_quotas_response.h"
#include "embedded-broker/protocol/messages/describe_client_quotas_request.h"
#include "embedded-broker/protocol/messages/describe_client_quotas_response.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace broker::handlers {

namespace {

using protocol::KafkaError;

enum Match : std::int8_t { Exact = 0, Default = 1, Any = 2 };

bool matches(const metadata::QuotaEntity& entity, const protocol::DescribeClientQuotasRequest& request) {
    if (request.strict && entity.size() != request.components.size())
        return false;
    return std::ranges::all_of(request.components, [&](const auto& component) {
        const auto named = entity.find(component.entityType);
        if (named == entity.end())
            return false;
        return component.matchType == Any ||
               (component.matchType == Default ? !named->second : named->second && named->second == component.match);
    });
}

void refuse(const Request<protocol::DescribeClientQuotasRequest>& request, KafkaError error,
            std::optional<std::string> message) {
    protocol::DescribeClientQuotasResponse response;
    response.errorCode = protocol::code(error);
    response.errorMessage = std::move(message);
    response.entries.reset();
    request.reply(response);
}

void handleDescribeQuotas(BrokerContext& broker, const Request<protocol::DescribeClientQuotasRequest>& request) {
    if (!Access(broker, request.origin()).cluster(Operation::DescribeConfigs))
        return refuse(request, KafkaError::ClusterAuthorizationFailed, std::nullopt);
    std::set<std::string> types;
    for (const auto& component : request->components) {
        if (component.entityType.empty() || !types.insert(component.entityType).second)
            return refuse(request, KafkaError::InvalidRequest,
                          "Each filter component needs an entity type of its own.");
        if (!metadata::isQuotaEntityType(component.entityType))
            return refuse(request, KafkaError::UnsupportedVersion,
                          fmt::format("Custom entity type '{}' not supported", component.entityType));
        if (component.matchType < Exact || component.matchType > Any ||
            (component.matchType == Exact) != component.match.has_value())
            return refuse(request, KafkaError::InvalidRequest,
                          fmt::format("Unexpected match type: {}", component.matchType));
    }
    if (types.contains(metadata::kIpEntity) && types.size() > 1)
        return refuse(request, KafkaError::InvalidRequest,
                      "A filter for IP addresses cannot also name a user or a client id.");
    protocol::DescribeClientQuotasResponse response;
    response.errorMessage.reset();
    auto& entries = response.entries.emplace();
    for (const auto& [entity, values] : broker.image->clientQuotas()) {
        if (!matches(entity, *request))
            continue;
        auto& entry = entries.emplace_back();
        metadata::writeQuotaEntity(entity, entry.entity);
        for (const auto& [key, value] : values) {
            auto& each = entry.values.emplace_back();
            each.key = key;
            each.value = value;
        }
    }
    request.reply(response);
}

void handleAlterQuotas(BrokerContext& broker, const Request<protocol::AlterClientQuotasRequest>& request) {
    if (!Access(broker, request.origin()).cluster(Operation::AlterConfigs)) {
        protocol::AlterClientQuotasResponse response;
        for (const auto& entry : request->entries) {
            auto& result = response.entries.emplace_back();
            metadata::writeQuotaEntity(metadata::readQuotaEntity(entry.entity), result.entity);
            result.errorCode = protocol::code(KafkaError::ClusterAuthorizationFailed);
            result.errorMessage = refusalText(KafkaError::ClusterAuthorizationFailed);
        }
        return request.reply(response);
    }
    if (broker.controller == nullptr || !broker.controller->active())
        return request.notController();
    broker.controller->alterClientQuotas(*request, [request](const protocol::AlterClientQuotasResponse& response) {
        if (!response.entries.empty() &&
            response.entries.front().errorCode == protocol::code(KafkaError::NotController))
            return request.notController();
        request.reply(response);
    });
}

} // namespace

void addClientQuotaHandlers(HandlerTable& table) {
    table.add(handleDescribeQuotas);
    table.addForwarded(handleAlterQuotas);
}

} // namespace broker::handlers
