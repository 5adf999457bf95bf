#pragma once
// Offsets and times since 1970 are both plain numbers, so one is easily given for the other. Taken as an offset, a time
// would mean the end of the partition. Pure; any thread.

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/reason.h"

#include <optional>

namespace models {

/// The time that `number` stands for, if it cannot be an offset because it is beyond `end`. A number that gives no
/// plausible time, such as 999999999, remains an offset.
inline std::optional<qint64> timeBeyondEnd(qint64 number, qint64 end) {
    constexpr qint64 kYear2011Ms = 1'293'840'000'000, kYear2100Ms = 4'102'444'800'000;
    const qint64 ms = number > end ? parseMoment(QString::number(number)).value_or(0) : 0;
    return ms >= kYear2011Ms && ms < kYear2100Ms ? std::optional(ms) : std::nullopt;
}

/// Refuses such a number. `timeOption` is the option that takes a time instead, if there is one.
inline Result<void> checkIsNoTime(qint64 number, qint64 end, const QString& timeOption = {}) {
    const auto ms = timeBeyondEnd(number, end);
    if (!ms)
        return {};
    const QString why = Reason::tr("%1 is beyond the last offset, and looks like the time %2")
                            .arg(QString::number(number), format::dateTime(*ms));
    return fail(ErrorCode::Invalid, {},
                timeOption.isEmpty() ? why : Reason::tr("%1 (give a time with %2)").arg(why, timeOption));
}

} // namespace models
