// The command `refusal`: the message that goes with an authorization error.
#include "embedded-broker/protocol/messages/all.h"
#include "tests/scenarios/runner/scenario.h"

#include <functional>

namespace scenarios {

namespace {

/// Kafka quotes the whole request, with its connection and its times, so that part is left out.
template <class Item>
std::string errorWithMessage(const Item& item) {
    std::string message = item.errorMessage.value_or("");
    if (const auto needs = message.rfind(" needs "); message.starts_with("Request ") && needs != std::string::npos)
        message = "Request ..." + message.substr(needs);
    return named(item.errorCode) + (message.empty() ? " without a message" : " " + message);
}

template <class Request>
Request forOneResource(std::int64_t type, const std::string& name) {
    Request request;
    auto& resource = request.resources.emplace_back();
    resource.resourceType = static_cast<std::int8_t>(type);
    resource.resourceName = name;
    return request;
}

template <class Filter>
void matchEveryAcl(Filter& filter) {
    constexpr std::int8_t kAny = 1;
    filter.resourceTypeFilter = filter.patternTypeFilter = filter.operation = filter.permissionType = kAny;
}

} // namespace

Scenario::Lines Scenario::refusal(const Command& command) {
    using namespace broker::protocol;
    const auto given = options(command.words, 1);
    const std::string name = given.words.size() > 1 ? real(given.words[1]) : std::string();
    const std::string topic = given.words.size() > 2 ? real(given.words[2]) : std::string();
    const auto resourceType = given.number("type", kTopicResource);
    const auto findCoordinator = [&] {
        const auto version = static_cast<std::int16_t>(given.number("v", 4));
        FindCoordinatorRequest request;
        request.keyType = static_cast<std::int8_t>(given.number("type", 0));
        if (version < 4)
            request.key = name;
        else
            request.coordinatorKeys.push_back(name);
        const auto response = any().ask<FindCoordinatorResponse>(request, version);
        return version < 4 ? errorWithMessage(response) : errorWithMessage(response.coordinators.at(0));
    };
    std::map<std::string, std::function<std::string()>> apis{{"FindCoordinator", findCoordinator}};
    apis["ConsumerGroupDescribe"] = [&] {
        ConsumerGroupDescribeRequest request;
        request.groupIds.push_back(name);
        return errorWithMessage(any().ask<ConsumerGroupDescribeResponse>(request, 1).groups.at(0));
    };
    apis["DescribeGroups"] = [&] {
        DescribeGroupsRequest request;
        request.groups.push_back(name);
        return errorWithMessage(any().ask<DescribeGroupsResponse>(request, 6).groups.at(0));
    };
    apis["CreateTopics"] = [&] {
        CreateTopicsRequest request;
        request.topics.emplace_back().name = name;
        return errorWithMessage(any().ask<CreateTopicsResponse>(request, 7).topics.at(0));
    };
    apis["DeleteTopics"] = [&] {
        DeleteTopicsRequest request;
        request.timeoutMs = 30'000;
        request.topicNames.push_back(name);
        return errorWithMessage(any().ask<DeleteTopicsResponse>(request, 5).responses.at(0));
    };
    apis["DescribeConfigs"] = [&] {
        const auto request = forOneResource<DescribeConfigsRequest>(resourceType, name);
        return errorWithMessage(any().ask<DescribeConfigsResponse>(request, 4).results.at(0));
    };
    apis["IncrementalAlterConfigs"] = [&] {
        const auto request = forOneResource<IncrementalAlterConfigsRequest>(resourceType, name);
        return errorWithMessage(any().ask<IncrementalAlterConfigsResponse>(request, 1).responses.at(0));
    };
    apis["DescribeProducers"] = [&] {
        DescribeProducersRequest request;
        request.topics.emplace_back().name = name;
        request.topics.back().partitionIndexes.push_back(0);
        return errorWithMessage(any().ask<DescribeProducersResponse>(request, 0).topics.at(0).partitions.at(0));
    };
    apis["DescribeAcls"] = [&] {
        DescribeAclsRequest request;
        matchEveryAcl(request);
        return errorWithMessage(any().ask<DescribeAclsResponse>(request, 3));
    };
    apis["DeleteAcls"] = [&] {
        DeleteAclsRequest request;
        matchEveryAcl(request.filters.emplace_back());
        request.filters.back().principalFilter = "User:" + name;
        return errorWithMessage(any().ask<DeleteAclsResponse>(request, 3).filterResults.at(0));
    };
    apis["DescribeUserScramCredentials"] = [&] {
        const DescribeUserScramCredentialsRequest request;
        return errorWithMessage(any().ask<DescribeUserScramCredentialsResponse>(request, 0));
    };
    apis["AlterUserScramCredentials"] = [&] {
        AlterUserScramCredentialsRequest request;
        request.deletions.emplace_back().name = name;
        request.deletions.back().mechanism = 1;
        return errorWithMessage(any().ask<AlterUserScramCredentialsResponse>(request, 0).results.at(0));
    };
    apis["DescribeClientQuotas"] = [&] {
        return errorWithMessage(any().ask<DescribeClientQuotasResponse>(DescribeClientQuotasRequest{}, 1));
    };
    apis["ListPartitionReassignments"] = [&] {
        const ListPartitionReassignmentsRequest request;
        return errorWithMessage(any().ask<ListPartitionReassignmentsResponse>(request, 0));
    };
    apis["UpdateFeatures"] = [&] {
        UpdateFeaturesRequest request;
        request.validateOnly = true;
        return errorWithMessage(any().ask<UpdateFeaturesResponse>(request, 2));
    };
    apis["DescribeQuorum"] = [&] {
        return errorWithMessage(any().ask<DescribeQuorumResponse>(DescribeQuorumRequest{}, 2));
    };
    apis["ReadShareGroupState"] = [&] {
        ReadShareGroupStateRequest request;
        request.groupId = name;
        request.topics.emplace_back().partitions.emplace_back();
        return errorWithMessage(any().ask<ReadShareGroupStateResponse>(request, 0).results.at(0).partitions.at(0));
    };
    apis["DescribeShareGroupOffsets"] = [&] {
        DescribeShareGroupOffsetsRequest request;
        request.groups.emplace_back().groupId = name;
        auto& asked = request.groups.back().topics.emplace().emplace_back();
        asked.topicName = topic;
        asked.partitions.push_back(0);
        const auto group = coordinator(name).ask<DescribeShareGroupOffsetsResponse>(request, 0).groups.at(0);
        return group.errorCode != 0 ? errorWithMessage(group) : errorWithMessage(group.topics.at(0).partitions.at(0));
    };
    apis["AlterShareGroupOffsets"] = [&] {
        AlterShareGroupOffsetsRequest request;
        request.groupId = name;
        return errorWithMessage(any().ask<AlterShareGroupOffsetsResponse>(request, 0));
    };
    apis["DeleteShareGroupOffsets"] = [&] {
        DeleteShareGroupOffsetsRequest request;
        request.groupId = name;
        return errorWithMessage(any().ask<DeleteShareGroupOffsetsResponse>(request, 0));
    };
    const auto api = apis.find(given.words.at(0));
    if (api == apis.end())
        throw ScenarioError("unknown API");
    return settled(command, [&api] { return Lines{api->second()}; });
}

} // namespace scenarios
