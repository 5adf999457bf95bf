#pragma once
// Compares the end of a group's last span with what __consumer_offsets holds now.

#include "models/past/group_log.h"
#include "models/past/offsets_walk.h"

namespace models::past {

/// Drops the last span after a rewind. Shortens it if it ended in the cluster's future, which happens where this
/// computer's clock is ahead. `positions` must end with the offset after its `toMs`. Returns whether it has changed.
Result<bool> correctEnd(QList<GroupSpan>& spans, const std::shared_ptr<wire::OffsetsTopic>& topic,
                        const wire::GroupRecordFilter& filter, const wire::OffsetsTopicPositions& positions,
                        Budget& budget);

} // namespace models::past
