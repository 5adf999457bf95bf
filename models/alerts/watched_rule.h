#pragma once
// A rule, and all that is known about it now.

#include "models/alerts/alert.h"
#include "models/alerts/event.h"
#include "models/alerts/reading.h"

#include <QMap>

namespace models::alerts {

struct WatchedRule {
    Alert alert;
    qint64 silencedUntilMs = 0;   ///< 0 = not silenced
    Status notified = Status::Ok; ///< what people were last told: Ok, Firing or Unknown
    Reading reading = {};
    qint64 unknownSinceMs = 0;       ///< 0 = the value is known, or the cluster is not connected
    std::optional<qint64> peak = {}; ///< of brokers down, since the alert fired
    /// For a pattern, the alert of each matching group, or of each matching topic that is silent, by name. These fire
    /// and resolve on their own; the pattern's `alert` stays quiet, and its `reading` sums theirs up.
    QMap<QString, WatchedRule> matches = {};

    /// Firing, Unknown, Pending or Ok. A pattern has the gravest status of its groups.
    [[nodiscard]] Status status() const;
    /// An event with the current reading.
    [[nodiscard]] Event toEvent(const QString& cluster, Status eventStatus, qint64 nowMs) const;
    /// Replaces the limit and the duration. Whatever is firing stays so until it is seen to end.
    void setRule(const Rule& rule);
    /// For a pattern: adds what matches now, reads all matches, and drops those that are gone and resolved.
    void readMatches(const session::ClusterSession& session, qint64 nowMs);
};

} // namespace models::alerts
