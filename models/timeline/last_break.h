#pragma once

#include "models/timeline/timeline.h"

namespace models::timeline {

/// The timeline's last reading before its last break, or 0. A process that was killed, or that still runs, has saved
/// its problems and series up to a later time.
inline qint64 lastReadingBeforeBreakMs(const Timeline& timeline) {
    return timeline.breakMs == 0 ? 0 : 2 * timeline.breakMs - timeline.resumedMs;
}

} // namespace models::timeline
