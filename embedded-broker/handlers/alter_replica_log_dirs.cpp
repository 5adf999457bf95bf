// AlterReplicaLogDirs (34): starts moving replicas between this broker's log directories.
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/replication_handlers.h"
#include "embedded-broker/protocol/messages/alter_replica_log_dirs_request.h"
#include "embedded-broker/protocol/messages/alter_replica_log_dirs_response.h"
#include "embedded-broker/storage/checkpoint_files.h"

namespace broker::handlers {
namespace {

using protocol::KafkaError;

KafkaError moveReplica(const BrokerContext& broker, const TopicPartition& tp, const std::string& logDir) {
    constexpr std::size_t kFutureSuffixBytes = 40; // a dot, 32 digits and "-future"
    if (storage::directoryName(tp).size() + kFutureSuffixBytes > storage::kDirectoryNameMax)
        return KafkaError::InvalidTopicException;
    const bool exists = broker.image->partition(tp.topic, tp.partition) != nullptr;
    const auto moved = broker.replicas->logs().moveLog(tp, logDir, exists);
    if (moved)
        return KafkaError::None;
    if (moved.error().code != ErrorCode::NotFound)
        return KafkaError::LogDirNotFound;
    return exists ? KafkaError::ReplicaNotAvailable : KafkaError::UnknownTopicOrPartition;
}

void handle(BrokerContext& broker, const Request<protocol::AlterReplicaLogDirsRequest>& request) {
    const bool allowed = Access(broker, request.origin()).cluster(Operation::Alter);
    std::map<TopicPartition, std::string> targets; // the last one named counts
    for (const auto& directory : request->dirs)
        for (const auto& topic : directory.topics)
            for (const PartitionIndex index : topic.partitions)
                targets[{topic.name, index}] = directory.path;

    protocol::AlterReplicaLogDirsResponse response;
    for (const auto& [tp, logDir] : targets) {
        if (response.results.empty() || response.results.back().topicName != tp.topic)
            response.results.emplace_back().topicName = tp.topic;
        auto& result = response.results.back().partitions.emplace_back();
        result.partitionIndex = tp.partition;
        result.errorCode =
            protocol::code(allowed ? moveReplica(broker, tp, logDir) : KafkaError::ClusterAuthorizationFailed);
    }
    request.reply(response);
}

} // namespace

void addAlterReplicaLogDirs(HandlerTable& table) {
    table.add<protocol::AlterReplicaLogDirsRequest>(handle);
}

} // namespace broker::handlers
