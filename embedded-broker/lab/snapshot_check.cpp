// Finds damage in a settled snapshot before a restore copies it to every replica.
#include "embedded-broker/lab/snapshot_logs.h"

#include "embedded-broker/control/channel.h"
#include "embedded-broker/control/json_input.h"
#include "embedded-broker/protocol/crc32c.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/epoch_cache.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::lab {

using control::Json;

namespace {

constexpr const char* kChecksumsFile = "/checksums.json";
constexpr std::uint64_t kChecksumsBytesMax = 1U << 30;
constexpr std::uint64_t kCheckedBytesAtOnce = 1U << 20;

Result<ReplicaHealth> checkStoredSegment(Disk& disk, const std::string& path, const storage::EpochCache& epochs,
                                         Offset& next) {
    const auto file = TRY(disk.open(path, OpenMode::Read));
    const auto size = TRY(file->size());
    auto health = ReplicaHealth::Whole;
    std::vector<std::byte> buffer;
    for (std::uint64_t at = 0; at < size;) {
        buffer.resize(std::min(size - at, std::max<std::uint64_t>(buffer.size(), kCheckedBytesAtOnce)));
        TRY(file->readAt(at, buffer));
        protocol::BatchWalker walker(buffer);
        while (const auto batch = walker.next()) {
            if (!batch->crcValid())
                return ReplicaHealth::Damaged;
            if (batch->baseOffset() > next)
                health = std::max(health, ReplicaHealth::Gap);
            if (const auto epoch = epochs.epochAt(batch->baseOffset());
                epoch >= 0 && epoch != batch->partitionLeaderEpoch())
                health = ReplicaHealth::OtherEpoch;
            next = std::max(next, batch->nextOffset());
        }
        at += walker.position();
        if (walker.position() > 0)
            continue;
        const auto claimed = protocol::RecordBatchView::claimedSize(buffer).value_or(0);
        if (claimed <= buffer.size() || claimed > size - at)
            return ReplicaHealth::Damaged;
        buffer.resize(claimed);
    }
    return health;
}

/// Returns the file's size and its CRC-32C.
Result<Json> checksumOfFile(Disk& disk, const std::string& path) {
    const auto file = TRY(disk.open(path, OpenMode::Read));
    const auto size = TRY(file->size());
    std::uint32_t crc = 0;
    std::vector<std::byte> buffer;
    for (std::uint64_t at = 0; at < size; at += buffer.size()) {
        buffer.resize(std::min(size - at, kCheckedBytesAtOnce));
        TRY(file->readAt(at, buffer));
        crc = protocol::crc32c(buffer, crc);
    }
    return Json::array({size, crc});
}

/// Adds every file below `directory`, by its path from the snapshot's directory.
Result<void> addChecksums(Disk& disk, const std::string& snapshot, const std::string& directory, Json& checksums) {
    const auto entries = TRY(disk.list(directory));
    for (const auto& entry : entries) {
        const std::string path = fmt::format("{}/{}", directory, entry.name);
        if (entry.name.starts_with('.') && !(entry.directory && storage::parseDirectoryName(entry.name)))
            continue; // File managers leave such files, and brokers ignore them.
        if (entry.directory)
            TRY(addChecksums(disk, snapshot, path, checksums));
        else
            checksums[path.substr(snapshot.size() + 1)] = TRY(checksumOfFile(disk, path));
    }
    return {};
}

std::unexpected<Error> changedSnapshotFile(std::string_view name) {
    return fail(ErrorCode::Corrupt,
                fmt::format("the snapshot is damaged: {} is missing, new or changed; choose another snapshot", name));
}

/// Earlier versions wrote no checksums, so only the batches and the end offsets can be checked.
Result<void> checkWithoutChecksums(Disk& disk, const std::string& snapshot) {
    const std::string logs = snapshot + "/logs";
    for (const std::string& name : {std::string("layout.json"), fmt::format("logs/{}", storage::kRecoveryPointFile),
                                    fmt::format("logs{}", kMetadataDirectory)})
        if (!disk.exists(fmt::format("{}/{}", snapshot, name)))
            return changedSnapshotFile(name);
    if (!readStoredMetadata(disk, logs + kMetadataDirectory, false))
        return changedSnapshotFile(fmt::format("logs{}", kMetadataDirectory));
    auto offsets = StoredOffsets::read(disk, logs);
    for (const auto& [partition, end] : offsets.ends) {
        const std::string name = "logs/" + storage::directoryName(partition);
        Offset next = offsets.starts[partition];
        if (checkStoredLog(disk, fmt::format("{}/{}", snapshot, name), next) == ReplicaHealth::Damaged || next < end)
            return changedSnapshotFile(name);
    }
    return {};
}

} // namespace

ReplicaHealth checkStoredLog(Disk& disk, const std::string& directory, Offset& next) {
    const auto entries = disk.list(directory);
    if (!entries)
        return ReplicaHealth::Damaged;
    std::map<Offset, std::string> segments;
    for (const auto& entry : *entries)
        if (const std::string_view name = entry.name; name.ends_with(".log"))
            if (const auto base = storage::parseInt(name.substr(0, name.size() - 4)))
                segments.emplace(*base, fmt::format("{}/{}", directory, name));
    const auto checkpoint = readWholeFile(disk, directory + "/leader-epoch-checkpoint").value_or("");
    const auto epochs = storage::EpochCache::decode(checkpoint).value_or(storage::EpochCache());
    auto health = ReplicaHealth::Whole;
    for (const auto& [base, path] : segments)
        health = std::max(health, checkStoredSegment(disk, path, epochs, next).value_or(ReplicaHealth::Damaged));
    if (!segments.empty())
        next = std::max(next, segments.rbegin()->first); // The last segment may be empty.
    return health;
}

Result<void> writeSnapshotChecksums(Disk& disk, const std::string& snapshot) {
    Json checksums = Json::object();
    TRY(addChecksums(disk, snapshot, snapshot, checksums));
    return writeFileAtomically(disk, snapshot + kChecksumsFile, control::toText(checksums) + '\n');
}

Result<Json> checkSnapshot(const Json& job, const SnapshotSeams& seams) {
    Disk& disk = seams.disk;
    const auto snapshot = job.at("snapshot").get<std::string>();
    if (!disk.exists(snapshot + kChecksumsFile)) {
        TRY(checkWithoutChecksums(disk, snapshot));
        return Json::object();
    }
    const Json checksums =
        control::parseInput<Json>(TRY(readWholeFile(disk, snapshot + kChecksumsFile, kChecksumsBytesMax)));
    if (!checksums.is_object())
        return changedSnapshotFile("checksums.json");
    Json found = Json::object();
    if (disk.exists(snapshot + "/logs"))
        TRY(addChecksums(disk, snapshot, snapshot + "/logs", found));
    for (const auto& [name, actual] : found.items())
        if (checksums.value(name, Json()) != actual)
            return changedSnapshotFile(name);
    for (const auto& [name, expected] : checksums.items()) {
        const std::string path = fmt::format("{}/{}", snapshot, name);
        if (!found.contains(name) && (!disk.exists(path) || TRY(checksumOfFile(disk, path)) != expected))
            return changedSnapshotFile(name);
    }
    return Json::object();
}

} // namespace broker::lab
