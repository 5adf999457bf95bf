#pragma once
// Inside models/diagnosis: consumers that let messages wait on purpose. The consumer of a retry topic reads each one
// after a fixed delay, and a sink connector commits a partition only when it has filled a file. Pure.

#include "models/diagnosis/troughs.h"

namespace models::diagnosis {

/// Sets the reader's `batch`, `dueMs` and `delayMs`.
void measurePacing(const History& history, Reader& reader);

/// Whether the partition waits for no more than its next batch.
bool fillsBatch(const Reader& reader, const PartitionHistory& partition, qint64 nowMs);

/// Whether the age at which the reader commits messages has stayed the same during the `episode`, for long enough to
/// call it a delay.
bool keepsDelay(const Reader& reader, Troughs episode);
/// Whether the lag may have grown between these troughs only because more was written during a fixed delay.
bool mayKeepDelay(const Reader& reader, Troughs troughs);

} // namespace models::diagnosis
