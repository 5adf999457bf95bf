// Dispatches the snapshot jobs, and settles a snapshot.
#include "embedded-broker/lab/snapshot_job.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/control/json_input.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/lab/snapshot_logs.h"
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/replication/log_comparison.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <functional>
#include <set>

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
    std::set<std::pair<NodeId, TopicPartition>> shortLogs; ///< Recovery found that these lack committed records.
    std::map<NodeId, std::set<Uuid>> directoryIds;         ///< Of the nodes that have all their log directories.
    std::set<NodeId> withMetadata; ///< The nodes that still have the metadata records that they acknowledged.
    std::set<NodeId> rejoining;    ///< The nodes that are replacing their lost directory among the voters.
    Json layout = Json::object();
};

Result<void> recoverNode(const SnapshotSeams& seams, NodeId node, const std::vector<std::string>& directories,
                         RecoveredCluster& cluster) {
    Disk& disk = seams.disk;
    Json& layout = cluster.layout[std::to_string(node)];
    layout = {{"directoryIds", Json::array()}, {"partitions", Json::object()}};
    std::vector<std::string> formatted;
    std::set<Uuid> directoryIds;
    for (const auto& directory : directories) {
        const auto properties = TRY(storage::readMetaProperties(disk, directory));
        layout["directoryIds"].push_back(properties ? properties->directoryId.toString() : Uuid().toString());
        if (!properties)
            continue;
        formatted.push_back(directory);
        // A broker registers a replaced directory before it learns, and reports, what the old one held.
        if (!disk.exists(directory + "/samsa.replaced"))
            directoryIds.insert(properties->directoryId);
    }
    if (formatted.empty())
        return {}; // Its disk is lost, or it has never started.
    const auto emptied = readWholeFile(disk, directories.front() + "/samsa.emptied");
    bool metadataLost = emptied.has_value();
    if (emptied && !emptied->empty())
        cluster.rejoining.insert(node);
    {
        OfflineLogs open(seams, formatted);
        TRY(open.logs.open());
        metadataLost = metadataLost || open.logs.metadataDamaged();
        for (const auto& partition : open.logs.shortLogs())
            cluster.shortLogs.emplace(node, partition);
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
        cluster.offsets.emplace(directory, StoredOffsets::read(disk, directory));
    if (formatted.size() == directories.size())
        cluster.directoryIds.emplace(node, std::move(directoryIds));
    if (!disk.exists(directories.front() + kMetadataDirectory))
        return {};
    auto stored = TRY(readStoredMetadata(disk, directories.front() + kMetadataDirectory, false));
    if (!metadataLost)
        cluster.withMetadata.insert(node);
    const auto reach = [](const metadata::ImagePtr& image) { return std::pair(image->epoch(), image->offset()); };
    if (!cluster.metadata.image || reach(stored.image) > reach(cluster.metadata.image)) {
        cluster.metadata = std::move(stored);
        cluster.metadataDirectory = directories.front();
    }
    return {};
}

bool hadAllCommittedRecords(const metadata::PartitionState& state, NodeId node) {
    return state.inIsr(node) || std::ranges::count(state.elr, node) > 0;
}

ReplicaHealth checkReplica(Disk& disk, const RecoveredCluster& cluster, const TopicPartition& partition,
                           const RecoveredReplica& replica) {
    if (cluster.shortLogs.contains({replica.node, partition}))
        return ReplicaHealth::Damaged;
    const auto& cleaned = cluster.offsets.at(replica.logDirectory).cleaned;
    const auto compacted = cleaned.find(partition);
    Offset next = std::max(replica.position.start, compacted == cleaned.end() ? Offset{0} : compacted->second);
    return checkStoredLog(disk, replica.logDirectory + '/' + storage::directoryName(partition), next);
}

/// Of logs that end alike, the leader's is taken: a replica that is down may have missed a deletion of records.
const RecoveredReplica* takeFurthestReplica(std::vector<const RecoveredReplica*>& candidates, NodeId leader) {
    const auto rank = [leader](const RecoveredReplica* one) {
        return std::pair(one->node == leader, one->position.start);
    };
    const RecoveredReplica* best = nullptr;
    for (const auto* each : candidates)
        if (best == nullptr || each->position.aheadOf(best->position) ||
            (!best->position.aheadOf(each->position) && rank(each) > rank(best)))
            best = each;
    std::erase(candidates, best);
    return best;
}

/// A replica that was not in sync can have a later epoch than the last one that was, and still lack committed records.
/// Only the running brokers can compare their logs.
bool mayHaveForked(const std::vector<const RecoveredReplica*>& replicas, const metadata::PartitionState& state) {
    return std::ranges::any_of(replicas, [&](const RecoveredReplica* last) {
        return std::ranges::count(state.lastKnownElr, last->node) > 0 && last->position.end > last->position.start &&
               std::ranges::any_of(replicas, [last](const RecoveredReplica* other) {
                   return other->position.epoch > last->position.epoch;
               });
    });
}

std::unexpected<Error> replicasDiffer(const TopicPartition& partition) {
    return fail(ErrorCode::Unavailable,
                fmt::format("the replicas of {} differ, and none is in sync; start all brokers, wait until it has "
                            "a leader, and try again",
                            storage::directoryName(partition)));
}

/// Every in-sync or eligible replica had all committed records, so the one that is ahead of the others has them,
/// unless its files are damaged. A restore would copy that damage to all replicas.
Result<const RecoveredReplica*> bestReplica(Disk& disk, RecoveredCluster& cluster, const TopicPartition& partition,
                                            const Uuid& topicId, const metadata::PartitionState& state) {
    std::vector<const RecoveredReplica*> candidates;
    for (const auto& replica : cluster.replicas[partition])
        if (replica.topicId == topicId && state.hasReplica(replica.node))
            candidates.push_back(&replica);
    const auto isComplete = [&state](const RecoveredReplica* one) { return hadAllCommittedRecords(state, one->node); };
    const auto isShort = [&](NodeId node) { return cluster.shortLogs.contains({node, partition}); };
    if (std::ranges::any_of(candidates, isComplete))
        std::erase_if(candidates, std::not_fn(isComplete));
    else if (mayHaveForked(candidates, state) ||
             (candidates.size() > 1 && std::ranges::any_of(state.lastKnownElr, isShort)))
        return replicasDiffer(partition);
    const auto* best = takeFurthestReplica(candidates, state.leader);
    auto health = best == nullptr ? ReplicaHealth::Whole : checkReplica(disk, cluster, partition, *best);
    while (health != ReplicaHealth::Whole && !candidates.empty()) {
        const auto* other = takeFurthestReplica(candidates, state.leader);
        const bool isBehind = best->position.aheadOf(other->position);
        if (isBehind && health == ReplicaHealth::Gap)
            break;
        if (isBehind && !isComplete(other))
            return replicasDiffer(partition); // It may lack records that only the damaged replica has.
        if (const auto found = checkReplica(disk, cluster, partition, *other); found < health) {
            best = other;
            health = found;
        }
    }
    // A lone replica can live with a wrong epoch. Several would each wait for another to repair it.
    if (health == ReplicaHealth::Damaged || (health == ReplicaHealth::OtherEpoch && state.replicas.size() > 1))
        return fail(
            ErrorCode::Corrupt,
            fmt::format("every in-sync replica of {} is damaged; delete the topic, or rewind to an earlier snapshot",
                        storage::directoryName(partition)));
    return best;
}

/// Whether the node has the log directories with which it registered, and not new ones in their place.
bool hasRegisteredDisks(const RecoveredCluster& cluster, NodeId node) {
    const auto found = cluster.directoryIds.find(node);
    const auto* broker = cluster.metadata.image->broker(node);
    return found != cluster.directoryIds.end() && broker != nullptr &&
           std::ranges::all_of(broker->directories, [&found](const Uuid& id) { return found->second.contains(id); });
}

/// Fails unless a replica that had all committed records is present, or the partition is too new to have any. It counts
/// as new if such a broker has its disks but has not created the log, and no checkpoint shows that there was one.
Result<void> checkPartitionIsPresent(RecoveredCluster& cluster, const TopicPartition& partition, const Uuid& topicId,
                                     const metadata::PartitionState& state) {
    std::vector<NodeId> holders = state.isr;
    holders.insert(holders.end(), state.elr.begin(), state.elr.end());
    if (holders.empty())
        holders = state.lastKnownElr.empty() ? state.replicas : state.lastKnownElr;
    const auto isHeld = [&holders, &topicId](const RecoveredReplica& replica) {
        return replica.topicId == topicId && std::ranges::count(holders, replica.node) > 0;
    };
    const auto lostIt = [&cluster, &partition](NodeId node) { return cluster.shortLogs.contains({node, partition}); };
    const auto hasDisks = [&cluster](NodeId node) { return hasRegisteredDisks(cluster, node); };
    if (std::ranges::any_of(cluster.replicas[partition], isHeld) ||
        (std::ranges::any_of(holders, hasDisks) && std::ranges::none_of(holders, lostIt)))
        return {};
    std::ranges::sort(holders);
    return fail(ErrorCode::Unavailable,
                fmt::format("the files of {} are missing from {}, and no other replica is in sync; restore them, or "
                            "delete the topic",
                            storage::directoryName(partition), faults::brokersText(holders)));
}

/// A committed record is on a majority of the voters, so the logs of a minority may all lack it.
Result<void> checkMetadataIsPresent(const RecoveredCluster& cluster, const Json& nodes) {
    auto voters = raft::voterIds(cluster.metadata.voters);
    for (const auto& node : nodes)
        if (cluster.metadata.voters.empty() && node.at("controller").get<bool>())
            voters.push_back(node.at("id").get<NodeId>());
    for (const NodeId node : cluster.rejoining)
        if (std::ranges::count(voters, node) == 0)
            return fail(
                ErrorCode::Unavailable,
                fmt::format("broker {} has yet to rejoin the quorum with its new disk; let it run for a moment, "
                            "and try again",
                            node));
    auto missing = voters;
    std::erase_if(missing, [&cluster](NodeId node) { return cluster.withMetadata.contains(node); });
    if (missing.size() <= voters.size() / 2)
        return {};
    return fail(ErrorCode::Unavailable,
                fmt::format("the metadata log is missing or incomplete on {}, so the latest changes may be lost; "
                            "restore a disk first",
                            faults::brokersText(missing)));
}

struct UnreadableNode {
    NodeId id = kNoNode;
    Error why;
};

/// Leaves out one node whose files cannot be opened, if the others have the metadata.
Result<std::optional<UnreadableNode>> recoverNodes(const SnapshotSeams& seams, const Json& nodes,
                                                   RecoveredCluster& cluster) {
    const auto votes = [](const Json& node) { return node.at("controller").get<bool>(); };
    const auto voters = std::count_if(nodes.begin(), nodes.end(), votes);
    std::optional<UnreadableNode> unreadable;
    for (const auto& node : nodes) {
        const auto id = node.at("id").get<NodeId>();
        const auto recovered = recoverNode(seams, id, node.at("directories").get<std::vector<std::string>>(), cluster);
        if (recovered)
            continue;
        if (unreadable || recovered.error().code == ErrorCode::NoSpace || (votes(node) && voters < 3))
            return std::unexpected(recovered.error());
        unreadable = UnreadableNode{id, recovered.error()};
        for (auto& [partition, replicas] : cluster.replicas)
            std::erase_if(replicas, [id](const RecoveredReplica& replica) { return replica.node == id; });
    }
    return unreadable;
}

Result<Json> dispatchSnapshotJob(std::string_view text, const SnapshotSeams& seams) {
    try {
        const Json job = control::parseInput<Json>(text, true);
        if (job.at("job") == "check")
            return checkSnapshot(job, seams);
        return job.at("job") == "settle" ? settleSnapshot(job, seams) : restoreSnapshot(job, seams);
    } catch (const Json::exception& error) {
        return fail(ErrorCode::Corrupt, fmt::format("the snapshot's description cannot be read: {}", error.what()));
    }
}

} // namespace

Result<Json> settleSnapshot(const Json& job, const SnapshotSeams& seams) {
    Disk& disk = seams.disk;
    RecoveredCluster cluster;
    const auto unreadable = TRY(recoverNodes(seams, job.at("nodes"), cluster));
    if (!cluster.metadata.image || cluster.metadata.image->features().empty())
        return fail(ErrorCode::InvalidArgument, "the cluster has no data yet; start it first");
    TRY(checkMetadataIsPresent(cluster, job.at("nodes")));

    const auto into = job.at("into").get<std::string>();
    const std::string logs = into + "/logs";
    TRY(disk.createDirectories(logs));
    StoredOffsets offsets;
    Json emptied = Json::array();
    for (const auto& [name, topic] : cluster.metadata.image->topics()) {
        for (std::size_t index = 0; index < topic->partitions.size(); ++index) {
            const TopicPartition partition{name, static_cast<PartitionIndex>(index)};
            const auto& state = *topic->partitions[index];
            const auto* best = TRY(bestReplica(disk, cluster, partition, topic->id, state));
            if (unreadable && state.hasReplica(unreadable->id) &&
                (best == nullptr || !hadAllCommittedRecords(state, best->node)))
                return std::unexpected(unreadable->why);
            const auto present = checkPartitionIsPresent(cluster, partition, topic->id, state);
            if (!present && (best != nullptr || !job.value("mayEmpty", false)))
                return std::unexpected(present.error());
            if (!present)
                emptied.push_back(storage::directoryName(partition));
            if (best == nullptr)
                continue; // A restore makes it an empty log.
            const std::string directory = '/' + storage::directoryName(partition);
            TRY(disk.rename(best->logDirectory + directory, logs + directory));
            TRY(disk.removeTree(logs + directory + "/samsa.moved"));
            offsets.take(cluster.offsets.at(best->logDirectory), partition);
            offsets.ends[partition] = best->position.end;
        }
    }
    const std::string bootstrap = fmt::format("/{}", metadata::kBootstrapFile);
    for (const std::string& name : {std::string(kMetadataDirectory), std::string("/meta.properties"), bootstrap})
        if (disk.exists(cluster.metadataDirectory + name))
            TRY(disk.rename(cluster.metadataDirectory + name, logs + name));
    TRY(offsets.write(disk, logs, -1));
    TRY(writeFileAtomically(disk, into + "/layout.json", control::toText(cluster.layout) + '\n'));
    TRY(writeSnapshotChecksums(disk, into));
    return Json{{"dynamicQuorum", !cluster.metadata.voters.empty()}, {"emptied", emptied}};
}

std::string runSnapshotJob(std::string_view job, const SnapshotSeams& seams) {
    const auto result = dispatchSnapshotJob(job, seams);
    return control::toText(
        result ? *result : Json{{"error", result.error().message}, {"code", static_cast<int>(result.error().code)}});
}

std::string runSnapshotJob(std::string_view job) {
    log::setLevel(log::Level::Off);
    const auto random = makeSystemRandom();
    const WallMs now = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
    return runSnapshotJob(
        job, {.disk = unsyncedDisk(), .random = *random, .now = now, .copyFile = copyFile, .threads = true});
}

} // namespace broker::lab
