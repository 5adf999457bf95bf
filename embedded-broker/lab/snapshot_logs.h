#pragma once
// What the snapshot jobs (snapshot_job.h) share: reading and changing log directories without a broker. All of it
// blocks.

#include "embedded-broker/groups/consumer_records.h"
#include "embedded-broker/groups/share_group.h"
#include "embedded-broker/groups/streams_records.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/net/disk_pool.h"
#include "embedded-broker/net/event_loop.h"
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

/// Recovers log directories and keeps them open. Its loop never turns, so nothing expires or is compacted.
struct OfflineLogs {
    explicit OfflineLogs(std::vector<std::string> directories);

    net::EventLoop loop;
    net::ThreadDiskPool pool{loop, 1};
    storage::LogManager logs;
};

/// Counters that a rewind must not take back. Each is the highest that clients may have seen.
struct RewindMarks {
    LeaderEpoch leaderEpoch = 0;
    ProducerId nextProducerId = 0;
    std::int32_t generation = 0; ///< Also the epochs of the other kinds of groups.

    void raiseTo(const RewindMarks& other);
};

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
Result<StoredMetadata> readStoredMetadata(const std::string& directory, bool wholeHistory);
Result<StoredGroups> readStoredGroups(const std::string& directory);
Result<std::map<std::string, transactions::Transaction>> readStoredTransactions(const std::string& directory);

/// What the checkpoint files of a cleanly stopped log directory say.
struct StoredOffsets {
    storage::OffsetMap ends;
    storage::OffsetMap starts;
    storage::OffsetMap cleaned;

    static StoredOffsets read(const std::string& logDirectory);
    void take(const StoredOffsets& from, const TopicPartition& partition);
    /// Writes the checkpoints, with every record committed, and the marks of a clean stop.
    [[nodiscard]] Result<void> write(const std::string& logDirectory, BrokerEpoch brokerEpoch) const;
};

/// Ends transactions and empties groups in a settled log directory that is open. With `marks` it is for a rewind:
/// generations rise above them, and the mark rises with them.
Result<void> endSessions(OfflineLogs& open, LeaderEpoch epoch, RewindMarks* marks);

Result<nlohmann::json> settleSnapshot(const nlohmann::json& job);
Result<nlohmann::json> restoreSnapshot(const nlohmann::json& job);

} // namespace broker::lab
