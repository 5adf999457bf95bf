#pragma once
// Which open problems a rule covers, and whether they have lasted long enough. It does no I/O.

#include "models/alerts/announcements.h"

namespace models::session {
class ClusterSession;
}

namespace models::alerts {

/// What one evaluation of the rules reads.
struct Round {
    const session::ClusterSession& session;
    const Announcements& announcements;
    qint64 nowMs = 0;
    qint64 firstRoundMs = 0; ///< A record that was last seen before this time has not been confirmed.
    qint64 resumedMs = 0;    ///< The first round after the last break, such as a sleep.
};

/// The rule's alerts, in the order of WatchedRule::alerts. A pattern with a wildcard skips abandoned groups, and the
/// subjects that have a more specific rule of the same kind. It skips nothing if the limit defines the problem.
QList<Alert> alertsOf(const Rule& rule, const Round& round);

} // namespace models::alerts
