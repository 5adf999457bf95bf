#pragma once
// The period that a group's page and its report show. These are pure functions.

#include "models/activity/group_events.h"

namespace models::activity {

/// The period of a group without an incident, unless the group is younger.
inline constexpr qint64 kUsualPeriodMs = 6 * 3'600'000;

/// Each is 0 if it is not known.
struct GroupDates {
    qint64 unreadSinceMs = 0; ///< The oldest unread message dates a problem that began before Samsa watched.
    qint64 knownSinceMs = 0;  ///< The past has been read, and has no lag before this time.
};

/// Where the period begins: a quarter of the incident's length before the incident, or else at the start of a young
/// group. The incident is the oldest open problem, or else the last one that ended in the usual period. `events` are
/// oldest first. Returns 0 for the usual period.
qint64 periodStartMs(const QList<GroupEvent>& events, const GroupDates& dates, qint64 nowMs);

} // namespace models::activity
