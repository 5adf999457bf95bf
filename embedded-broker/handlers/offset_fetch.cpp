// OffsetFetch (9): one group before version 8, any number from then on. What was never committed is offset -1 without
// an error.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/group_handlers.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/offsets_place.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"

#include <algorithm>
#include <iterator>

namespace broker::handlers {
namespace {

using Response = protocol::OffsetFetchResponse;

using Fetched = groups::GroupCoordinator::Fetched;

/// What a reader that wants stable offsets only must wait for is left in `unstable`; of others nothing is.
Fetched fetch(const BrokerContext& broker, const Request<protocol::OffsetFetchRequest>& request,
              const std::string& groupId, const std::optional<std::string>& memberId = {},
              std::int32_t memberEpoch = -1) {
    auto fetched = broker.groups->fetchOffsets(groupId, memberId, memberEpoch, request.clientId());
    if (!request->requireStable)
        fetched.unstable.clear();
    return fetched;
}

/// Fills one partition's fields, which have the same names in the old and the new form.
template <class Partition>
void fill(Partition& target, PartitionIndex index, const Fetched& fetched, const std::string& topic) {
    target.partitionIndex = index;
    target.committedOffset = kNoOffset;
    target.committedLeaderEpoch = kNoEpoch;
    target.metadata = "";
    if (fetched.unstable.contains({topic, index})) {
        target.errorCode = protocol::code(protocol::KafkaError::UnstableOffsetCommit);
        return;
    }
    const auto found = fetched.offsets.find({topic, index});
    if (found == fetched.offsets.end())
        return;
    target.committedOffset = found->second.offset;
    target.committedLeaderEpoch = found->second.leaderEpoch;
    target.metadata = found->second.metadata;
}

/// Counts only partitions that have an offset, whose metadata can be kilobytes long.
using OffsetRepeats = RepeatLimit<const groups::CommittedOffset*>;

template <class Partition>
void fillOrRefuse(Partition& target, PartitionIndex index, const Fetched& fetched, const std::string& topic,
                  bool allowed, OffsetRepeats& repeats) {
    const auto found = fetched.offsets.find({topic, index});
    if (allowed && (found == fetched.offsets.end() || !repeats.exceeded(&found->second)))
        return fill(target, index, fetched, topic);
    fill(target, index, {}, topic);
    target.errorCode =
        protocol::code(allowed ? protocol::KafkaError::InvalidRequest : protocol::KafkaError::TopicAuthorizationFailed);
}

/// All that a group committed, by topic.
std::map<std::string, std::vector<PartitionIndex>> everything(const groups::OffsetMap& offsets) {
    std::map<std::string, std::vector<PartitionIndex>> topics;
    for (const auto& [tp, committed] : offsets)
        topics[tp.topic].push_back(tp.partition);
    return topics;
}

/// The error that the lab has chosen for a group as a whole, or `outcome`.
std::int16_t groupErrorCode(const RequestContext& request, const std::string& group, groups::GroupError outcome) {
    const auto error = errorInsteadForGroup(request, group);
    return error == protocol::KafkaError::None || concernsSinglePartitions(error) ? errorCode(outcome)
                                                                                  : protocol::code(error);
}

template <class Topics>
void injectPartitionErrors(const RequestContext& request, const std::string& group, Topics& topics) {
    for (const auto& injected : request.injectedErrors()) {
        if (!concernsSinglePartitions(injected.error) || !injected.concernsGroup(group))
            continue;
        for (auto& topic : topics) {
            for (auto& partition : topic.partitions) {
                if (!injected.concernsPartition({topic.name, {}, partition.partitionIndex}))
                    continue;
                fill(partition, partition.partitionIndex, {}, topic.name);
                partition.errorCode = protocol::code(injected.error);
            }
        }
    }
}

void handleOne(BrokerContext& broker, const Request<protocol::OffsetFetchRequest>& request) {
    Response response;
    const Access access(broker, request.origin());
    const bool allowed = access.group(Operation::Describe, request->groupId);
    const auto fetched = allowed ? fetch(broker, request, request->groupId) : Fetched{};
    const std::int16_t error = allowed ? groupErrorCode(request, request->groupId, fetched.error)
                                       : protocol::code(protocol::KafkaError::GroupAuthorizationFailed);
    if (error != 0) {
        response.errorCode = error;
        // Version 1 has no place for the group's own error: each partition carries it.
        if (request.version() < 2 && request->topics) {
            for (const auto& topic : *request->topics) {
                auto& each = response.topics.emplace_back();
                each.name = topic.name;
                for (const auto index : topic.partitionIndexes) {
                    fill(each.partitions.emplace_back(), index, {}, topic.name);
                    each.partitions.back().errorCode = error;
                }
            }
        }
        return request.reply(response);
    }
    if (!request->topics) {
        for (const auto& [topic, indexes] : everything(fetched.offsets)) {
            if (!access.topic(Operation::Describe, topic))
                continue;
            auto& each = response.topics.emplace_back();
            each.name = topic;
            for (const auto index : indexes)
                fill(each.partitions.emplace_back(), index, fetched, topic);
        }
        injectPartitionErrors(request, request->groupId, response.topics);
        return request.reply(response);
    }
    OffsetRepeats repeats;
    for (const auto& topic : *request->topics) {
        auto& each = response.topics.emplace_back();
        each.name = topic.name;
        const bool mine = access.topic(Operation::Describe, topic.name);
        for (const auto index : topic.partitionIndexes)
            fillOrRefuse(each.partitions.emplace_back(), index, fetched, topic.name, mine, repeats);
    }
    injectPartitionErrors(request, request->groupId, response.topics);
    request.reply(response);
}

void answer(BrokerContext& broker, const Request<protocol::OffsetFetchRequest>& request) {
    if (request.version() < 8)
        return handleOne(broker, request);
    Response response;
    const bool byId = request.version() >= 10;
    const Access access(broker, request.origin());
    RepeatLimit<std::string_view> groupRepeats;
    for (const auto& asked : request->groups) {
        auto& group = response.groups.emplace_back();
        group.groupId = asked.groupId;
        if (!access.group(Operation::Describe, asked.groupId)) {
            group.errorCode = protocol::code(protocol::KafkaError::GroupAuthorizationFailed);
            continue;
        }
        if (groupRepeats.exceeded(asked.groupId)) {
            group.errorCode = protocol::code(protocol::KafkaError::InvalidRequest);
            continue;
        }
        const auto fetched = fetch(broker, request, asked.groupId, asked.memberId, asked.memberEpoch);
        group.errorCode = groupErrorCode(request, asked.groupId, fetched.error);
        if (group.errorCode != 0)
            continue;
        if (!asked.topics) {
            for (const auto& [topic, indexes] : everything(fetched.offsets)) {
                const metadata::TopicImage* image = broker.image->topic(std::string_view(topic));
                if (!access.topic(Operation::Describe, topic))
                    continue;
                if (byId && image == nullptr)
                    continue; // a deleted topic has no id to answer with
                auto& each = group.topics.emplace_back();
                each.name = topic;
                each.topicId = image != nullptr ? image->id : Uuid{};
                for (const auto index : indexes)
                    fill(each.partitions.emplace_back(), index, fetched, topic);
            }
            continue;
        }
        OffsetRepeats repeats;
        decltype(group.topics) refused; // As in Kafka, these come last.
        for (const auto& topic : *asked.topics) {
            const metadata::TopicImage* image = byId ? broker.image->topic(topic.topicId) : nullptr;
            const std::string& name = image != nullptr ? image->name : topic.name;
            const bool mine = (!byId || image != nullptr) && access.topic(Operation::Describe, name);
            auto& each = (mine ? group.topics : refused).emplace_back();
            each.name = name;
            each.topicId = topic.topicId;
            for (const auto index : topic.partitionIndexes) {
                auto& partition = each.partitions.emplace_back();
                fillOrRefuse(partition, index, fetched, each.name, mine, repeats);
                if (byId && image == nullptr)
                    partition.errorCode = errorCode(groups::GroupError::UnknownTopicId);
            }
        }
        std::ranges::move(refused, std::back_inserter(group.topics));
    }
    for (auto& group : response.groups)
        injectPartitionErrors(request, group.groupId, group.topics);
    request.reply(response);
}

/// Who commits and then asks, without waiting for the first answer, is told what it committed.
void handle(BrokerContext& broker, const Request<protocol::OffsetFetchRequest>& request) {
    if (broker.order.empty())
        return answer(broker, request);
    std::vector<RequestOrder::Place> places;
    if (request.version() < 8)
        places.push_back(offsetsPlace(request->groupId, request.origin()));
    for (const auto& group : request->groups)
        places.push_back(offsetsPlace(group.groupId, request.origin()));
    auto turn = std::make_shared<RequestOrder::Turn>(broker.order.enter(std::move(places)));
    turn->whenFirst([&broker, request, turn] {
        answer(broker, request);
        turn->leave();
    });
}

} // namespace

void addOffsetFetch(HandlerTable& table) { table.add<protocol::OffsetFetchRequest>(handle); }

} // namespace broker::handlers
