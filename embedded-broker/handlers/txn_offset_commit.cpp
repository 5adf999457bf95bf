// TxnOffsetCommit (28): offsets that become visible when the transaction commits.
#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/offsets_place.h"
#include "embedded-broker/handlers/transaction_check.h"
#include "embedded-broker/handlers/transaction_handlers.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_request.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_response.h"

#include <algorithm>

namespace broker::handlers {
namespace {

using protocol::KafkaError;
using protocol::TxnOffsetCommitRequest;

constexpr std::int16_t kAbortableFrom = 4;
constexpr std::int16_t kAddingFrom = 5;
constexpr std::int16_t kTopicIdsFrom = 6;

TransactionDialect dialectOf(std::int16_t version) {
    return version >= kAddingFrom ? TransactionDialect::Adding : version >= kAbortableFrom ? TransactionDialect::Abortable : TransactionDialect::Oldest;
}

/// `errors`: one a partition, in their order.
void answer(const Request<TxnOffsetCommitRequest>& request, const std::vector<KafkaError>& errors) {
    protocol::TxnOffsetCommitResponse response;
    std::size_t next = 0;
    for (const auto& topic : request->topics) {
        auto& eachTopic = response.topics.emplace_back();
        eachTopic.name = topic.name;
        eachTopic.topicId = topic.topicId;
        for (const auto& partition : topic.partitions) {
            auto& each = eachTopic.partitions.emplace_back();
            each.partitionIndex = partition.partitionIndex;
            each.errorCode = protocol::code(
                reportedError(request, errors.at(next++), {topic.name, topic.topicId, partition.partitionIndex}));
        }
    }
    request.reply(response);
}

std::size_t countOf(const TxnOffsetCommitRequest& request) {
    std::size_t count = 0;
    for (const auto& topic : request.topics)
        count += topic.partitions.size();
    return count;
}

groups::TransactionalCommitRequest commitOf(const BrokerContext& broker, const Request<TxnOffsetCommitRequest>& request) {
    groups::TransactionalCommitRequest all;
    all.producer = {request->producerId, request->producerEpoch, static_cast<std::int16_t>(request.version() >= kAddingFrom ? 2 : 0)};
    all.commit.groupId = request->groupId;
    all.commit.generationId = request->generationIdOrMemberEpoch;
    all.commit.clientId = request.clientId();
    all.commit.memberId = request->memberId;
    all.commit.groupInstanceId = request->groupInstanceId;
    const Access access(broker, request.origin());
    const WallMs now = broker.scheduler.wallNow();
    const bool byId = request.version() >= kTopicIdsFrom;
    all.commit.knowsMemberEpochs = byId;
    if (byId)
        all.commit.unknownGroup = groups::GroupError::GroupIdNotFound;
    for (const auto& topic : request->topics) {
        const metadata::TopicImage* image =
            byId ? broker.image->topic(topic.topicId) : broker.image->topic(std::string_view(topic.name));
        for (const auto& partition : topic.partitions) {
            auto& item = all.commit.items.emplace_back();
            item.tp = {image != nullptr ? image->name : topic.name, partition.partitionIndex};
            item.committed.offset = partition.committedOffset;
            item.committed.leaderEpoch = partition.committedLeaderEpoch;
            item.committed.metadata = partition.committedMetadata.value_or("");
            item.committed.commitTimestamp = now;
            item.committed.topicId = image != nullptr ? image->id : Uuid{};
            if ((image != nullptr || !byId) && !access.topic(Operation::Read, item.tp.topic))
                item.error = groups::GroupError::TopicAuthorizationFailed;
            else if (image == nullptr)
                item.error = byId ? groups::GroupError::UnknownTopicId : groups::GroupError::UnknownTopicOrPartition;
            else if (partition.partitionIndex < 0 ||
                     static_cast<std::size_t>(partition.partitionIndex) >= image->partitions.size())
                item.error = groups::GroupError::UnknownTopicOrPartition;
            if (errorInstead(request, {topic.name, topic.topicId, partition.partitionIndex}) != KafkaError::None)
                item.error =
                    groups::GroupError::NotCoordinator; // Any error skips the item; the injected one is reported.
        }
    }
    return all;
}

/// What a producer commits first is written first: until then `turn` keeps the next one waiting.
void commitVerified(BrokerContext& broker, const Request<TxnOffsetCommitRequest>& request,
                    groups::TransactionalCommitRequest commit, const TopicPartition& tp,
                    const std::shared_ptr<RequestOrder::Turn>& turn) {
    checkTransaction(
        broker, request->transactionalId, request->producerId, request->producerEpoch, {{tp}},
        dialectOf(request.version()),
        [&broker, request, commit = std::move(commit), turn](const std::vector<TransactionVerdict>& verdicts) mutable {
            const auto refused = verdicts.front().error;
            if (refused != KafkaError::None) {
                std::vector<KafkaError> errors;
                errors.reserve(commit.commit.items.size());
                for (const auto& item : commit.commit.items)
                    errors.push_back(item.error != groups::GroupError::None ? kafkaError(item.error)
                                     : refused == KafkaError::NotEnoughReplicas
                                         ? KafkaError::CoordinatorLoadInProgress // come again, here
                                         : refused);
                answer(request, errors);
                return turn->leave();
            }
            broker.groups->commitInTransaction(std::move(commit),
                                               [request](const std::vector<groups::GroupError>& errors) {
                                                   std::vector<KafkaError> codes;
                                                   codes.reserve(errors.size());
                                                   for (const auto error : errors)
                                                       codes.push_back(kafkaError(error));
                                                   answer(request, codes);
                                               });
            turn->leave();
        });
}

void handle(BrokerContext& broker, Request<TxnOffsetCommitRequest> request) {
    const Access access(broker, request.origin());
    const std::size_t count = countOf(*request);
    if (!access.may(Operation::Write, security::ResourceType::TransactionalId, request->transactionalId))
        return answer(request, std::vector(count, KafkaError::TransactionalIdAuthorizationFailed));
    if (!access.group(Operation::Read, request->groupId))
        return answer(request, std::vector(count, KafkaError::GroupAuthorizationFailed));
    auto commit = commitOf(broker, request);
    const std::int32_t partitions = broker.groups->partitionCount();
    // Nothing may be added to the transaction where nothing will be written.
    if (partitions <= 0 || std::ranges::none_of(commit.commit.items, [](const auto& item) { return item.error == groups::GroupError::None; })) {
        std::vector<KafkaError> errors;
        for (const auto& item : commit.commit.items)
            errors.push_back(item.error == groups::GroupError::None ? KafkaError::NotCoordinator : kafkaError(item.error));
        return answer(request, errors);
    }
    const TopicPartition tp{std::string(kOffsetsTopic), partitionOfId(request->groupId, partitions)};
    auto turn = std::make_shared<RequestOrder::Turn>(broker.order.enter({{tp, request->producerId}}));
    turn->whenFirst([&broker, request, commit = std::move(commit), tp, turn]() mutable {
        commitVerified(broker, request, std::move(commit), tp, turn);
    });
}

} // namespace

void addTxnOffsetCommit(HandlerTable& table) { table.add<TxnOffsetCommitRequest>(handle); }

} // namespace broker::handlers
