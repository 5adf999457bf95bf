// StreamsGroupHeartbeat (88), StreamsGroupDescribe (89) and StreamsGroupTopologyDescriptionUpdate (93).
#include "embedded-broker/handlers/streams_handlers.h"

#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/groups/streams_members.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/handlers/topic_answers.h"
#include "embedded-broker/metadata/features.h"
#include "embedded-broker/protocol/messages/streams_group_describe_request.h"
#include "embedded-broker/protocol/messages/streams_group_topology_description_update_request.h"
#include "embedded-broker/protocol/messages/streams_group_topology_description_update_response.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::handlers {
namespace {

using protocol::KafkaError;
using StreamsHeartbeatCall = Request<protocol::StreamsGroupHeartbeatRequest>;

std::optional<std::string> streamsProtocolDisabled(const BrokerContext& broker) {
    if (!broker.groups->config().streams.enabled)
        return "group.coordinator.rebalance.protocols does not include streams.";
    if (broker.image->feature(metadata::kStreamsVersionFeature) < 1)
        return "Streams groups require streams.version 1. Raise it with samsa cluster upgrade.";
    return std::nullopt;
}

template <class Response>
Response streamsFailure(KafkaError error, const std::optional<std::string>& message = {}) {
    Response response;
    response.errorCode = protocol::code(error);
    response.errorMessage = message;
    return response;
}

bool mayDescribeTopics(const Access& access, const std::set<std::string>& topics) {
    return std::ranges::all_of(topics,
                               [&](const std::string& name) { return access.topic(Operation::Describe, name); });
}

groups::GroupResult<void> checkTopologyTopics(const Access& access, const groups::StreamsHeartbeat& request) {
    if (!request.topology)
        return {};
    const auto topics = groups::namedTopics(request.topology->subtopologies);
    if (const auto name = std::ranges::find_if(topics, isInternalTopic); name != topics.end())
        return groups::refusal(groups::GroupError::StreamsInvalidTopology,
                               fmt::format("A topology cannot use the cluster's own topic {}.", *name));
    if (const auto name = std::ranges::find_if_not(topics, isValidTopicName); name != topics.end())
        return groups::refusal(groups::GroupError::StreamsInvalidTopology,
                               fmt::format("\"{:.300}\" is not a valid topic name.", *name));
    if (!mayDescribeTopics(access, topics))
        return groups::refusal(groups::GroupError::TopicAuthorizationFailed);
    return {};
}

void startTopicCreation(BrokerContext& broker, const groups::StreamsAnswer& answer) {
    std::vector<ControllerGate::NewTopic> topics;
    topics.reserve(answer.plan->missing.size());
    for (const auto& missing : answer.plan->missing) {
        auto& topic = topics.emplace_back();
        topic.name = missing.name;
        topic.partitions = missing.partitions;
        if (missing.replicationFactor != 0)
            topic.replicationFactor = missing.replicationFactor;
        for (const auto& config : missing.topicConfigs)
            topic.configs[config.key] = config.value;
    }
    answer.creation->running = true;
    const Instant retryAt = broker.scheduler.now() + 2 * milliseconds(answer.response.heartbeatIntervalMs);
    broker.controllerGate->createConfiguredTopics(
        std::move(topics),
        [creation = answer.creation, retryAt](const std::vector<ControllerGate::TopicCreation>& results) {
            std::set<std::string> failures;
            for (const auto& each : results)
                if (each.error != KafkaError::None && each.error != KafkaError::TopicAlreadyExists)
                    failures.insert(fmt::format("{} ({})", each.name,
                                                each.message.empty() ? protocol::name(each.error) : each.message));
            *creation = {false, failures.empty() ? Instant{} : retryAt, groups::summarizeNames(failures)};
        });
}

/// Creates the missing topics if this client may. Returns what the member should know about that, if anything.
std::string createInternalTopics(BrokerContext& broker, const Access& access, const groups::StreamsAnswer& answer) {
    std::set<std::string> forbidden;
    if (!access.cluster(Operation::Create))
        for (const auto& topic : answer.plan->missing)
            if (!access.topic(Operation::Create, topic.name))
                forbidden.insert(topic.name);
    if (!forbidden.empty())
        return fmt::format(" This user may not create {}.", groups::summarizeNames(forbidden));
    if (!answer.creation->running && broker.scheduler.now() >= answer.creation->retryAt)
        startTopicCreation(broker, answer);
    return answer.creation->failure.empty() ? "" : fmt::format(" Creation failed: {}.", answer.creation->failure);
}

void handleStreamsHeartbeat(BrokerContext& broker, const StreamsHeartbeatCall& request) {
    using Response = protocol::StreamsGroupHeartbeatResponse;
    const auto refuse = [request](const groups::GroupRefusal& refusal) {
        request.reply(streamsFailure<Response>(kafkaError(refusal.error), refusal.message));
    };
    if (const auto reason = streamsProtocolDisabled(broker))
        return request.reply(streamsFailure<Response>(KafkaError::UnsupportedVersion, reason));
    const Access access(broker, request.origin());
    if (!access.group(Operation::Read, request->groupId))
        return request.reply(streamsFailure<Response>(KafkaError::GroupAuthorizationFailed));
    if (answeredWithInjectedError<Response>(request))
        return;
    const auto members = [&]() -> groups::GroupResult<groups::StreamsMembers*> {
        TRY(groups::checkLimits(*request));
        TRY(checkTopologyTopics(access, *request));
        TRY(groups::validate(*request));
        return broker.groups->serving<groups::StreamsMembers>(request->groupId, request.clientId(), request->memberId);
    }();
    if (!members)
        return refuse(members.error());
    const groups::StreamsSender sender{std::string(request.clientId()),
                                       "/" + request.origin().clientHost, // as Java prints an address
                                       request.origin().connection, request.version()};
    (*members)->heartbeat(
        *request, sender, [&broker, request, refuse](groups::GroupResult<groups::StreamsAnswer> answer) {
            if (!answer)
                return refuse(answer.error());
            for (auto& status : *answer->response.status)
                if (status.statusCode == static_cast<std::int8_t>(groups::StreamsStatusCode::MissingInternalTopics))
                    status.statusDetail += createInternalTopics(broker, Access(broker, request.origin()), *answer);
            request.reply(answer->response);
        });
}

groups::StreamsDescription describeStreamsGroup(const BrokerContext& broker, const Access& access,
                                                const std::string& groupId) {
    using Description = groups::StreamsDescription;
    if (const auto reason = streamsProtocolDisabled(broker))
        return streamsFailure<Description>(KafkaError::UnsupportedVersion, reason);
    if (!access.group(Operation::Describe, groupId))
        return streamsFailure<Description>(KafkaError::GroupAuthorizationFailed);
    if (groupId.empty())
        return streamsFailure<Description>(KafkaError::InvalidGroupId);
    const auto members = broker.groups->holding<groups::StreamsMembers>(groupId);
    auto described = members ? (*members)->describe(groupId) : std::unexpected(members.error());
    if (!described)
        return streamsFailure<Description>(kafkaError(described.error().error), described.error().message);
    if (described->topology && !mayDescribeTopics(access, groups::namedTopics(*described->topology->subtopologies)))
        return streamsFailure<Description>(KafkaError::TopicAuthorizationFailed,
                                           "The group uses topics that this user may not describe.");
    return std::move(*described);
}

void handleStreamsDescribe(BrokerContext& broker, const Request<protocol::StreamsGroupDescribeRequest>& request) {
    constexpr std::int8_t kDescriptionNotStored = 1;
    const Access access(broker, request.origin());
    protocol::StreamsGroupDescribeResponse response;
    RepeatLimit<std::string_view> repeats;
    for (const auto& groupId : request->groupIds) {
        auto& group = response.groups.emplace_back(
            repeats.exceeded(groupId) ? streamsFailure<groups::StreamsDescription>(KafkaError::InvalidRequest)
                                      : describeStreamsGroup(broker, access, groupId));
        group.groupId = groupId;
        if (group.errorCode == 0 && request->includeAuthorizedOperations)
            group.authorizedOperations = access.operations(security::ResourceType::Group, groupId);
        if (group.errorCode == 0 && request->includeTopologyDescription)
            group.topologyDescriptionStatus = kDescriptionNotStored;
    }
    request.reply(response);
}

/// Kafka stores descriptions only through a Java plugin, and has none by default. Members send one only when asked.
void handleTopologyDescription(BrokerContext& broker,
                               const Request<protocol::StreamsGroupTopologyDescriptionUpdateRequest>& request) {
    using Response = protocol::StreamsGroupTopologyDescriptionUpdateResponse;
    const auto reason = streamsProtocolDisabled(broker);
    if (!reason && !Access(broker, request.origin()).group(Operation::Read, request->groupId))
        return request.reply(streamsFailure<Response>(KafkaError::GroupAuthorizationFailed));
    request.reply(streamsFailure<Response>(KafkaError::UnsupportedVersion,
                                           reason.value_or("This broker does not store topology descriptions.")));
}

} // namespace

void addStreamsHandlers(HandlerTable& table) {
    table.add<protocol::StreamsGroupHeartbeatRequest>(handleStreamsHeartbeat);
    table.add<protocol::StreamsGroupDescribeRequest>(handleStreamsDescribe);
    table.add<protocol::StreamsGroupTopologyDescriptionUpdateRequest>(handleTopologyDescription);
}

} // namespace broker::handlers
