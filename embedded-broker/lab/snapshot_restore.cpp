// Makes the log directories of all nodes from a settled snapshot. Data goes back and counters go forward.
#include "embedded-broker/lab/snapshot_logs.h"

#include "embedded-broker/control/channel.h"
#include "embedded-broker/control/json_input.h"
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/metadata/image_records.h"
#include "embedded-broker/metadata/metadata_delta.h"
#include "embedded-broker/raft/election_store.h"
#include "embedded-broker/raft/storage_raft_log.h"
#include "embedded-broker/raft/wire.h"

#include <algorithm>
#include <fmt/format.h>
#include <thread>

namespace broker::lab {

using control::Json;

namespace {

constexpr std::size_t kRestoredRecordsPerBatch = 500;

struct RestoredNode {
    NodeId id = kNoNode;
    bool controller = false;
    std::vector<protocol::RegisterBrokerRecord::BrokerEndpoint> endpoints;
    std::vector<std::string> directories;
    std::vector<Uuid> directoryIds;
    std::map<std::string, std::size_t> placement; ///< Of the partitions that are not in the first directory.
    BrokerEpoch epoch = -1;                       ///< Of its registration, if it has one.

    [[nodiscard]] std::size_t indexOf(const TopicPartition& partition) const {
        const auto found = placement.find(storage::directoryName(partition));
        return found == placement.end() || found->second >= directories.size() ? 0 : found->second;
    }
};

RestoredNode restoredNode(const Json& given, const Json& layouts, Random& random) {
    constexpr std::array<std::string_view, 4> kProtocols{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"};
    RestoredNode node;
    node.id = given.at("id").get<NodeId>();
    node.controller = given.at("controller").get<bool>();
    node.directories = given.at("directories").get<std::vector<std::string>>();
    for (const auto& listener : given.at("listeners")) {
        auto& endpoint = node.endpoints.emplace_back();
        endpoint.name = listener.at("name").get<std::string>();
        endpoint.host = listener.at("host").get<std::string>();
        endpoint.port = listener.at("port").get<std::uint16_t>();
        const auto* protocol = std::ranges::find(kProtocols, listener.at("protocol").get<std::string>());
        endpoint.securityProtocol = static_cast<std::int16_t>((protocol - kProtocols.begin()) % std::ssize(kProtocols));
    }
    // A node that was added after the snapshot has no layout, and starts without partitions.
    const Json layout = layouts.value(std::to_string(node.id), Json::object());
    node.placement = layout.value("partitions", node.placement);
    for (const auto& id : layout.value("directoryIds", std::vector<std::string>()))
        node.directoryIds.push_back(Uuid::parse(id).value_or(Uuid()));
    node.directoryIds.resize(node.directories.size());
    for (auto& id : node.directoryIds)
        if (id.isZero())
            id = storage::newDirectoryId(random);
    return node;
}

/// Recovers a copy of the logs that hold marks, because the abandoned files themselves must not change.
Result<std::vector<std::string>>
recoverMarkedLogs(const SnapshotSeams& seams, const std::vector<std::string>& directories, const std::string& scratch) {
    std::vector<std::string> copies;
    for (const auto& directory : directories) {
        copies.push_back(fmt::format("{}-{}", scratch, copies.size()));
        TRY(copyDirectory(seams, directory, copies.back(), [](std::string_view name) {
            const auto partition = storage::parseDirectoryName(name);
            return name.starts_with(".samsa-journal") ||
                   (partition ? partition->topic == kStoredOffsetsTopic || partition->topic == raft::kMetadataTopic
                              : !name.ends_with("-delete") && !name.ends_with("-future") && !name.ends_with("-stray"));
        }));
    }
    OfflineLogs open(seams, copies);
    TRY(open.logs.open());
    TRY(open.logs.shutdown(-1));
    return copies;
}

Result<void> raiseMarksToNode(const SnapshotSeams& seams, std::vector<std::string> directories,
                              const std::string& scratch, RewindMarks& marks) {
    Disk& disk = seams.disk;
    std::erase_if(directories, [&disk](const std::string& each) { return !disk.exists(each + "/meta.properties"); });
    const auto crashed = [&disk](const std::string& each) { return !disk.exists(each + "/.kafka_cleanshutdown"); };
    if (std::ranges::any_of(directories, crashed))
        directories = TRY(recoverMarkedLogs(seams, directories, scratch));
    for (const auto& directory : directories) {
        if (disk.exists(directory + kMetadataDirectory))
            marks.raiseTo(TRY(readStoredMetadata(disk, directory + kMetadataDirectory, true)).marks);
        const auto entries = TRY(disk.list(directory));
        for (const auto& entry : entries)
            if (const auto partition = storage::parseDirectoryName(entry.name);
                partition && partition->topic == kStoredOffsetsTopic)
                marks.raiseTo(
                    {.generation = TRY(readStoredGroups(disk, directory + '/' + entry.name)).highestGeneration});
    }
    return {};
}

Result<RewindMarks> abandonedMarks(const Json& job, const SnapshotSeams& seams) {
    auto marks = RewindMarks::fromJson(job.at("marks"));
    bool damaged = false;
    for (const auto& node : job.at("abandoned")) {
        const auto scratch = fmt::format("{}/marks-{}", job.at("work").get<std::string>(), node.at("id").get<NodeId>());
        const auto raised =
            raiseMarksToNode(seams, node.at("directories").get<std::vector<std::string>>(), scratch, marks);
        if (!raised && raised.error().code == ErrorCode::NoSpace)
            return std::unexpected(raised.error());
        damaged = damaged || !raised;
    }
    if (damaged) // That must not prevent a rewind.
        marks.skipUnreadHistory();
    return marks;
}

/// Whether a reassignment may be waiting for this replica to join the in-sync set.
bool isAwaited(const protocol::PartitionRecord& record, NodeId replica) {
    return std::ranges::count(record.addingReplicas, replica) > 0 ||
           (!record.removingReplicas.empty() && std::ranges::count(record.removingReplicas, replica) == 0);
}

/// All replicas get the same log, so all are in sync. Those that a reassignment waits for still have to join, because
/// that completes it.
void resetPartition(protocol::PartitionRecord& record, const TopicPartition& partition, LeaderEpoch epoch,
                    const std::map<NodeId, RestoredNode>& nodes) {
    const auto before = std::exchange(record.isr, {});
    record.directories.resize(record.replicas.size());
    for (std::size_t i = 0; i < record.replicas.size(); ++i) {
        const NodeId replica = record.replicas[i];
        const auto node = nodes.find(replica);
        if (node == nodes.end() || node->second.epoch < 0)
            continue;
        if (!isAwaited(record, replica) || std::ranges::count(before, replica) > 0)
            record.isr.push_back(replica);
        if (!record.directories[i].isZero())
            record.directories[i] = node->second.directoryIds[node->second.indexOf(partition)];
    }
    if (std::ranges::count(record.isr, record.leader) == 0)
        record.leader = record.isr.empty() ? metadata::kNoLeader : record.isr.front();
    record.eligibleLeaderReplicas.reset();
    record.lastKnownElr.reset();
    record.leaderRecoveryState = metadata::kRecovered;
    record.leaderEpoch = epoch;
    ++record.partitionEpoch;
}

/// Registers the brokers at the addresses that they will have, and gives every partition the new leader epoch.
std::vector<metadata::Record> forwardRecords(const metadata::MetadataImage& image, const RewindMarks& marks,
                                             std::map<NodeId, RestoredNode>& nodes, bool rewinds) {
    std::vector<metadata::Record> records;
    for (auto& record : metadata::imageRecords(image)) { // Brokers come before partitions.
        if (auto* broker = std::get_if<protocol::RegisterBrokerRecord>(&record.body)) {
            const auto node = nodes.find(broker->brokerId);
            if (node == nodes.end()) { // It joined from outside. A fork must not dial it.
                protocol::UnregisterBrokerRecord gone;
                gone.brokerId = broker->brokerId;
                gone.brokerEpoch = broker->brokerEpoch;
                records.emplace_back(std::move(gone));
                continue;
            }
            broker->brokerEpoch = node->second.epoch = image.offset() + 1 + std::ssize(records);
            broker->endPoints = node->second.endpoints;
            broker->logDirs = node->second.directoryIds;
            std::ranges::sort(broker->logDirs);
            broker->fenced = broker->inControlledShutdown = false;
            records.push_back(std::move(record));
        } else if (auto* partition = std::get_if<protocol::PartitionRecord>(&record.body)) {
            resetPartition(*partition, {image.topic(partition->topicId)->name, partition->partitionId},
                           marks.leaderEpoch, nodes);
            if (rewinds)
                metadata::setRewindEpochOf(*partition, marks.leaderEpoch);
            records.push_back(std::move(record));
        }
    }
    if (marks.nextProducerId > image.nextProducerId()) { // Apache Kafka refuses a record that does not raise it.
        protocol::ProducerIdsRecord ids;
        ids.brokerId = -1;
        ids.brokerEpoch = -1;
        ids.nextProducerId = marks.nextProducerId;
        records.emplace_back(std::move(ids));
    }
    return records;
}

/// Appends the records, and writes a snapshot after them, so that no start passes through the old addresses.
Result<void> appendMetadata(OfflineLogs& open, const StoredMetadata& stored,
                            const std::vector<metadata::Record>& records, const std::vector<NodeId>& staticVoters) {
    const auto log = open.logs.log({std::string(raft::kMetadataTopic), 0});
    if (!log)
        return fail(ErrorCode::Corrupt, "the snapshot has no metadata log");
    raft::StorageRaftLog raftLog(log, open.disk, open.loop, open.loop);
    TRY(raftLog.loadSnapshot());
    if (raftLog.endOffset() != stored.image->offset() + 1)
        return fail(ErrorCode::Corrupt, "the snapshot's metadata log is damaged");
    const WallMs now = open.loop.wallNow();
    const QuorumEpoch epoch = raftLog.lastEpoch();
    const auto values = metadata::encodeRecords(records);
    for (std::span rest(values); !rest.empty();) {
        const auto batch = rest.first(std::min(rest.size(), kRestoredRecordsPerBatch));
        TRY(raftLog.append(epoch, now, {batch.begin(), batch.end()}));
        rest = rest.subspan(batch.size());
    }
    metadata::MetadataDelta delta(stored.image);
    for (const auto& record : records)
        delta.apply(record);
    const raft::OffsetAndEpoch end{epoch, raftLog.endOffset()};
    const auto image = delta.finish(end.offset - 1, epoch);
    TRY(writeFileAtomically(
        open.disk, log->directory() + '/' + raft::snapshotName(end),
        raft::buildSnapshot(end, now, now, metadata::encodeRecords(metadata::imageRecords(*image)), stored.voters)));
    return writeFileAtomically(
        open.disk, log->directory() + "/quorum-state",
        raft::printElectionState({.epoch = epoch, .dynamic = !stored.voters.empty()}, staticVoters));
}

/// Changes the single copy of each log in `logs`.
Result<void> advanceLogs(const SnapshotSeams& seams, const std::string& logs, const StoredMetadata& stored,
                         std::map<NodeId, RestoredNode>& nodes, RewindMarks& marks, bool rewinds) {
    const auto expected = StoredOffsets::read(seams.disk, logs).ends;
    OfflineLogs open(seams, {logs});
    TRY(open.logs.open());
    for (const auto& [partition, end] : expected)
        if (const auto log = open.logs.log(partition); !log || log->logEndOffset() != end)
            return fail(ErrorCode::Corrupt, fmt::format("the snapshot is damaged: it lacks records of {}",
                                                        storage::directoryName(partition)));
    for (const auto& [name, topic] : stored.image->topics())
        for (PartitionIndex index = 0; index < std::ssize(topic->partitions); ++index)
            if (!open.logs.log({name, index}))
                TRY(open.logs.createLog({name, index}, topic->id, {}));
    TRY(endSessions(open, marks.leaderEpoch, rewinds ? &marks : nullptr));
    std::vector<NodeId> voters;
    for (const auto& [id, node] : nodes)
        if (node.controller)
            voters.push_back(id);
    TRY(appendMetadata(open, stored, forwardRecords(*stored.image, marks, nodes, rewinds), voters));
    return open.logs.shutdown(-1);
}

struct RestoredSource {
    std::string logs;
    std::string clusterId;
    metadata::ImagePtr image;
    StoredOffsets offsets;
};

/// With `move` it takes the source's directories instead of copying them.
Result<void> fillNode(const SnapshotSeams& seams, const RestoredNode& node, const RestoredSource& source, bool move) {
    Disk& disk = seams.disk;
    const auto place = [&](const std::string& name, const std::string& directory) {
        return move ? disk.rename(source.logs + name, directory + name)
                    : copyDirectory(seams, source.logs + name, directory + name);
    };
    for (std::size_t i = 0; i < node.directories.size(); ++i)
        TRY(storage::formatDirectory(disk, node.directories[i], {source.clusterId, node.id, node.directoryIds[i]}));
    TRY(place(kMetadataDirectory, node.directories.front()));
    if (const auto bootstrap = fmt::format("/{}", metadata::kBootstrapFile); disk.exists(source.logs + bootstrap))
        TRY(seams.copyFile(source.logs + bootstrap, node.directories.front() + bootstrap));
    std::vector<StoredOffsets> offsets(node.directories.size());
    for (const auto& [name, topic] : source.image->topics()) {
        for (std::size_t index = 0; index < topic->partitions.size(); ++index) {
            if (!topic->partitions[index]->hasReplica(node.id))
                continue;
            const TopicPartition partition{name, static_cast<PartitionIndex>(index)};
            const std::size_t directory = node.indexOf(partition);
            TRY(place('/' + storage::directoryName(partition), node.directories[directory]));
            offsets[directory].take(source.offsets, partition);
        }
    }
    for (std::size_t i = 0; i < node.directories.size(); ++i)
        TRY(offsets[i].write(disk, node.directories[i], node.epoch));
    return {};
}

Result<void> fillNodes(const SnapshotSeams& seams, const std::map<NodeId, RestoredNode>& nodes,
                       const RestoredSource& source) {
    std::vector<Result<void>> results(nodes.size());
    {
        std::vector<std::jthread> threads;
        threads.reserve(nodes.size());
        auto result = results.begin();
        for (auto node = std::next(nodes.begin()); node != nodes.end(); ++node, ++result) {
            const auto fill = [&seams, &source, node, result] {
                *result = fillNode(seams, node->second, source, false);
            };
            if (seams.threads)
                threads.emplace_back(fill);
            else
                fill();
        }
    }
    for (const auto& result : results)
        TRY(result);
    return fillNode(seams, nodes.begin()->second, source, true);
}

} // namespace

Result<Json> restoreSnapshot(const Json& job, const SnapshotSeams& seams) {
    const auto snapshot = job.at("snapshot").get<std::string>();
    const bool rewinds = job.contains("abandoned");
    const auto stored = TRY(readStoredMetadata(seams.disk, snapshot + "/logs" + kMetadataDirectory, false));
    if (!rewinds && !stored.voters.empty())
        return fail(ErrorCode::Unsupported, "a cluster with a dynamic quorum cannot be forked");
    RewindMarks marks = stored.marks;
    if (rewinds)
        marks.raiseTo(TRY(abandonedMarks(job, seams)));
    ++marks.leaderEpoch;

    const Json layouts = control::parseInput<Json>(TRY(readWholeFile(seams.disk, snapshot + "/layout.json")), true);
    std::map<NodeId, RestoredNode> nodes;
    for (const auto& node : job.at("nodes"))
        nodes.emplace(node.at("id").get<NodeId>(), restoredNode(node, layouts, seams.random));
    // A dynamic quorum knows a voter by its directory, even if that disk was lost when the snapshot was taken.
    for (auto& [id, node] : nodes)
        if (const auto* voter = raft::findVoter(stored.voters, id); voter != nullptr && !voter->key.directory.isZero())
            node.directoryIds.at(0) = voter->key.directory;
    if (nodes.empty())
        return fail(ErrorCode::InvalidArgument, "there is no node to restore");

    const std::string logs = job.at("work").get<std::string>() + "/logs";
    TRY(copyDirectory(seams, snapshot + "/logs", logs));
    TRY(advanceLogs(seams, logs, stored, nodes, marks, rewinds));
    TRY(fillNodes(seams, nodes,
                  {logs, job.at("clusterId").get<std::string>(), stored.image, StoredOffsets::read(seams.disk, logs)}));
    return marks.toJson();
}

} // namespace broker::lab
