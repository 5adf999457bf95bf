#pragma once
// The header pills of the topic list about the health of its partitions. Pure.

#include "models/session/snapshots.h"
#include "ui/shell/page.h"

namespace ui::topics {

/// Each pill links to the list, filtered to the topics that it counts. Unless `listsInternal`, partitions of internal
/// topics are counted separately, so that no count exceeds the number of partitions shown beside it. If no
/// partition has a problem, and the login `seesAll` of them, one pill says so.
QList<shell::Pill> problemPills(const models::session::TopicsSnapshot& topics, const QString& cluster,
                                bool listsInternal, bool seesAll);

} // namespace ui::topics
