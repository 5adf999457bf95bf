#pragma once
// Whole batches of a segment's file, read to see whether they are what was written. Blocks: for the pool. Nothing here
// knows of a log.

#include "embedded-broker/storage/epoch_cache.h"
#include "embedded-broker/storage/lane.h"

#include <optional>

namespace broker::storage {

struct SegmentRange {
    std::shared_ptr<SegmentFile> file;
    std::uint64_t from = 0;   ///< where a batch begins
    std::uint64_t to = 0;     ///< where the last one ends
    std::uint64_t enough = 0; ///< stops with the batch that gets so far
    Offset next = 0;          ///< offset that follows the batch before `from`
    std::optional<Offset>
        firstLast;     ///< an index says that the first batch ends with this offset: then `next` is not known
    Offset limit = 0;  ///< all offsets lie below
    bool gaps = false; ///< compaction may have left some
    EpochCache epochs; ///< of the log
};

struct RangeReport {
    std::uint64_t right = 0; ///< everything up to here is
    Offset next = 0;         ///< offset behind it
    std::string damage;      ///< what is wrong with the batch there; empty: nothing was found
    Offset otherEpoch =
        kNoOffset; ///< of the first batch that names another leader epoch than the log: one of the two is not right
    bool postponed = false;  ///< there was no descriptor to open the file with, which says nothing about it
    bool readFailed = false; ///< The damage is an error of the disk, which may pass.
};

RangeReport checkSegmentRange(const SegmentRange& stretch);

/// Between bytes that make no sense there may be whole batches: the offset behind the last one whose offsets are
/// `above` or more; 0: there is none.
Offset endOfLaterBatches(const std::shared_ptr<SegmentFile>& file, std::uint64_t from, std::uint64_t to, Offset above);

/// Whether the bytes at `from`, which are not the batch with offset `expected` of epoch `epoch` or later, would be if
/// one bit were different. Then that batch was written whole, and may have been acknowledged.
bool hasFlippedBit(const std::shared_ptr<SegmentFile>& file, std::uint64_t from, std::uint64_t to, Offset expected,
                   LeaderEpoch epoch);

/// Whether the batch at `from` has nothing but zeros in one of its sectors, as a write that a power cut has torn does.
bool hasUnwrittenSector(const std::shared_ptr<SegmentFile>& file, std::uint64_t from, std::uint64_t to);

} // namespace broker::storage
