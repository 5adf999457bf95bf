#pragma once
// Moments and lengths of time as people type them: the one reader for every field and command. Pure; any thread.

#include "models/base/error.h"

#include <QString>

namespace models {

/// As ms since 1970:
///   - "2 h ago", "90 min", "1h30m", "now"
///   - "14:00", "14:00:05", "2 pm": its last time before `nowMs`; "yesterday 14:00", "today", "monday 9:00": the last
///   Monday
///   - "2026-11-26 14:00[:05[.123]]", "2026-11-26", "26.11.2026 14:00", "11/26/2026 2:00 pm", "26 Nov 2026 14:00", with
///   Z, UTC or +01:00 after the clock; else in the zone of time_zone.h
///   - seconds, milliseconds, micro- and nanoseconds since 1970, told apart by their size
/// Invalid, with what is wrong and an example, for anything else. "04/05/2026" is Invalid, too: it is two days.
Result<qint64> parseMoment(const QString& text, qint64 nowMs);
Result<qint64> parseMoment(const QString& text); ///< now is now

/// A number since 1970 in seconds, milliseconds, micro- or nanoseconds, told apart by its size, as ms. Below 100
/// million it is milliseconds: such numbers are made up.
qint64 epochMs(qint64 number);

/// "90 s", "5 min", "2 h", "1 d", "1h30m", "0", as ms. Invalid, with what would do, for anything else.
Result<qint64> parseDuration(const QString& text);

/// "2026-11-26T14:00:05.123+01:00": the same moment wherever it is read. parseMoment() gives it back.
QString momentText(qint64 ms);

} // namespace models
