#pragma once
// tr() for this folder's free functions, and the wording that its sentences share.

#include "models/base/format.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

namespace models::diagnosis {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Diagnosis)
};

/// Whole seconds, and whole minutes from five on, because the measurements are no finer.
inline QString spanText(qint64 ms) {
    return format::duration(std::max<qint64>(1000, ms - ms % (ms < 300'000 ? 1000 : 60'000)));
}

/// Rounds a forecast or a rhythm to one unit, because the next figure would only be noise.
inline QString roundSpanText(qint64 ms) {
    constexpr qint64 kMinuteMs = 60'000, kHourMs = 60 * kMinuteMs;
    struct Rounding {
        qint64 belowMs, unitMs;
    };
    constexpr std::array<Rounding, 4> kRoundings{
        {{kMinuteMs, 10'000}, {15 * kMinuteMs, kMinuteMs}, {kHourMs, 5 * kMinuteMs}, {48 * kHourMs, kHourMs}}};
    const auto rounding = std::ranges::upper_bound(kRoundings, ms, {}, &Rounding::belowMs);
    const qint64 unitMs = rounding != kRoundings.end() ? rounding->unitMs : 24 * kHourMs;
    return format::duration(std::max(unitMs, (ms + unitMs / 2) / unitMs * unitMs));
}

/// The clock time, with the day if it was long ago.
inline QString momentText(qint64 timeMs, qint64 nowMs) {
    constexpr qint64 kHalfDayMs = 12 * 3'600'000;
    return nowMs - timeMs < kHalfDayMs ? format::clock(timeMs, false) : format::dayAndClock(timeMs, false);
}

/// Names up to three, and counts the others.
inline QString someNames(const QStringList& names) {
    const QString shown = names.mid(0, 3).join(u", ");
    return names.size() <= 3 ? shown : Text::tr("%1 and %2 more").arg(shown, format::count(names.size() - 3));
}

/// The count that chooses a plural form.
inline int plural(qint64 count) {
    return static_cast<int>(std::clamp<qint64>(count, 0, 2'000'000'000));
}

} // namespace models::diagnosis
