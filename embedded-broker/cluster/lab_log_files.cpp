// The calls segments, batches and metadata-log. They read files in the caller's process, so they also work on a
// cluster that is down or runs Apache Kafka.
#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/inspect/segment_reader.h"

#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace broker::cluster {

namespace {

constexpr const char* kMetadataLogTopic = "__cluster_metadata";
constexpr std::int64_t kListedByDefault = 200;
constexpr std::int64_t kListedMax = 10'000;

/// The files of one replica.
struct ReplicaFiles {
    NodeId broker = kNoNode;
    std::string directory = {};
    bool isRunning = false;
    std::string partial = {};                    ///< Why a list may be incomplete.
    std::map<Offset, std::string> segments = {}; ///< The names of the files, by base offset.

    void addPartial(const std::string& sentence) { partial += (partial.empty() ? "" : " ") + sentence; }

    [[nodiscard]] nlohmann::json result(const char* name, nlohmann::json list) const {
        nlohmann::json json{{"broker", broker}, {name, std::move(list)}};
        if (!partial.empty())
            json["partial"] = partial;
        return json;
    }
};

Result<TopicPartition> partitionArgument(const nlohmann::json& arguments) {
    TopicPartition partition{arguments.at("topic"), arguments.at("partition")};
    if (partition.topic.empty() || partition.topic.find_first_of(std::string_view("/\0", 2)) != std::string::npos)
        return fail(ErrorCode::InvalidArgument, fmt::format("'{}' is not a topic name", partition.topic));
    return partition;
}

/// Returns the directory of each broker that has one for the partition.
std::map<NodeId, std::string> replicaDirectories(Disk& disk, const ClusterStatus& status,
                                                 const TopicPartition& partition) {
    std::map<NodeId, std::string> directories;
    for (const auto& node : status.nodes)
        for (const auto& root : node.logDirectories)
            if (auto path = fmt::format("{}/{}-{}", root, partition.topic, partition.partition); disk.exists(path))
                directories.emplace(node.id, std::move(path));
    return directories;
}

/// Takes the broker that the arguments name, or else the leader, or else one that is running.
Result<ReplicaFiles> findReplica(LabClient& lab, Disk& disk, const TopicPartition& partition,
                                 const nlohmann::json& arguments) {
    auto known = clusterStatus(lab.cluster());
    const ClusterStatus status = TRY(known ? std::move(known) : recordedStatus(lab.cluster()));
    const bool usesJournal = status.engine == Engine::Samsa && partition.topic != kMetadataLogTopic;
    std::vector<NodeId> written;
    NodeId leader = kNoNode;
    if (usesJournal && status.up()) {
        const nlohmann::json question{{"topic", partition.topic}, {"partition", partition.partition}};
        if (const auto answer = lab.askSupervisor("write-out", question, seconds(15))) {
            answer->at("written").get_to(written);
            leader = answer->at("leader");
        }
    }
    const auto directories = replicaDirectories(disk, status, partition);
    const std::string name = fmt::format("partition {} of '{}'", partition.partition, partition.topic);
    if (directories.empty())
        return fail(ErrorCode::NotFound, fmt::format("no broker of '{}' has files for {}", lab.cluster(), name));
    const auto isRunning = [&status](NodeId id) {
        return std::ranges::find(status.nodes, id, &NodeStatus::id)->state == NodeState::Running;
    };
    std::vector<NodeId> holders;
    holders.reserve(directories.size());
    for (const auto& [id, directory] : directories)
        holders.push_back(id);
    const NodeId best =
        std::ranges::max(holders, {}, [&](NodeId id) { return std::pair(id == leader, isRunning(id)); });
    const NodeId broker = arguments.value("broker", best);
    if (!directories.contains(broker))
        return fail(ErrorCode::NotFound, fmt::format("broker {} has no files for {}; choose from brokers {}", broker,
                                                     name, fmt::join(holders, ", ")));

    ReplicaFiles files{broker, directories.at(broker), isRunning(broker)};
    const std::string root = files.directory.substr(0, files.directory.rfind('/'));
    if (usesJournal && std::ranges::find(written, broker) == written.end() &&
        (files.isRunning || disk.exists(root + "/.samsa-journal-0")))
        files.addPartial(fmt::format("The newest batches may be missing, because broker {} has not written its "
                                     "journal to the segments.",
                                     broker));
    const auto entries = TRY(disk.list(files.directory));
    for (const auto& entry : entries) {
        Offset base = 0;
        const auto [end, error] = std::from_chars(entry.name.data(), entry.name.data() + entry.name.size(), base);
        if (error == std::errc() && std::string_view(end) == ".log")
            files.segments.emplace(base, entry.name);
    }
    return files;
}

using FileBatchVisitor =
    std::function<bool(const protocol::RecordBatchView& batch, const std::string& file, std::uint64_t position)>;

/// Visits the batches that end after `from`, until `visit` returns false.
Result<void> visitBatches(Disk& disk, ReplicaFiles& files, Offset from, const FileBatchVisitor& visit) {
    auto segment = files.segments.upper_bound(from);
    if (segment != files.segments.begin())
        --segment;
    for (bool wantsMore = true; wantsMore && segment != files.segments.end(); ++segment) {
        const std::string& name = segment->second;
        const auto file = disk.open(files.directory + "/" + name, OpenMode::Read);
        if (!file && file.error().code == ErrorCode::NotFound) {
            files.addPartial(fmt::format("{} was removed while the log was read.", name));
            continue;
        }
        if (!file)
            return std::unexpected(file.error());
        const auto onBatch = [&](const protocol::RecordBatchView& batch, std::uint64_t position) {
            wantsMore = batch.lastOffset() < from || visit(batch, name, position);
            return wantsMore;
        };
        const auto damage =
            TRY(inspect::readBatches(**file, inspect::positionBefore(disk, **file, segment->first, from), onBatch));
        const bool isBeingWritten = files.isRunning && std::next(segment) == files.segments.end();
        if (damage && !(damage->isTruncated && isBeingWritten))
            files.addPartial(
                fmt::format("{} cannot be read from byte {} on ({}).", name, damage->position, damage->text));
    }
    return {};
}

std::size_t limitArgument(const nlohmann::json& arguments) {
    return static_cast<std::size_t>(
        std::clamp<std::int64_t>(arguments.value("limit", kListedByDefault), 1, kListedMax));
}

Result<nlohmann::json> listSegments(LabClient& lab, const nlohmann::json& arguments) {
    const auto partition = TRY(partitionArgument(arguments));
    const auto files = TRY(findReplica(lab, *makeSystemDisk(), partition, arguments));
    auto segments = nlohmann::json::array();
    for (const auto& [base, name] : files.segments)
        if (const auto facts = platform::factsOf(files.directory + "/" + name))
            segments.push_back({{"baseOffset", base},
                                {"file", name},
                                {"bytes", facts->size},
                                {"modifiedMs", facts->modifiedNs / 1'000'000}});
    auto result = files.result("segments", std::move(segments));
    result["directory"] = files.directory;
    return result;
}

nlohmann::json describeBatch(const protocol::RecordBatchView& batch, const std::string& file, std::uint64_t position) {
    nlohmann::json json{{"baseOffset", batch.baseOffset()},
                        {"lastOffset", batch.lastOffset()},
                        {"count", batch.recordCount()},
                        {"bytes", batch.sizeInBytes()},
                        {"file", file},
                        {"position", position},
                        {"leaderEpoch", batch.partitionLeaderEpoch()},
                        {"producerId", batch.producerId()},
                        {"producerEpoch", batch.producerEpoch()},
                        {"baseSequence", batch.baseSequence()},
                        {"compression", toString(batch.codec())},
                        {"transactional", batch.isTransactional()},
                        {"maxTimestampMs", batch.maxTimestamp()},
                        {"valid", batch.crcValid()}};
    if (batch.isControl()) {
        json["control"] = "unknown";
        (void)protocol::forEachRecord(batch, [&json](const protocol::RecordView& record) {
            json["control"] = inspect::controlName(record);
            return false;
        });
    }
    return json;
}

Result<nlohmann::json> listBatches(LabClient& lab, const nlohmann::json& arguments) {
    const auto disk = makeSystemDisk();
    const auto partition = TRY(partitionArgument(arguments));
    const std::size_t limit = limitArgument(arguments);
    auto files = TRY(findReplica(lab, *disk, partition, arguments));
    auto batches = nlohmann::json::array();
    std::optional<Offset> next;
    const auto onBatch = [&](const protocol::RecordBatchView& batch, const std::string& file, std::uint64_t position) {
        if (batches.size() == limit)
            next = batch.baseOffset();
        else
            batches.push_back(describeBatch(batch, file, position));
        return !next;
    };
    TRY(visitBatches(*disk, files, arguments.value("from", Offset{0}), onBatch));
    auto result = files.result("batches", std::move(batches));
    if (next)
        result["next"] = *next;
    return result;
}

Result<nlohmann::json> listMetadataRecords(LabClient& lab, const nlohmann::json& arguments) {
    const auto disk = makeSystemDisk();
    const std::size_t limit = limitArgument(arguments);
    const Offset from = arguments.value("from", Offset{0});
    auto files = TRY(findReplica(lab, *disk, {kMetadataLogTopic, 0}, arguments));
    if (!files.segments.empty() && files.segments.begin()->first > std::max<Offset>(from, 0))
        files.addPartial(
            fmt::format("A snapshot has replaced the records before offset {}.", files.segments.begin()->first));
    auto records = nlohmann::json::array();
    std::optional<Offset> next;
    const auto onBatch = [&](const protocol::RecordBatchView& batch, const std::string&, std::uint64_t) {
        const auto onRecord = [&](const protocol::RecordView& record) {
            if (record.offset < from)
                return true;
            if (records.size() == limit) {
                next = record.offset;
                return false;
            }
            const std::string text = inspect::describeRecord(record, batch, kMetadataLogTopic, false);
            const std::size_t brace = text.find('{');
            const std::string type = batch.isControl()            ? "Control"
                                     : brace == std::string::npos ? "Unknown"
                                                                  : text.substr(0, brace);
            records.push_back({{"offset", record.offset}, {"atMs", record.timestamp}, {"type", type}, {"text", text}});
            return true;
        };
        // In a damaged record, a secret could appear as another field.
        if (!batch.crcValid() || !protocol::forEachRecord(batch, onRecord))
            files.addPartial(fmt::format("The batch at offset {} is damaged.", batch.baseOffset()));
        return !next;
    };
    TRY(visitBatches(*disk, files, from, onBatch));
    auto result = files.result("records", std::move(records));
    if (next)
        result["next"] = *next;
    return result;
}

} // namespace

LocalCall logFileCall(std::string_view name) {
    if (name == "segments")
        return listSegments;
    if (name == "batches")
        return listBatches;
    return name == "metadata-log" ? listMetadataRecords : nullptr;
}

} // namespace broker::cluster
