#pragma once
// Reads as much of a log as one acquisition can use, and knows where each batch lies. Only headers are looked at: the
// records stay in the log's memory or files.

#include "embedded-broker/replication/partition.h"
#include "embedded-broker/share/share_partition.h"

namespace broker::share {

struct BatchRead {
    Offset from = 0;
    /// The read ends with the batch that reaches this many offsets past `from`, past `countFrom` and past the first
    /// batch's start, whichever is highest.
    std::int64_t offsets = 0;
    Offset countFrom = 0;
    std::uint64_t maxBytes = 0;
    bool minOneBatch = true; ///< The first batch may be larger than `maxBytes`.
    bool readCommitted = false;
};

class FetchedBatches {
public:
    FetchedBatches(replication::Partition& partition, const BatchRead& read);

    /// Set only if there are no batches.
    [[nodiscard]] replication::ReplicaError error() const { return m_error; }
    /// There are no batches yet, because they are on their way from the disk. The partition's watchers hear when.
    [[nodiscard]] bool isLoading() const { return m_loading; }
    [[nodiscard]] const std::vector<LogBatch>& batches() const { return m_batches; }
    /// From the batch that has `first` to the one that has `last`.
    [[nodiscard]] Payload between(Offset first, Offset last) const;

private:
    /// False if nothing more is to be read.
    bool take(const replication::FetchOutcome& chunk, const BatchRead& read);

    replication::ReplicaError m_error = replication::ReplicaError::None;
    bool m_loading = false;
    Payload m_records;
    std::vector<LogBatch> m_batches;
    std::vector<std::uint64_t> m_positions{0}; ///< of each batch, and of the end
};

} // namespace broker::share
