#pragma once
// What retention and compaction remove from the messages that a survey saw, and when at the earliest. The broker's own
// rules decide it (log_rules.h). A time holds if writes stop, and if they go on no faster than so far. Pure.
//
// In each function, `inForce` has cut the segments that exist, and `wanted` is asked about.

#include "models/compaction/segments.h"

#include <compare>

namespace models::compaction {

/// When something happens at the earliest. An earlier one compares as less.
struct Due {
    enum class Kind {
        At,              ///< After `inMs`.
        AfterWrite,      ///< As soon as a new message rolls the active segment.
        NotWithinAYear,  ///< At the current write rate.
        NothingToRemove, ///< There is no message to which it could happen.
        Never,           ///< The settings do not allow it.
    };
    qint64 inMs = kNeverMs; ///< It is 0 for AfterWrite.
    Kind kind = Kind::Never;
    /// It also does happen then, in the broker's next round, unless other messages are written meanwhile.
    bool isCertain = false;

    [[nodiscard]] bool isNow() const { return kind == Kind::At && inMs == 0; }
    auto operator<=>(const Due&) const = default;
};

/// "now", "any time", "in 4 min", "after a write", "not within a year", "nothing to remove" or "never". A time is
/// rounded down.
QString dueText(const Due& due);

struct RetentionForecast {
    /// What is beyond the limits now. It is an upper bound unless `next` is certain.
    double records = 0;
    double bytes = 0;
    Due next;
};

/// Its time also holds where the segments are unknown.
RetentionForecast forecastRetention(const PartitionSurvey& survey, const CleanupSettings& inForce,
                                    const CleanupSettings& wanted, qint64 nowMs);
RetentionForecast forecastRetention(const QList<PartitionSurvey>& surveys, const CleanupSettings& inForce,
                                    const CleanupSettings& wanted, qint64 nowMs);

/// What keeps compaction from removing all that it could.
struct Holds {
    bool openTransaction = false; ///< One that began in a closed segment.
    bool minLag = false;
    bool activeSegment = false; ///< It is not named if min.compaction.lag.ms waits longer.
    bool dirtyRatio = false;    ///< In an estimated forecast, it is only possible.

    [[nodiscard]] bool any() const { return openTransaction || minLag || activeSegment || dirtyRatio; }
};

/// Compaction removes earlier versions of keys, tombstones past their deadline, and messages without a key.
struct CompactionForecast {
    double removableRecords = 0; ///< What a run would remove now, whatever the dirty ratio.
    double eventualRecords = 0;  ///< What it removes once nothing holds it back.
    double eventualBytes = 0;
    Due next;     ///< The first run that can remove a message.
    Due finished; ///< The run that removes the last of `eventualRecords`.
    Holds holds;
    bool isEstimated = false; ///< The segments or the cleaner's progress had to be guessed.
};

CompactionForecast forecastCompaction(const PartitionSurvey& survey, const CleanupSettings& inForce,
                                      const CleanupSettings& wanted, qint64 nowMs);
CompactionForecast forecastCompaction(const QList<PartitionSurvey>& surveys, const CleanupSettings& inForce,
                                      const CleanupSettings& wanted, qint64 nowMs);

} // namespace models::compaction
