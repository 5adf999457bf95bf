#pragma once
// Every format cuts a time off, which keeps a lower bound true. An upper bound, as in "before 16:01" or "since at least
// 16:01", is rounded up first.

#include <QtGlobal>

namespace models::problems {

constexpr qint64 roundedUpToSecond(qint64 timeMs) {
    return (timeMs + 999) / 1000 * 1000;
}

constexpr qint64 roundedUpToMinute(qint64 timeMs) {
    return (timeMs + 59'999) / 60'000 * 60'000;
}

} // namespace models::problems
