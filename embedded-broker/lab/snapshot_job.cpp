// Dispatches the snapshot jobs, and settles a snapshot.
#include "embedded-broker/lab/snapshot_job.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/lab/snapshot_logs.h"
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/replication/log_comparison.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::lab {

using control::Json;

namespace {

struct RecoveredReplica {
    NodeId node = kNoNode;
    std::string logDirectory;
    Uuid topicId;
    replication::LogPosition position;
};

struct RecoveredCluster {
    std::map<TopicPartition, std::vector<RecoveredReplica>> replicas;
    std::map<std::string, StoredOffsets> offsets; ///< By log directory.
    StoredMetadata metadata;                      ///< From the log that would win an election.
    std::string metadataDirectory;
    Json layout = Json::object();
};

Result<void> recoverNode(NodeId node, const std::vector<std::string>& directories, RecoveredCluster& cluster) {
    Json& layout = cluster.layout[std::to_string(node)];
    layout = {{"directoryIds", Json::array()}, {"partitions", Json::object()}};
    std::vector<std::string> formatted;
    for (const auto& directory : directories) {
        const auto properties = TRY(storage::readMetaProperties(unsyncedDisk(), directory));
        layout["directoryIds"].push_back(properties ? properties->directoryId.toString() : Uuid().toString());
        if (properties)
            formatted.push_back(directory);
    }
    if (formatted.empty())
        return {}; // Its disk is lost, or it has never started.
    {
        OfflineLogs open(formatted);
        TRY(open.logs.open());
        for (const auto& log : open.logs.logs()) {
            const auto& root = log->rootDirectory();
            cluster.replicas[log->topicPartition()].push_back(
                {node, root, log->topicId(), {log->latestEpoch(), log->logStartOffset(), log->logEndOffset()}});
            if (const auto index = std::ranges::find(directories, root) - directories.begin(); index > 0)
                layout["partitions"][storage::directoryName(log->topicPartition())] = index;
        }
        TRY(open.logs.shutdown(-1));
    }
    for (const auto& directory : formatted)
        cluster.offsets.emplace(directory, StoredOffsets::read(directory));
    if (!pathExists(directories.front() + kMetadataDirectory))
        return {};
    auto stored = TRY(readStoredMetadata(directories.front() + kMetadataDirectory, false));
    const auto reach = [](const metadata::ImagePtr& image) { return std::pair(image->epoch(), image->offset()); };
    if (!cluster.metadata.image || reach(stored.image) > reach(cluster.metadata.image)) {
        cluster.metadata = std::move(stored);
        cluster.metadataDirectory = directories.front();
    }
    return {};
}

/// Every in-sync or eligible replica had all committed records, so the one that is ahead of the others has them.
const RecoveredReplica* bestReplica(const std::vector<RecoveredReplica>& replicas, const Uuid& topicId,
                                    const metadata::PartitionState& state) {
    const auto isComplete = [&state](NodeId node) {
        return state.inIsr(node) || std::ranges::count(state.elr, node) > 0;
    };
    for (const bool onlyComplete : {true, false}) {
        const RecoveredReplica* best = nullptr;
        for (const auto& replica : replicas)
            if (replica.topicId == topicId && state.hasReplica(replica.node) &&
                (!onlyComplete || isComplete(replica.node)) &&
                (best == nullptr || replica.position.aheadOf(best->position)))
                best = &replica;
        if (best != nullptr)
            return best;
    }
    return nullptr;
}

Result<Json> dispatchSnapshotJob(std::string_view text) {
    try {
        const Json job = Json::parse(text);
        return job.at("job") == "settle" ? settleSnapshot(job) : restoreSnapshot(job);
    } catch (const Json::exception& error) {
        return fail(ErrorCode::Corrupt, fmt::format("the snapshot's description cannot be read: {}", error.what()));
    }
}

} // namespace

Result<Json> settleSnapshot(const Json& job) {
    RecoveredCluster cluster;
    for (const auto& node : job.at("nodes"))
        TRY(recoverNode(node.at("id").get<NodeId>(), node.at("directories").get<std::vector<std::string>>(), cluster));
    if (!cluster.metadata.image || cluster.metadata.image->features().empty())
        return fail(ErrorCode::InvalidArgument, "the cluster has no data yet; start it first");

    const auto into = job.at("into").get<std::string>();
    const std::string logs = into + "/logs";
    TRY(makeOneDirectory(logs));
    StoredOffsets offsets;
    for (const auto& [name, topic] : cluster.metadata.image->topics()) {
        for (std::size_t index = 0; index < topic->partitions.size(); ++index) {
            const TopicPartition partition{name, static_cast<PartitionIndex>(index)};
            const auto* best = bestReplica(cluster.replicas[partition], topic->id, *topic->partitions[index]);
            if (best == nullptr)
                continue; // It was just created. A restore makes it an empty log.
            const std::string directory = '/' + storage::directoryName(partition);
            TRY(movePath(best->logDirectory + directory, logs + directory));
            TRY(unsyncedDisk().removeTree(logs + directory + "/samsa.moved"));
            offsets.take(cluster.offsets.at(best->logDirectory), partition);
            offsets.ends[partition] = best->position.end;
        }
    }
    const std::string bootstrap = fmt::format("/{}", metadata::kBootstrapFile);
    for (const std::string& name : {std::string(kMetadataDirectory), std::string("/meta.properties"), bootstrap})
        if (pathExists(cluster.metadataDirectory + name))
            TRY(movePath(cluster.metadataDirectory + name, logs + name));
    TRY(offsets.write(logs, -1));
    TRY(writeFileAtomically(unsyncedDisk(), into + "/layout.json", control::toText(cluster.layout) + '\n'));
    return Json{{"dynamicQuorum", !cluster.metadata.voters.empty()}};
}

std::string runSnapshotJob(std::string_view job) {
    log::setLevel(log::Level::Off);
    const auto result = dispatchSnapshotJob(job);
    return control::toText(
        result ? *result : Json{{"error", result.error().message}, {"code", static_cast<int>(result.error().code)}});
}

} // namespace broker::lab
