// DescribeLogDirs (35): what lies where on this broker's disks, and how much room there is.
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/replication_handlers.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_request.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_response.h"

#include <cmath>
#include <map>
#include <set>

namespace broker::handlers {
namespace {

/// Files are copied, not records, so the lag is an estimate from the share of bytes that is missing.
Offset futureLag(const storage::Log& log, std::uint64_t copiedBytes) {
    const std::uint64_t size = log.sizeBytes();
    if (copiedBytes >= size)
        return 0;
    const double missing = static_cast<double>(size - copiedBytes) / static_cast<double>(size);
    return static_cast<Offset>(std::ceil(missing * static_cast<double>(log.logEndOffset() - log.logStartOffset())));
}

void handle(BrokerContext& broker, Request<protocol::DescribeLogDirsRequest> request) {
    protocol::DescribeLogDirsResponse response;
    if (!Access(broker, request.origin()).cluster(Operation::Describe)) {
        response.errorCode = protocol::code(protocol::KafkaError::ClusterAuthorizationFailed);
        return request.reply(response);
    }
    std::set<TopicPartition> wanted;
    if (request->topics)
        for (const auto& topic : *request->topics)
            for (const std::int32_t partition : topic.partitions)
                wanted.insert({topic.topic, partition});

    using Replica =
        protocol::DescribeLogDirsResponse::DescribeLogDirsResult::DescribeLogDirsTopic::DescribeLogDirsPartition;
    std::map<std::string, std::map<std::string, std::vector<Replica>>> byDirectory;
    const auto add = [&](const std::string& logDir, const TopicPartition& tp, std::uint64_t bytes, Offset lag,
                         bool future) {
        if (request->topics && !wanted.contains(tp))
            return;
        Replica& replica = byDirectory[logDir][tp.topic].emplace_back();
        replica.partitionIndex = tp.partition;
        replica.partitionSize = static_cast<std::int64_t>(bytes);
        replica.offsetLag = std::max<Offset>(lag, 0);
        replica.isFutureKey = future;
    };
    for (const auto& partition : broker.replicas->partitions()) {
        const auto& log = partition->log();
        add(log.rootDirectory(), log.topicPartition(), log.sizeBytes(), partition->highWatermark() - log.logEndOffset(),
            false);
    }
    for (const auto& future : broker.replicas->logs().futureLogs())
        add(future.logDir, future.tp, future.bytes, futureLag(*broker.replicas->logs().log(future.tp), future.bytes),
            true);

    for (const auto& directory : broker.replicas->logs().directories()) {
        auto& result = response.results.emplace_back();
        result.logDir = directory.path;
        result.totalBytes = static_cast<std::int64_t>(directory.totalBytes);
        result.usableBytes = static_cast<std::int64_t>(directory.freeBytes);
        for (const auto& [name, partitions] : byDirectory[directory.path]) {
            auto& topic = result.topics.emplace_back();
            topic.name = name;
            topic.partitions = partitions;
        }
    }
    request.reply(response);
}

} // namespace

void addDescribeLogDirs(HandlerTable& table) { table.add<protocol::DescribeLogDirsRequest>(handle); }

} // namespace broker::handlers
