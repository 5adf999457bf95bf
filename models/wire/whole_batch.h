#pragma once
// A stored batch that a producer can send again as it is. Only its header is replaced then.

#include "embedded-broker/base/buffer.h"
#include "models/wire/record_cursor.h"

#include <QString>

namespace models::wire {

struct WholeBatch {
    int partition = 0;
    qint64 first = 0; ///< Its messages have the offsets [first, first + count).
    int count = 0;
    broker::Slice bytes;

    [[nodiscard]] qint64 next() const { return first + count; }
};

/// Whether the scan wants all of the batch, and a broker would take it from a producer. That excludes what compaction
/// has touched, timestamps of a broker, markers, and whatever librdkafka has read.
bool isWhole(const ScanBatch& batch);
/// As in compression.type. It needs a batch that isWhole().
QString codecNameOf(const ScanBatch& batch);
WholeBatch wholeCopyOf(const ScanBatch& batch);

} // namespace models::wire
