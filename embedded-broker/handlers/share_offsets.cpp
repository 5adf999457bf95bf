// Describe-, Alter- and DeleteShareGroupOffsets (90 to 92): where a share group is in its partitions, and its lag.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/groups/share_members.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/handlers/share_handlers.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/messages/alter_share_group_offsets_request.h"
#include "embedded-broker/protocol/messages/alter_share_group_offsets_response.h"
#include "embedded-broker/protocol/messages/delete_share_group_offsets_request.h"
#include "embedded-broker/protocol/messages/delete_share_group_offsets_response.h"
#include "embedded-broker/protocol/messages/describe_share_group_offsets_request.h"
#include "embedded-broker/protocol/messages/describe_share_group_offsets_response.h"
#include "embedded-broker/share/state_persister.h"

namespace broker::handlers {
namespace {

using ShareOffsetsAsked = protocol::DescribeShareGroupOffsetsRequest::DescribeShareGroupOffsetsRequestGroup;
using ShareOffsetsOfGroup = protocol::DescribeShareGroupOffsetsResponse::DescribeShareGroupOffsetsResponseGroup;
using ShareOffsetsOfTopic = ShareOffsetsOfGroup::DescribeShareGroupOffsetsResponseTopic;
using ShareOffsetsOfPartition = ShareOffsetsOfTopic::DescribeShareGroupOffsetsResponsePartition;

template <class Item>
void setShareError(Item& item, protocol::KafkaError error, const std::optional<std::string>& message = {}) {
    item.errorCode = protocol::code(error);
    item.errorMessage = message;
}

template <class Item>
void refuseShareTopic(Item& item) {
    const auto error = protocol::KafkaError::TopicAuthorizationFailed;
    setShareError(item, error, refusalText(error));
}

template <class Response>
void refuseShareOffsets(const RequestContext& request, protocol::KafkaError error,
                        const std::optional<std::string>& message = {}) {
    Response response;
    setShareError(response, error, message);
    request.reply(response);
}

/// Lists the topics and partitions to report, without their offsets. Only those with a topic ID are looked up.
void listSharePartitions(const BrokerContext& broker, const Access& access, const ShareOffsetsAsked& asked,
                         ShareOffsetsOfGroup& group) {
    if (const auto reason = shareGroupsDisabled(broker))
        return setShareError(group, protocol::KafkaError::UnsupportedVersion, reason);
    if (!access.group(Operation::Describe, asked.groupId))
        return setShareError(group, protocol::KafkaError::GroupAuthorizationFailed);
    const auto addPartition = [&group](PartitionIndex index) -> ShareOffsetsOfPartition& {
        auto& partition = group.topics.back().partitions.emplace_back();
        partition.partitionIndex = index;
        partition.startOffset = kNoOffset;
        return partition;
    };
    if (asked.topics) {
        for (const auto& wanted : *asked.topics) {
            const bool allowed = access.topic(Operation::Describe, wanted.topicName);
            group.topics.emplace_back().topicName = wanted.topicName;
            if (const auto* topic = broker.image->topic(wanted.topicName); topic && allowed)
                group.topics.back().topicId = topic->id;
            for (const PartitionIndex index : wanted.partitions)
                if (auto& partition = addPartition(index); !allowed)
                    refuseShareTopic(partition);
        }
        return;
    }
    const auto members = broker.groups->holding<groups::ShareMembers>(asked.groupId);
    if (!members)
        return setShareError(group, kafkaError(members.error().error));
    const groups::ShareGroup* stored = (*members)->findCommitted(asked.groupId);
    if (!stored)
        return;
    for (const auto& [topicId, index] : stored->index.initialized) {
        const auto* topic = broker.image->topic(topicId);
        if (!topic || !access.topic(Operation::Describe, topic->name))
            continue;
        if (group.topics.empty() || group.topics.back().topicId != topicId) {
            group.topics.emplace_back().topicId = topicId;
            group.topics.back().topicName = topic->name;
        }
        addPartition(index);
    }
}

/// Asks the share coordinators for the start offsets, and then the leaders for the end offsets.
struct ShareOffsetsLookup : std::enable_shared_from_this<ShareOffsetsLookup> {
    struct Lag {
        TopicPartition tp;
        ShareOffsetsOfPartition* answer;
        std::int32_t completed;
    };
    ShareOffsetsLookup(BrokerContext& context, RequestContext asking)
        : broker(context)
        , request(std::move(asking)) {}

    void ask(const std::string& groupId, const ShareOffsetsOfTopic& topic, ShareOffsetsOfPartition& answer) {
        ++left;
        broker.sharePersister->summary(
            {groupId, topic.topicId, answer.partitionIndex},
            [self = shared_from_this(), &topic, &answer](const share::StateResult& result) {
                // Kafka reports a state that it could not read as one without a start offset.
                if (result.error == protocol::KafkaError::CoordinatorNotAvailable)
                    setShareError(answer, result.error, result.message);
                answer.startOffset = result.state.startOffset;
                answer.leaderEpoch = result.state.leaderEpoch;
                if (answer.startOffset != kNoOffset && result.state.deliveryCompleteCount != -1)
                    self->lags.push_back(
                        {{topic.topicName, answer.partitionIndex}, &answer, result.state.deliveryCompleteCount});
                self->countDown();
            });
    }

    void countDown() {
        if (--left > 0)
            return;
        std::set<TopicPartition> partitions;
        for (const Lag& lag : lags)
            partitions.insert(lag.tp);
        broker.endOffsets(partitions, [self = shared_from_this()](const EndOffsets& ends) {
            for (const auto& [tp, answer, completed] : self->lags) {
                if (const auto& end = ends.at(tp))
                    answer->lag = *end - std::max<Offset>(answer->startOffset, 0) - completed;
                else
                    setShareError(*answer, end.error(), "The partition's end offset could not be read.");
            }
            self->request.reply(self->response);
        });
    }

    BrokerContext& broker;
    RequestContext request;
    protocol::DescribeShareGroupOffsetsResponse response;
    std::vector<Lag> lags;
    std::size_t left = 1;
};

void handleDescribeShareOffsets(BrokerContext& broker,
                                const Request<protocol::DescribeShareGroupOffsetsRequest>& request) {
    const Access access(broker, request.origin());
    const auto lookup = std::make_shared<ShareOffsetsLookup>(broker, request);
    lookup->response.groups.resize(request->groups.size());
    RepeatLimit<std::string_view> repeats;
    for (std::size_t i = 0; i < request->groups.size(); ++i) {
        const auto& asked = request->groups[i];
        auto& group = lookup->response.groups[i];
        group.groupId = asked.groupId;
        if (repeats.exceeded(asked.groupId))
            setShareError(group, protocol::KafkaError::InvalidRequest);
        else
            listSharePartitions(broker, access, asked, group);
        for (auto& topic : group.topics)
            for (auto& partition : topic.partitions)
                if (!asked.groupId.empty() && broker.image->partition(topic.topicId, partition.partitionIndex))
                    lookup->ask(asked.groupId, topic, partition);
    }
    lookup->countDown();
}

/// Answers the request and returns null unless this broker may change the group's offsets for this client.
template <class Response>
groups::ShareMembers* shareGroupsToChange(BrokerContext& broker, const RequestContext& request,
                                          const std::string& groupId, Operation operation) {
    if (const auto reason = shareGroupsDisabled(broker))
        refuseShareOffsets<Response>(request, protocol::KafkaError::UnsupportedVersion, reason);
    else if (!Access(broker, request.origin()).group(operation, groupId))
        refuseShareOffsets<Response>(request, protocol::KafkaError::GroupAuthorizationFailed,
                                     refusalText(protocol::KafkaError::GroupAuthorizationFailed));
    else if (groupId.empty())
        refuseShareOffsets<Response>(request, protocol::KafkaError::InvalidGroupId);
    else if (const auto members = broker.groups->holding<groups::ShareMembers>(groupId))
        return *members;
    else
        refuseShareOffsets<Response>(request, kafkaError(members.error().error));
    return nullptr;
}

void handleAlterShareOffsets(BrokerContext& broker, const Request<protocol::AlterShareGroupOffsetsRequest>& request) {
    using Response = protocol::AlterShareGroupOffsetsResponse;
    auto* members = shareGroupsToChange<Response>(broker, request, request->groupId, Operation::Read);
    if (!members)
        return;
    const Access access(broker, request.origin());
    Response response;
    groups::StartOffsets offsets;
    for (const auto& wanted : request->topics) {
        const bool allowed = access.topic(Operation::Read, wanted.topicName);
        const auto* topic = broker.image->topic(wanted.topicName);
        auto& answer = response.responses.emplace_back();
        answer.topicName = wanted.topicName;
        answer.topicId = topic ? topic->id : Uuid();
        for (const auto& partition : wanted.partitions) {
            auto& each = answer.partitions.emplace_back();
            each.partitionIndex = partition.partitionIndex;
            if (!allowed)
                refuseShareTopic(each);
            else if (!broker.image->partition(answer.topicId, partition.partitionIndex))
                setShareError(each, protocol::KafkaError::UnknownTopicOrPartition);
            else
                offsets[{answer.topicId, partition.partitionIndex}] = partition.startOffset;
        }
    }
    members->alterOffsets(
        request->groupId, offsets,
        [request, response = std::move(response)](const groups::GroupResult<groups::PartitionErrors>& result) mutable {
            if (!result)
                return refuseShareOffsets<Response>(request, kafkaError(result.error().error), result.error().message);
            for (auto& topic : response.responses)
                for (auto& partition : topic.partitions)
                    if (const auto found = result->find({topic.topicId, partition.partitionIndex});
                        found != result->end())
                        setShareError(partition, kafkaError(found->second));
            request.reply(response);
        });
}

void handleDeleteShareOffsets(BrokerContext& broker, const Request<protocol::DeleteShareGroupOffsetsRequest>& request) {
    using Response = protocol::DeleteShareGroupOffsetsResponse;
    auto* members = shareGroupsToChange<Response>(broker, request, request->groupId, Operation::Delete);
    if (!members)
        return;
    const Access access(broker, request.origin());
    Response response;
    std::set<Uuid> topics;
    for (const auto& wanted : request->topics) {
        auto& answer = response.responses.emplace_back();
        answer.topicName = wanted.topicName;
        if (!access.topic(Operation::Read, wanted.topicName))
            refuseShareTopic(answer);
        else if (const auto* topic = broker.image->topic(wanted.topicName))
            topics.insert(answer.topicId = topic->id);
        else
            setShareError(answer, protocol::KafkaError::UnknownTopicOrPartition);
    }
    members->deleteOffsets(
        request->groupId, topics,
        [request, response = std::move(response)](const groups::GroupResult<groups::PartitionErrors>& result) mutable {
            if (!result)
                return refuseShareOffsets<Response>(request, kafkaError(result.error().error), result.error().message);
            for (auto& topic : response.responses) {
                const auto failed = result->lower_bound({topic.topicId, 0});
                if (failed == result->end() || failed->first.topicId != topic.topicId)
                    continue;
                setShareError(topic, kafkaError(failed->second));
                if (failed->second == groups::GroupError::UnknownTopicOrPartition) {
                    topic.topicId = {};
                    topic.errorMessage = "The group has no offsets for this topic.";
                }
            }
            request.reply(response);
        });
}

} // namespace

void addShareOffsetHandlers(HandlerTable& table) {
    table.add<protocol::DescribeShareGroupOffsetsRequest>(handleDescribeShareOffsets);
    table.add<protocol::AlterShareGroupOffsetsRequest>(handleAlterShareOffsets);
    table.add<protocol::DeleteShareGroupOffsetsRequest>(handleDeleteShareOffsets);
}

} // namespace broker::handlers
