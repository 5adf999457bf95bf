#pragma once
// What the snapshot jobs (snapshot_job.h) share: reading and changing log directories without a broker. All of it
// blocks.

#include "embedded-broker/control/rewind_marks.h"
#include "embedded-broker/groups/consumer_records.h"
#include "embedded-broker/groups/share_group.h"
#include "embedded-broker/groups/streams_records.h"
#include "embedded-broker/lab/snapshot_job.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/raft/voter_set.h"
#include "embedded-broker/storage/checkpoint_files.h"
#include "embedded-broker/storage/log_manager.h"
#include "embedded-broker/transactions/transaction.h"

#include <nlohmann/json_fwd.hpp>

namespace broker::lab {

inline constexpr std::string_view kStoredOffsetsTopic = "__consumer_offsets";
inline constexpr std::string_view kStoredTransactionsTopic = "__transaction_state";
inline constexpr const char* kMetadataDirectory = "/__cluster_metadata-0";

/// The real disk, except that it never syncs.
Disk& unsyncedDisk();

/// `wanted` is asked about each entry of `from` itself. All that lies below a wanted directory is copied.
Result<void> copyDirectory(const SnapshotSeams& seams, const std::string& from, const std::string& to,
                           const std::function<bool(std::string_view name)>& wanted = {});

/// A loop that never turns, so nothing expires or is compacted. Its disk jobs run when it is destroyed.
class StoppedLoop final : public Scheduler, public DiskPool {
public:
    explicit StoppedLoop(WallMs wall)
        : m_wall(wall) {}
    ~StoppedLoop() override;
    StoppedLoop(const StoppedLoop&) = delete;
    StoppedLoop& operator=(const StoppedLoop&) = delete;

    [[nodiscard]] Instant now() const override { return {}; }
    [[nodiscard]] WallMs wallNow() const override { return m_wall; }
    TimerId at(Instant, Task) override { return ++m_lastTimer; }
    void cancel(TimerId) override {}
    void post(Task) override {}
    void postFromAnyThread(Task) override {}
    void submit(std::uint64_t, Task work, Task) override { m_jobs.push_back(std::move(work)); }

private:
    WallMs m_wall;
    TimerId m_lastTimer = 0;
    std::vector<Task> m_jobs;
};

/// Recovers log directories and keeps them open.
struct OfflineLogs {
    OfflineLogs(const SnapshotSeams& seams, std::vector<std::string> directories);

    Disk& disk;
    StoppedLoop loop;
    storage::LogManager logs;
};

using control::RewindMarks;

struct StoredMetadata {
    metadata::ImagePtr image; ///< After the last record, committed or not.
    raft::VoterSet voters;    ///< Empty in a static quorum.
    RewindMarks marks;
};

struct StoredGroups {
    std::map<std::string, groups::GroupEntry::Value> classic;
    groups::ConsumerGroupMap consumer;
    groups::ShareGroupMap share;
    groups::StreamsGroupMap streams;
    std::int32_t highestGeneration = 0;
};

// These read the segments of a partition's directory, which must not need recovery, and change nothing.
/// With `wholeHistory` the marks also cover deleted topics, as far back as the log goes.
Result<StoredMetadata> readStoredMetadata(Disk& disk, const std::string& directory, bool wholeHistory);
Result<StoredGroups> readStoredGroups(Disk& disk, const std::string& directory);
Result<std::map<std::string, transactions::Transaction>> readStoredTransactions(Disk& disk,
                                                                                const std::string& directory);

/// What the checkpoint files of a cleanly stopped log directory say.
struct StoredOffsets {
    storage::OffsetMap ends;
    storage::OffsetMap starts;
    storage::OffsetMap cleaned;

    static StoredOffsets read(Disk& disk, const std::string& logDirectory);
    void take(const StoredOffsets& from, const TopicPartition& partition);
    /// Writes the checkpoints, with every record committed, and the marks of a clean stop.
    [[nodiscard]] Result<void> write(Disk& disk, const std::string& logDirectory, BrokerEpoch brokerEpoch) const;
};

/// Ends transactions and empties groups in a settled log directory that is open. With `marks` it is for a rewind:
/// generations rise above them, and the mark rises with them.
Result<void> endSessions(OfflineLogs& open, LeaderEpoch epoch, RewindMarks* marks);

/// A gap is damage unless the replica fetched records that its leader had compacted. With OtherEpoch, a batch
/// disagrees with leader-epoch-checkpoint, but its records are intact.
enum class ReplicaHealth : std::uint8_t { Whole, Gap, OtherEpoch, Damaged };

/// Reads every batch of a partition's directory. `next` is the first offset to expect, and becomes the log's end.
ReplicaHealth checkStoredLog(Disk& disk, const std::string& directory, Offset& next);
/// Lists the size and the checksum of every file that is in the snapshot's directory now.
Result<void> writeSnapshotChecksums(Disk& disk, const std::string& snapshot);

Result<nlohmann::json> checkSnapshot(const nlohmann::json& job, const SnapshotSeams& seams);
Result<nlohmann::json> settleSnapshot(const nlohmann::json& job, const SnapshotSeams& seams);
Result<nlohmann::json> restoreSnapshot(const nlohmann::json& job, const SnapshotSeams& seams);

} // namespace broker::lab
