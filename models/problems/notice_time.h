#pragma once
// How soon a judge can know of a problem.

#include "models/problems/problem.h"

namespace models::problems {

/// One look shows most problems. A group's trouble and a topic's silence look like a pause until they have lasted this
/// long.
inline qint64 noticedAfterMs(Problem::Kind kind) {
    constexpr qint64 kPauseMaxMs = 60'000;
    return kind <= Problem::Kind::Rebalancing || kind == Problem::Kind::Silent ? kPauseMaxMs : 0;
}

} // namespace models::problems
