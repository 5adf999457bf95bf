#pragma once
// Reduces the first records of a stored batch to hashes, so that the check-up never sees a key or a value.

#include "embedded-broker/inspect/observation.h"
#include "embedded-broker/protocol/record_batch.h"

namespace broker::inspect {

/// Returns the bits of the partitioners that put `key` into `partition`.
unsigned partitionersOf(Bytes key, PartitionIndex partition, std::int32_t partitionCount);

/// Fills `records` and `keys` of an observation whose `partition` and `partitionCount` are set.
void sampleBatch(const protocol::RecordBatchView& batch, Observation& observation);

} // namespace broker::inspect
