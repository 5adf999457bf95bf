#include "embedded-broker/tools/enforce_settings.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/tools/ask_nodes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <sstream>

namespace broker::tools {

namespace {

using protocol::IncrementalAlterConfigsRequest;
using protocol::IncrementalAlterConfigsResponse;

IncrementalAlterConfigsRequest removalOf(const std::set<std::string>& names, const node::BrokerConfig& config) {
    constexpr std::int8_t kBrokerResource = 4;
    constexpr std::int8_t kSet = 0;
    constexpr std::int8_t kDelete = 1;
    IncrementalAlterConfigsRequest request;
    for (const std::string& broker : {std::string(), std::to_string(config.nodeId)}) {
        auto& resource = request.resources.emplace_back();
        resource.resourceType = kBrokerResource;
        resource.resourceName = broker;
        for (const auto& name : names) {
            const bool set = broker.empty() && name == "min.insync.replicas";
            auto& change = resource.configs.emplace_back();
            change.name = name;
            change.configOperation = set ? kSet : kDelete;
            change.value = set ? config.value(name) : std::nullopt;
        }
    }
    return request;
}

Result<void> alterAtController(const IncrementalAlterConfigsRequest& request, const node::BrokerConfig& config,
                               Disk& disk) {
    const auto isAnswer = [](const Result<IncrementalAlterConfigsResponse>& result) { return result.has_value(); };
    const auto response =
        TRY(askNodes<IncrementalAlterConfigsResponse>(config, disk, controllersOf(config), request, 1, isAnswer));
    for (const auto& result : response.responses)
        if (const auto error = static_cast<protocol::KafkaError>(result.errorCode); error != protocol::KafkaError::None)
            return fail(ErrorCode::InvalidArgument, result.errorMessage.value_or(std::string(protocol::name(error))));
    return {};
}

} // namespace

Result<void> enforceSettings(const node::BrokerConfig& config, Disk& disk, const std::string& namesFile) {
    const auto text = TRY(readWholeFile(disk, namesFile, 1U << 20));
    std::istringstream lines(text);
    std::set<std::string> names;
    for (std::string name; std::getline(lines, name);)
        names.insert(name);
    const auto altered = alterAtController(removalOf(names, config), config, disk);
    if (altered)
        return {};
    return fail(altered.error().code,
                fmt::format("earlier values of {} may still be in effect, because they could not be replaced: {}",
                            fmt::join(names, ", "), altered.error().message));
}

} // namespace broker::tools
