// ConsumerGroupDescribe (69): epochs, members, and current and target assignments of consumer groups.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/group_handlers.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/messages/consumer_group_describe_request.h"
#include "embedded-broker/protocol/messages/consumer_group_describe_response.h"

#include <algorithm>

namespace broker::handlers {
namespace {

using ConsumerDescription = protocol::ConsumerGroupDescribeResponse;

/// Deleted topics are left out.
ConsumerDescription::Assignment withTopicNames(const groups::PartitionSet& partitions,
                                               const metadata::MetadataImage& image) {
    ConsumerDescription::Assignment assignment;
    groups::listByTopic(partitions, assignment.topicPartitions);
    std::erase_if(assignment.topicPartitions, [&](const auto& topic) { return !image.topic(topic.topicId); });
    for (auto& topic : assignment.topicPartitions)
        topic.topicName = image.topic(topic.topicId)->name;
    return assignment;
}

ConsumerDescription::DescribedGroup describeConsumerGroup(const BrokerContext& broker, const Access& access,
                                                          const std::string& groupId) {
    const auto refused = [&](protocol::KafkaError error, std::optional<std::string> message = {}) {
        ConsumerDescription::DescribedGroup failure;
        failure.groupId = groupId;
        failure.errorCode = protocol::code(error);
        failure.errorMessage = std::move(message);
        return failure;
    };
    if (auto reason = consumerProtocolDisabled(broker))
        return refused(protocol::KafkaError::UnsupportedVersion, std::move(reason));
    if (!access.group(Operation::Describe, groupId))
        return refused(protocol::KafkaError::GroupAuthorizationFailed);
    const auto found = broker.groups->consumerGroup(groupId);
    if (!found)
        return refused(kafkaError(found.error().error), found.error().message);

    const groups::ConsumerGroup& group = **found;
    ConsumerDescription::DescribedGroup result;
    result.groupId = groupId;
    result.groupState = toString(group.state());
    result.groupEpoch = group.epoch;
    result.assignmentEpoch = group.assignmentEpoch;
    result.assignorName = group.assignor(broker.groups->config().consumer.assignors);
    const auto hidden = [&](const auto& topic) { return !access.topic(Operation::Describe, topic.topicName); };
    for (const auto& [memberId, member] : group.members()) {
        auto& each = result.members.emplace_back();
        each.memberId = memberId;
        each.instanceId = member.metadata.instanceId;
        each.rackId = member.metadata.rackId;
        each.memberEpoch = member.current.epoch;
        each.clientId = member.metadata.clientId;
        each.clientHost = member.metadata.clientHost;
        each.subscribedTopicNames.assign(member.metadata.topics.begin(), member.metadata.topics.end());
        each.subscribedTopicRegex = member.metadata.regex;
        each.assignment = withTopicNames(groups::withoutEpochs(member.current.owned()), *broker.image);
        each.targetAssignment = withTopicNames(member.target, *broker.image);
        each.memberType = member.metadata.classic ? 0 : 1;
        if (std::ranges::any_of(each.assignment.topicPartitions, hidden) ||
            std::ranges::any_of(each.targetAssignment.topicPartitions, hidden))
            return refused(protocol::KafkaError::TopicAuthorizationFailed,
                           "The group consumes topics that this user may not describe.");
    }
    return result;
}

void handle(BrokerContext& broker, const Request<protocol::ConsumerGroupDescribeRequest>& request) {
    const Access access(broker, request.origin());
    ConsumerDescription response;
    RepeatLimit<std::string_view> repeats;
    for (const auto& groupId : request->groupIds) {
        if (repeats.exceeded(groupId)) {
            auto& refused = response.groups.emplace_back();
            refused.groupId = groupId;
            refused.errorCode = protocol::code(protocol::KafkaError::InvalidRequest);
            continue;
        }
        auto& group = response.groups.emplace_back(describeConsumerGroup(broker, access, groupId));
        if (request->includeAuthorizedOperations && group.errorCode == 0)
            group.authorizedOperations = access.operations(security::ResourceType::Group, groupId);
    }
    request.reply(response);
}

} // namespace

void addConsumerGroupDescribe(HandlerTable& table) {
    table.add<protocol::ConsumerGroupDescribeRequest>(handle);
}

} // namespace broker::handlers
