#pragma once
// Who gets the messages of a replay, for its plan. Pure.

#include "models/operations/change.h"
#include "models/replay/facts.h"
#include "models/wire/all_groups.h"

namespace models::replay {

/// The plan's warning if a topic's messages go to that topic. The window shows the readers in its place.
QString sameTopicWarning();

/// The groups that have offsets or members in the target topics: first those in which the messages failed. If some
/// groups may be missing, the last entry says so.
QList<operations::Affected> readersOf(const QList<Prepared>& parts, const wire::AllGroups& groups);

/// "1 message will be sent to orders again." The readers say who gets it a second time.
QString headlineOf(const QList<Prepared>& parts, const QString& cluster, const wire::AllGroups& groups);

} // namespace models::replay
