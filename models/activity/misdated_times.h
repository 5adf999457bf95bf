#pragma once
// Inside models/activity: finds the times in which watched offsets contradict what the timestamps count, as when
// producers write old timestamps, or deliver late after a broker's outage. The offsets win. Pure.

#include "models/past/topic_log.h"

namespace models::activity {

/// Why a misdated time is not exact, as a clause that can follow "because".
QString whyMisdated();

/// Whether a count exceeds another by more than the clocks and polls can explain.
bool isFarMore(double messages, double others);

/// `stamped` is what the timestamps count, and `watched` is the session's series of the same partitions. `log` is their
/// topic, or null if they have several. The result has an Approximate piece for a time in which next to nothing
/// arrived, and an Unwatched one where it is not known when messages did.
series::Pieces misdatedTimes(const series::Pieces& stamped, const series::Pieces& watched,
                             const past::TopicLog* log = nullptr);
/// `written`, with those times corrected or unknown.
series::Reconstruction withoutMisdated(series::Reconstruction written, const series::Pieces& watched,
                                       const past::TopicLog* log = nullptr);

} // namespace models::activity
