#pragma once
// Inside models/activity: finds the breaks in which the offsets moved far more or less than the timestamps count, as
// when producers deliver late after a broker's outage. The offsets win. Pure.

#include "models/series/pieces.h"

namespace models::activity {

/// Whether a count exceeds another by more than the clocks and polls can explain.
bool isFarMore(double messages, double others);
/// Whether far more messages lie within a poll's time of this moment than before or after it. Neither a poll nor a
/// commit then tells on which side of it they belong.
bool hasBurstAt(const series::Pieces& pieces, qint64 timeMs);

/// `stamped` is what the timestamps count, and `watched` is the session's series of the same partitions. The result has
/// an Approximate piece for a break in which next to nothing arrived, and an Unwatched one where it is not known when
/// messages did.
series::Pieces misdatedTimes(const series::Pieces& stamped, const series::Pieces& watched);
/// `written`, with those times corrected or unknown.
series::Reconstruction withoutMisdated(series::Reconstruction written, const series::Pieces& watched);

} // namespace models::activity
