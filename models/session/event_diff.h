#pragma once
// Inside models/session: what happened, from two looks at the same cluster. Pure.

#include "models/session/event_log.h"
#include "models/session/snapshots.h"

namespace models::session {

/// Events between two snapshots, in the order of a story: brokers, elections, in-sync sets. Nothing when there is no
/// `before`.
QList<Event> eventsBetween(const BrokersSnapshot* brokersBefore, const BrokersSnapshot& brokersAfter, const TopicsSnapshot* topicsBefore,
    const TopicsSnapshot& topicsAfter, qint64 nowMs);
QList<Event> groupEventsBetween(const GroupsSnapshot* before, const GroupsSnapshot& after, qint64 nowMs);
// Neither reports what has vanished, because snapshots do not show why it did. VisibilityTracker finds that out.
// New, deleted and grown topics are changes, which models/inventory records.

/// Replaces many events of one kind with one event that counts them, so that they do not bury the others.
QList<Event> gathered(const QList<Event>& events);

} // namespace models::session
