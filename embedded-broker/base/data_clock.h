#pragma once
// How old stored data is. The lab's clock ages the data and leaves the wall clock alone, because clients stamp records
// with real time.

#include "embedded-broker/base/ids.h"

#include <vector>

namespace broker {

struct ClockJump {
    WallMs atMs = 0;
    std::int64_t byMs = 0;
    bool operator==(const ClockJump&) const = default;
};

struct DataClock {
    std::vector<ClockJump> jumps;

    /// `stamp`, moved back by the jumps that came after it. Compare the result with the wall clock.
    [[nodiscard]] WallMs aged(WallMs stamp) const {
        WallMs result = stamp;
        for (const auto& jump : jumps)
            if (stamp >= 0 && stamp <= jump.atMs)
                result -= jump.byMs;
        return result;
    }
};

} // namespace broker
