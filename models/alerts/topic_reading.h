#pragma once
// The readings of the rule `silent`. They say what is known of a topic without a problem; problem_reading.h has the
// rest. No I/O.

#include "models/alerts/reading.h"

namespace models::alerts {

/// For a connected session.
Reading topicReading(const Rule& rule, const session::ClusterSession& session, qint64 nowMs);

/// Counts the silent topics among a pattern's matches. The session has a snapshot of its topics.
Reading topicPatternReading(const Rule& rule, const QList<std::pair<QString, Reading>>& matches,
                            const session::ClusterSession& session, qint64 nowMs);

} // namespace models::alerts
