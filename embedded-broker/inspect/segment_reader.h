#pragma once
// Reads the segment files of Samsa and Apache Kafka, for samsa-dump-log and the lab. It never writes. The calls block.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/protocol/record_batch.h"

#include <functional>

namespace broker::inspect {

/// Bytes that are not a whole batch.
struct SegmentDamage {
    std::uint64_t position = 0;
    std::string text;
    bool isTruncated = false; ///< The file ends inside a batch, as it may while a broker writes it.
};

using BatchVisitor = std::function<bool(const protocol::RecordBatchView& batch, std::uint64_t position)>;

/// Visits the batches from `position` on until `visit` returns false. It does not verify their checksums.
Result<std::optional<SegmentDamage>> readBatches(File& file, std::uint64_t position, const BatchVisitor& visit);

/// Returns the position of a batch at or before `offset`, by the segment's index. Returns zero if that is of no help.
std::uint64_t positionBefore(Disk& disk, File& segment, Offset baseOffset, Offset offset);

/// "commit", "abort", "leader change" and so on.
std::string_view controlName(const protocol::RecordView& record);

/// One line. Records of internal topics are decoded, with their secrets as ***. Of other topics it gives the sizes of
/// keys and values, or their text if `values` is set.
std::string describeRecord(const protocol::RecordView& record, const protocol::RecordBatchView& batch,
                           const std::string& topic, bool values);

} // namespace broker::inspect
