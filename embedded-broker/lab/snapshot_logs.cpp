#include "embedded-broker/lab/snapshot_logs.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/metadata/metadata_loader.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/raft/storage_raft_log.h"
#include "embedded-broker/transactions/transaction_records.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::lab {

namespace {

constexpr std::uint64_t kStoredSegmentBytesMax = 1ULL << 31;
constexpr std::int16_t kClassicGroupKeyType = 2;
constexpr std::int16_t kGroupEpochKeyType = 3;
constexpr std::int16_t kShareEpochKeyType = 11;
constexpr std::int16_t kStreamsEpochKeyType = 17;

class UnsyncedFile final : public File {
public:
    explicit UnsyncedFile(std::shared_ptr<File> file)
        : m_file(std::move(file)) {}
    Result<std::size_t> readAt(std::uint64_t at, std::span<std::byte> into) override {
        return m_file->readAt(at, into);
    }
    Result<void> writeAt(std::uint64_t at, std::span<const Slice> pieces) override {
        return m_file->writeAt(at, pieces);
    }
    Result<void> sync() override { return {}; }
    Result<void> truncate(std::uint64_t size) override { return m_file->truncate(size); }
    Result<void> preallocate(std::uint64_t) override { return {}; }
    Result<std::uint64_t> size() override { return m_file->size(); }
    [[nodiscard]] const std::string& path() const override { return m_file->path(); }

private:
    std::shared_ptr<File> m_file;
};

class UnsyncedDisk final : public Disk {
public:
    Result<std::shared_ptr<File>> open(const std::string& path, OpenMode mode) override {
        auto file = TRY(m_disk->open(path, mode));
        return std::make_shared<UnsyncedFile>(std::move(file));
    }
    Result<std::vector<DirectoryEntry>> list(const std::string& path) override { return m_disk->list(path); }
    Result<void> createDirectories(const std::string& path) override { return makeOneDirectory(path); }
    Result<void> rename(const std::string& from, const std::string& to) override { return m_disk->rename(from, to); }
    Result<void> remove(const std::string& path) override { return m_disk->remove(path); }
    Result<void> removeTree(const std::string& path) override { return m_disk->removeTree(path); }
    Result<void> syncDirectory(const std::string&) override { return {}; }
    bool exists(const std::string& path) override { return m_disk->exists(path); }
    Result<std::uint64_t> freeBytes(const std::string& path) override { return m_disk->freeBytes(path); }
    Result<std::uint64_t> totalBytes(const std::string& path) override { return m_disk->totalBytes(path); }
    Result<std::unique_ptr<DiskLock>> lock(const std::string& path) override { return m_disk->lock(path); }

private:
    std::unique_ptr<Disk> m_disk = makeSystemDisk();
};

storage::LogManagerOptions offlineOptions(std::vector<std::string> directories) {
    storage::LogManagerOptions options;
    options.logDirs = std::move(directories);
    options.cleaner.enabled = false;
    options.checker.bytesPerSecond = 0;
    return options;
}

struct StoredFiles {
    std::map<Offset, std::string> segments;
    std::map<Offset, raft::SnapshotFile> snapshots; ///< Of the metadata, by end offset.
};

Result<StoredFiles> listStoredFiles(Disk& disk, const std::string& directory) {
    StoredFiles files;
    const auto entries = TRY(disk.list(directory));
    for (const auto& entry : entries) {
        const std::string_view name = entry.name;
        const std::string path = fmt::format("{}/{}", directory, name);
        const auto base = name.ends_with(".log") ? storage::parseInt(name.substr(0, name.size() - 4)) : std::nullopt;
        if (base)
            files.segments.emplace(*base, path);
        else if (const auto end = raft::parseSnapshotName(name); end && end->offset > 0)
            files.snapshots.emplace(end->offset, raft::SnapshotFile{path, *end});
    }
    return files;
}

Result<Slice> readStoredSegment(Disk& disk, const std::string& path) {
    auto text = TRY(readWholeFile(disk, path, kStoredSegmentBytesMax));
    const auto owner = std::make_shared<const std::string>(std::move(text));
    return Slice(owner, asBytes(*owner));
}

/// Skips control records and those without a key. The slices keep their segment alive.
Result<void> forEachStoredRecord(Disk& disk, const std::string& directory,
                                 const std::function<void(const groups::GroupRecord&)>& visit) {
    const auto files = TRY(listStoredFiles(disk, directory));
    for (const auto& [base, path] : files.segments) {
        const auto bytes = TRY(readStoredSegment(disk, path));
        protocol::BatchWalker walker(bytes.bytes());
        while (const auto batch = walker.next()) {
            if (batch->isControl())
                continue;
            const bool shared = batch->codec() == protocol::Codec::None;
            const auto keep = [&](Bytes part) { return shared ? Slice(bytes.owner(), part) : Slice::copy(part); };
            TRY(protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
                if (record.key)
                    visit({keep(*record.key), record.value ? std::optional(keep(*record.value)) : std::nullopt});
                return true;
            }));
        }
        if (walker.error())
            return fail(ErrorCode::Corrupt, fmt::format("{} is damaged: {}", path, walker.error()->message));
    }
    return {};
}

class EpochWatcher final : public metadata::MetadataPublisher {
public:
    void onMetadata(const metadata::MetadataDelta& delta, const metadata::ImagePtr& image) override {
        for (const auto& [topic, partitions] : delta.changedPartitions())
            for (const PartitionIndex index : partitions)
                if (const auto* state = image->partition(topic, index))
                    highest = std::max(highest, state->leaderEpoch);
    }
    LeaderEpoch highest = 0;
};

/// The snapshot from which to replay the log, or nothing to replay it from offset 0.
Result<std::optional<raft::Batch>> replayStart(Disk& disk, const StoredFiles& files, bool oldest,
                                               const std::string& directory) {
    const Offset first = files.segments.empty() ? 0 : files.segments.begin()->first;
    if (oldest && first == 0)
        return std::optional<raft::Batch>();
    std::vector<const raft::SnapshotFile*> usable;
    for (const auto& [end, file] : files.snapshots)
        if (end >= first)
            usable.insert(oldest ? usable.end() : usable.begin(), &file);
    for (const auto* file : usable)
        if (auto snapshot = raft::readSnapshot(disk, *file))
            return std::optional(std::move(*snapshot));
    if (first == 0)
        return std::optional<raft::Batch>();
    return fail(ErrorCode::Corrupt, fmt::format("{} lacks its records below offset {}", directory, first));
}

} // namespace

Disk& unsyncedDisk() {
    static UnsyncedDisk disk;
    return disk;
}

Result<void> copyDirectory(const SnapshotSeams& seams, const std::string& from, const std::string& to,
                           const std::function<bool(std::string_view name)>& wanted) {
    TRY(seams.disk.createDirectories(to));
    const auto entries = TRY(seams.disk.list(from));
    for (const auto& entry : entries) {
        if (wanted && !wanted(entry.name))
            continue;
        const std::string source = fmt::format("{}/{}", from, entry.name);
        const std::string target = fmt::format("{}/{}", to, entry.name);
        TRY(entry.directory ? copyDirectory(seams, source, target) : seams.copyFile(source, target));
    }
    return {};
}

StoppedLoop::~StoppedLoop() {
    for (auto& job : m_jobs)
        job();
}

OfflineLogs::OfflineLogs(const SnapshotSeams& seams, std::vector<std::string> directories)
    : disk(seams.disk)
    , loop(seams.now)
    , logs({disk, loop, loop}, offlineOptions(std::move(directories))) {}

Result<StoredMetadata> readStoredMetadata(Disk& disk, const std::string& directory, bool wholeHistory) {
    const auto files = TRY(listStoredFiles(disk, directory));
    StoredMetadata stored;
    EpochWatcher epochs;
    std::optional<Error> failure;
    metadata::MetadataLoader loader;
    loader.addPublisher(&epochs);
    loader.onFailed([&failure](const Error& error) { failure = error; });
    if (const auto start = TRY(replayStart(disk, files, wholeHistory, directory))) {
        loader.onSnapshot(*start);
        stored.voters = start->voters;
    }
    for (auto segment = files.segments.begin(); segment != files.segments.end() && !failure; ++segment) {
        if (const auto next = std::next(segment);
            next != files.segments.end() && next->first <= loader.image()->offset())
            continue;
        const auto bytes = TRY(readStoredSegment(disk, segment->second));
        const auto batches = TRY(raft::parseBatches(bytes));
        for (const auto& batch : batches) {
            if (batch.baseOffset <= loader.image()->offset())
                continue;
            loader.onCommit({batch});
            if (!batch.voters.empty())
                stored.voters = batch.voters;
        }
    }
    if (failure)
        return std::unexpected(*failure);
    stored.image = loader.image();
    stored.marks = {.leaderEpoch = epochs.highest, .nextProducerId = stored.image->nextProducerId()};
    return stored;
}

Result<StoredGroups> readStoredGroups(Disk& disk, const std::string& directory) {
    StoredGroups stored;
    const auto note = [&stored](std::int32_t generation) {
        stored.highestGeneration = std::max(stored.highestGeneration, generation);
    };
    // A coordinator, too, skips the records that it cannot read.
    TRY(forEachStoredRecord(disk, directory, [&](const groups::GroupRecord& record) {
        const std::int16_t type = protocol::Reader(record.key).int16();
        if (type == kClassicGroupKeyType) {
            const auto parsed = groups::parseRecord(record.key, record.value);
            const auto* entry = parsed ? std::get_if<groups::GroupEntry>(&*parsed) : nullptr;
            if (entry != nullptr && entry->value) {
                note(entry->value->generation);
                stored.classic.insert_or_assign(entry->group, *entry->value);
            } else if (entry != nullptr) {
                stored.classic.erase(entry->group);
            }
        } else if (type > kClassicGroupKeyType) {
            static_cast<void>(groups::applyConsumerRecord(stored.consumer, record));
            static_cast<void>(groups::applyShareRecord(stored.share, record));
            static_cast<void>(groups::applyStreamsRecord(stored.streams, record));
        }
        if (groups::ConsumerGroupMap one; type == kGroupEpochKeyType && groups::applyConsumerRecord(one, record))
            for (const auto& [id, group] : one)
                note(group.epoch);
        if (groups::StreamsGroupMap one; type == kStreamsEpochKeyType && groups::applyStreamsRecord(one, record))
            for (const auto& [id, group] : one)
                note(group.epoch);
        if (groups::ShareGroupMap one; type == kShareEpochKeyType && groups::applyShareRecord(one, record))
            for (const auto& [id, group] : one)
                note(group.epoch);
    }));
    return stored;
}

Result<std::map<std::string, transactions::Transaction>> readStoredTransactions(Disk& disk,
                                                                                const std::string& directory) {
    std::map<std::string, transactions::Transaction> stored;
    TRY(forEachStoredRecord(disk, directory, [&stored](const groups::GroupRecord& record) {
        const auto parsed = transactions::parseRecord(record.key, record.value);
        if (!parsed || !*parsed)
            return;
        if (const auto& entry = **parsed; entry.transaction)
            stored.insert_or_assign(entry.transactionalId, *entry.transaction);
        else
            stored.erase(entry.transactionalId);
    }));
    return stored;
}

StoredOffsets StoredOffsets::read(Disk& disk, const std::string& logDirectory) {
    const auto load = [&disk, &logDirectory](std::string_view name) {
        return storage::OffsetCheckpoint(disk, fmt::format("{}/{}", logDirectory, name)).load();
    };
    return {load(storage::kRecoveryPointFile), load(storage::kLogStartFile), load(storage::kCleanerFile)};
}

void StoredOffsets::take(const StoredOffsets& from, const TopicPartition& partition) {
    for (const auto map : {&StoredOffsets::ends, &StoredOffsets::starts, &StoredOffsets::cleaned})
        if (const auto found = (from.*map).find(partition); found != (from.*map).end())
            (this->*map).insert(*found);
}

Result<void> StoredOffsets::write(Disk& disk, const std::string& logDirectory, BrokerEpoch brokerEpoch) const {
    const auto put = [&disk, &logDirectory](std::string_view name, std::string_view content) {
        return writeFileAtomically(disk, fmt::format("{}/{}", logDirectory, name), content);
    };
    TRY(put(storage::kRecoveryPointFile, storage::encodeOffsets(ends)));
    TRY(put(storage::kReplicationFile, storage::encodeOffsets(ends)));
    TRY(put(storage::kLogStartFile, storage::encodeOffsets(starts)));
    TRY(put(storage::kCleanerFile, storage::encodeOffsets(cleaned)));
    TRY(put("samsa.aborted-indexed", ""));
    return storage::writeCleanShutdown(disk, logDirectory, brokerEpoch);
}

} // namespace broker::lab
