#pragma once
// Inside models/session: how fast a partition is written to now, from its part of the timeline. Pure.

#include "models/timeline/timeline.h"

namespace models::session {

/// The offsets a second, or NaN if that is not known. The slower the partition is, the further back the measurement
/// reaches, up to ten minutes. The rate is 0 once messages have stayed away for much longer than they usually do.
/// Samsa has watched without a break since `resumedMs`.
double currentRate(const timeline::Trail& ends, qint64 resumedMs);

/// The bytes that each new offset adds to the log, or -1.
inline double bytesPerWrite(const timeline::Log& log) {
    return log.bytesPerNewOffset > 0 ? log.bytesPerNewOffset : log.bytesPerOffset;
}

} // namespace models::session
