// Starts, cancels and lists partition reassignments. They complete in changePartition().

#include "embedded-broker/metadata/controller_impl.h"
#include "embedded-broker/metadata/replica_room.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"

#include <fmt/format.h>

namespace broker::metadata {

namespace {

/// Sends `response` once it is committed, else NOT_CONTROLLER.
template <class Response>
auto replyWhenCommitted(Response response, Reply<Response> reply) {
    return [response = std::move(response), reply = std::move(reply)](bool committed) mutable {
        if (!committed) {
            response = {};
            response.errorCode = code(KafkaError::NotController);
        }
        response.errorMessage.reset();
        reply(std::move(response));
    };
}

ApiError prepareCancellation(const PartitionState& partition, PartitionChangeOptions& options) {
    if (!partition.reassigning())
        return apiError(KafkaError::NoReassignmentInProgress, "The partition is not being reassigned.");
    const Assignment& original = options.assignment.emplace(cancelReassignment(Assignment::of(partition)));
    if (!original.retain(partition.isr).empty()) {
        // New replicas that have caught up stay until the log of the only original one is confirmed.
        if (original.replicas.size() == 1)
            options.assignment = startReassignment(partition, original.replicas);
        return {};
    }
    if (options.election != Election::Unclean || original.replicas.empty())
        return apiError(KafkaError::InvalidReplicaAssignment,
                        "None of the original replicas is in sync, so cancelling needs an unclean leader election.");
    const auto eligible = original.retain(partition.elr);
    options.targetIsr = {eligible.empty() ? original.replicas.front() : eligible.front()};
    if (eligible.empty()) {
        options.acceptsLoss = true;
        options.recoveryState = kRecovering; // also if no replica can lead yet
    }
    return {};
}

} // namespace

ApiError QuorumController::Impl::reassign(const std::string& topicName, PartitionIndex index,
                                          const std::optional<std::vector<NodeId>>& target, bool mayChangeFactor,
                                          Records& out) const {
    const PartitionState* partition = state().partition(topicName, index);
    if (partition == nullptr)
        return apiError(KafkaError::UnknownTopicOrPartition,
                        fmt::format("Partition {}-{} does not exist.", topicName, index));
    const TopicImage& topic = *state().topic(topicName);
    PartitionChangeOptions options = changeOptions(topic, *partition);
    options.defaultDirectory = [this](NodeId node) { return defaultDirectory(node); };
    if (ApiError error = target ? checkAssignment(*target, std::nullopt) : prepareCancellation(*partition, options))
        return error;
    if (target) {
        if (const auto factor = Assignment::of(*partition).targetSize(); !mayChangeFactor && factor != target->size())
            return apiError(
                KafkaError::InvalidReplicationFactor,
                fmt::format("This would change the replication factor from {} to {}.", factor, target->size()));
        options.assignment = startReassignment(*partition, *target);
    }
    if (auto change = changePartition(topic.id, index, *partition, options))
        out.emplace_back(std::move(*change));
    return {};
}

void QuorumController::Impl::alterPartitionReassignments(const protocol::AlterPartitionReassignmentsRequest& request,
                                                         Reply<protocol::AlterPartitionReassignmentsResponse> reply) {
    protocol::AlterPartitionReassignmentsResponse response;
    response.allowReplicationFactorChange = request.allowReplicationFactorChange;
    Records records;
    std::set<TopicPartition> seen; // two changes computed from the same state would not fit together
    ReplicaRoom room(state());
    const auto reassignIfItFits = [&](const std::string& topic, const auto& asked) {
        ReplicaRoom::Placement added(1);
        if (const PartitionState* partition = state().partition(topic, asked.partitionIndex);
            partition != nullptr && asked.replicas)
            for (const NodeId node : *asked.replicas)
                if (!partition->hasReplica(node) && state().broker(node) != nullptr)
                    added.front().push_back(node);
        if (auto problem = room.problem(topic, added))
            return apiError(KafkaError::PolicyViolation, std::move(*problem));
        ApiError error =
            reassign(topic, asked.partitionIndex, asked.replicas, request.allowReplicationFactorChange, records);
        if (!error)
            room.take(added);
        return error;
    };
    for (const auto& topic : request.topics) {
        auto& topicResult = response.responses.emplace_back();
        topicResult.name = topic.name;
        for (const auto& asked : topic.partitions) {
            const ApiError error =
                seen.insert({topic.name, asked.partitionIndex}).second
                    ? reassignIfItFits(topic.name, asked)
                    : apiError(KafkaError::InvalidRequest, "The request names this partition twice.");
            auto& result = topicResult.partitions.emplace_back();
            result.partitionIndex = asked.partitionIndex;
            result.errorCode = code(error.error);
            result.errorMessage = error.message;
        }
    }
    write(std::move(records), replyWhenCommitted(std::move(response), std::move(reply)));
}

void QuorumController::Impl::listPartitionReassignments(const protocol::ListPartitionReassignmentsRequest& request,
                                                        Reply<protocol::ListPartitionReassignmentsResponse> reply) {
    protocol::ListPartitionReassignmentsResponse response;
    const auto add = [&](const std::string& topic, PartitionIndex index, const PartitionState* partition) {
        if (partition == nullptr || !partition->reassigning())
            return;
        if (response.topics.empty() || response.topics.back().name != topic)
            response.topics.emplace_back().name = topic;
        auto& ongoing = response.topics.back().partitions.emplace_back();
        ongoing.partitionIndex = index;
        ongoing.replicas = partition->replicas;
        ongoing.addingReplicas = partition->addingReplicas;
        ongoing.removingReplicas = partition->removingReplicas;
    };
    if (request.topics) {
        for (const auto& topic : *request.topics)
            for (const PartitionIndex index : topic.partitionIndexes)
                add(topic.name, index, state().partition(topic.name, index));
    } else {
        for (const auto& [name, topic] : state().topics())
            for (std::size_t i = 0; i < topic->partitions.size(); ++i)
                add(name, static_cast<PartitionIndex>(i), topic->partitions[i].get());
    }
    write({}, replyWhenCommitted(std::move(response), std::move(reply)));
}

} // namespace broker::metadata
