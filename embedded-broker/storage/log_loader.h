#pragma once
// A partition's directory becomes a Log: at once after a clean stop; after a crash every batch behind the recovery point is
// checked, what is torn is cut off, and what the journal holds is put back. Blocking; before the loop serves.

#include "embedded-broker/storage/log_core.h"

namespace broker::storage {

struct LoadInput {
    bool clean = false;
    Offset recoveryPoint = 0;             ///< of the checkpoint
    Offset logStart = 0;                  ///< of the checkpoint
    Offset highWatermark = 0;             ///< of the checkpoint
    const JournaledPartition* journaled = nullptr; ///< what the journal adds; may be null
    bool abortedIndexed = true; ///< each N.txnindex is complete, and none means no aborted transaction
    bool checkAll = false;      ///< the first attempt ran into damage below the recovery point
};

struct LoadReport {
    std::uint64_t checkedBytes = 0;       ///< read and verified behind the recovery point
    std::uint64_t cutBytes = 0;           ///< torn, removed
    std::int64_t replayed = 0;            ///< batches put back from the journal
    Offset seenEnd = 0;   ///< behind the last whole batch that was cut off because one before it was not right
    bool damaged = false; ///< it ended further on than it does now
    bool empty = false;   ///< there was no segment
    Offset logStart = 0;  ///< where the log begins, if it reaches so far
};

/// Fills `core`, whose directory exists or is described by the journal, with what its files have. Any thread: nothing
/// of it is shared.
Result<LoadReport> readLog(LogCore& core, const LoadInput& input);
/// The rest, on the loop's thread: what the journal adds. Afterwards `core.pending` may hold operations: the caller
/// syncs the log before it empties the journal. Also batches that the segments have are written again: a sync may have
/// failed, and then the kernel takes pages for written that the disk never got; the next sync would not write them
/// either.
Result<void> replayJournal(LogCore& core, const LoadInput& input, LoadReport& report);
/// Writes what lies behind the recovery point once more, as it reads now, for the same reason: after a sync that is
/// known to have failed. Nothing may be pending.
Result<void> rewriteTail(LogCore& core);

} // namespace broker::storage
