#pragma once
// Reads a few messages of a topic for a plan. Each function blocks for some seconds at most, so only workers call them.

#include "models/client/record_reader.h"
#include "models/sending/offset_range.h"

#include <functional>

namespace models::sending {

using RecordVisitor = std::function<void(const client::Record&)>;

/// Visits the first and the last messages of `ranges`, which must be sorted, in each partition. Both ends matter
/// because schemas and timestamps change over a topic's life. Returns whether every message was visited.
bool sampleBothEnds(client::RecordReader& reader, const QList<Range>& ranges, const RecordVisitor& visit);

/// Visits the newest messages of a topic. Fails if it has messages and none of them can be read.
Result<void> sampleNewest(const client::ClientConfig& config, const QString& topic, int partitionCount,
                          const RecordVisitor& visit);

/// Whether a reader may recover from this error of a partition by trying again.
bool isTemporary(const Error& error);

} // namespace models::sending
