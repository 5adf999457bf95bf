#pragma once
// The segments of a surveyed partition, and the rate at which it grows. Pure.

#include "models/compaction/partition_survey.h"
#include "models/topics/cleanup_settings.h"

namespace models::compaction {

using topics::CleanupSettings;
using topics::kNeverMs;

/// The offsets [first, next).
struct Segment {
    qint64 first = 0;
    qint64 next = 0;
    qint64 records = 0;
    double bytes = 0;
    qint64 oldestMs = -1; ///< Of its first batch, from which segment.ms counts.
    qint64 newestMs = -1;
};

struct Segments {
    QList<Segment> all;   ///< Oldest first. The last one is active, and may be empty.
    bool isKnown = false; ///< Every boundary comes from the broker's files.
};

/// Where the broker's files do not tell, it cuts as early as the settings in force could have.
Segments segmentsOf(const PartitionSurvey& survey, const CleanupSettings& inForce);

/// The bytes per second since the last compaction, or in the last hour if that is more.
double writeRateOf(const PartitionSurvey& survey, qint64 nowMs);

} // namespace models::compaction
