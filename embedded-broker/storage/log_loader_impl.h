#pragma once
// Inside the loader: log_loader.cpp reads a directory, log_loader_swaps.cpp ends a compaction that was under way,
// log_loader_recovery.cpp looks at what lies behind the recovery point, log_loader_journal.cpp puts the journal's part
// back, log_loader_aborted.cpp reads the index of aborted transactions.

#include "embedded-broker/storage/log_loader.h"

#include <optional>
#include <set>
#include <string_view>

namespace broker::storage {

inline constexpr std::uint64_t kRecoveryChunkBytes = 1U << 20;

/// "00000000000000000042.log" with ".log" -> 42
std::optional<Offset> offsetOf(std::string_view name, std::string_view suffix);
/// Offset behind the last batch of a segment that is known to be whole.
Result<Offset> endOfWhole(LogCore& core, Segment& segment);
/// Brings in compacted segments that were complete when the process died.
Result<void> completeSwaps(LogCore& core);
/// Checks what lies behind the recovery point, or all of the log if `input` says so; cuts at the first byte that is not
/// right.
Result<void> recoverSegments(LogCore& core, Offset recoveryPoint, const LoadInput& input, LoadReport& report);
/// The aborted transactions of the segments with an N.txnindex. One that does not fit the batches is made again from
/// them. Not `complete`: one that is there may lack some, and one that is not there all. After the log's end is known.
Result<void> readAborted(LogCore& core, const std::set<Offset>& indexes, bool complete);

} // namespace broker::storage
