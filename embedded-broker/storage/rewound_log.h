#pragma once
// A rewind takes back batches that connected producers know as acknowledged, so their next sequence does not follow
// the log's last one. The batches that remain still identify retries. Every replica can tell these producers from the
// others by the leader epoch of their last batch.

#include "embedded-broker/storage/log.h"

namespace broker::storage {

/// A producer whose last batch is older than this leader epoch may skip sequences. 0 means that there was no rewind.
void setRewindEpoch(Log& log, LeaderEpoch epoch);
/// Whether the log knows which sequence must come next from this producer.
[[nodiscard]] bool knowsNextSequence(const Log& log, ProducerId producer);

} // namespace broker::storage
