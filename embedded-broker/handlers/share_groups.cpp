// ShareGroupHeartbeat (76) and ShareGroupDescribe (77): the members of share groups and their assignments.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/groups/share_members.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/handlers/share_handlers.h"
#include "embedded-broker/metadata/features.h"
#include "embedded-broker/protocol/messages/share_group_describe_request.h"
#include "embedded-broker/protocol/messages/share_group_describe_response.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_response.h"

#include <algorithm>

namespace broker::handlers {
namespace {

constexpr std::size_t kLongestShareMemberId = 36;

void handleShareHeartbeat(BrokerContext& broker, const Request<protocol::ShareGroupHeartbeatRequest>& request) {
    const auto refuse = [request](protocol::KafkaError error, std::optional<std::string> message = {}) {
        protocol::ShareGroupHeartbeatResponse response;
        response.errorCode = protocol::code(error);
        response.errorMessage = std::move(message);
        request.reply(response);
    };
    if (auto reason = shareGroupsDisabled(broker))
        return refuse(protocol::KafkaError::UnsupportedVersion, std::move(reason));
    const Access access(broker, request.origin());
    if (!access.group(Operation::Read, request->groupId))
        return refuse(protocol::KafkaError::GroupAuthorizationFailed);
    if (answeredWithInjectedError<protocol::ShareGroupHeartbeatResponse>(request))
        return;
    if (request->memberId.empty() || request->memberId.size() > kLongestShareMemberId)
        return refuse(protocol::KafkaError::InvalidRequest, "The member ID must have 1 to 36 characters.");

    groups::ShareHeartbeat heartbeat{request->groupId,     request->memberId,
                                     request->memberEpoch, request.origin().connection,
                                     request.clientId(),   "/" + request.origin().clientHost,
                                     request->rackId,      std::nullopt};
    if (const auto& names = request->subscribedTopicNames) {
        heartbeat.topics.emplace(names->begin(), names->end());
        if (!std::ranges::all_of(*heartbeat.topics,
                                 [&](const std::string& topic) { return access.topic(Operation::Describe, topic); }))
            return refuse(protocol::KafkaError::TopicAuthorizationFailed);
    }
    if (const auto valid = groups::validate(heartbeat); !valid)
        return refuse(kafkaError(valid.error().error), valid.error().message);
    const auto members =
        broker.groups->serving<groups::ShareMembers>(request->groupId, request.clientId(), request->memberId);
    if (!members)
        return refuse(kafkaError(members.error().error));
    (*members)->heartbeat(heartbeat, [request, refuse](const groups::GroupResult<groups::ConsumerStatus>& status) {
        if (!status)
            return refuse(kafkaError(status.error().error), status.error().message);
        protocol::ShareGroupHeartbeatResponse response;
        response.memberId = status->memberId;
        response.memberEpoch = status->epoch;
        response.heartbeatIntervalMs = status->heartbeatIntervalMs;
        if (status->assignment)
            groups::listByTopic(*status->assignment, response.assignment.emplace().topicPartitions);
        request.reply(response);
    });
}

using DescribedShareGroup = protocol::ShareGroupDescribeResponse::DescribedGroup;

DescribedShareGroup refusedShareGroup(const std::string& groupId, protocol::KafkaError error,
                                      std::optional<std::string> message = {}) {
    DescribedShareGroup failure;
    failure.groupId = groupId;
    failure.errorCode = protocol::code(error);
    failure.errorMessage = std::move(message);
    return failure;
}

DescribedShareGroup describeShareGroup(const BrokerContext& broker, const Access& access, const std::string& groupId) {
    if (auto reason = shareGroupsDisabled(broker))
        return refusedShareGroup(groupId, protocol::KafkaError::UnsupportedVersion, std::move(reason));
    if (!access.group(Operation::Describe, groupId))
        return refusedShareGroup(groupId, protocol::KafkaError::GroupAuthorizationFailed);
    if (groupId.empty())
        return refusedShareGroup(groupId, protocol::KafkaError::InvalidGroupId);
    const auto members = broker.groups->holding<groups::ShareMembers>(groupId);
    if (!members)
        return refusedShareGroup(groupId, kafkaError(members.error().error));
    const auto found = (*members)->committed(groupId);
    if (!found)
        return refusedShareGroup(groupId, kafkaError(found.error().error), found.error().message);

    const groups::ShareGroup& group = **found;
    DescribedShareGroup result;
    result.groupId = groupId;
    result.groupState = toString(group.state());
    result.groupEpoch = group.epoch;
    result.assignmentEpoch = group.assignmentEpoch;
    result.assignorName = groups::ShareMembers::kAssignor;
    for (const auto& [memberId, member] : group.members) {
        auto& each = result.members.emplace_back();
        each.memberId = memberId;
        each.rackId = member.subscription.rackId;
        each.memberEpoch = member.current.epoch;
        each.clientId = member.subscription.clientId;
        each.clientHost = member.subscription.clientHost;
        each.subscribedTopicNames.assign(member.subscription.topics.begin(), member.subscription.topics.end());
        auto& topics = each.assignment.topicPartitions;
        groups::listByTopic(member.current.partitions, topics);
        std::erase_if(topics, [&](const auto& topic) { return !broker.image->topic(topic.topicId); });
        for (auto& topic : topics) {
            topic.topicName = broker.image->topic(topic.topicId)->name;
            if (!access.topic(Operation::Describe, topic.topicName))
                return refusedShareGroup(groupId, protocol::KafkaError::TopicAuthorizationFailed,
                                         "The group consumes topics that this user may not describe.");
        }
    }
    return result;
}

void handleShareDescribe(BrokerContext& broker, const Request<protocol::ShareGroupDescribeRequest>& request) {
    const Access access(broker, request.origin());
    protocol::ShareGroupDescribeResponse response;
    RepeatLimit<std::string_view> repeats;
    for (const auto& groupId : request->groupIds) {
        auto& group = response.groups.emplace_back(
            repeats.exceeded(groupId) ? refusedShareGroup(groupId, protocol::KafkaError::InvalidRequest)
                                      : describeShareGroup(broker, access, groupId));
        if (request->includeAuthorizedOperations && group.errorCode == 0)
            group.authorizedOperations = access.operations(security::ResourceType::Group, groupId);
    }
    request.reply(response);
}

} // namespace

std::optional<std::string> shareGroupsDisabled(const BrokerContext& broker) {
    if (broker.image->feature(metadata::kShareVersionFeature) < 1)
        return "Share groups require share.version 1. Raise it with samsa cluster upgrade.";
    return std::nullopt;
}

void addShareGroupHandlers(HandlerTable& table) {
    table.add<protocol::ShareGroupHeartbeatRequest>(handleShareHeartbeat);
    table.add<protocol::ShareGroupDescribeRequest>(handleShareDescribe);
}

} // namespace broker::handlers
