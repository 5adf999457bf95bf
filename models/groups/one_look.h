#pragma once
// What one snapshot tells about a group, for commands that do not watch it. Pure.

#include "models/diagnosis/diagnosis.h"
#include "models/diagnosis/group_status.h"
#include "models/session/group_snapshot.h"

namespace models::groups {

/// One look shows no trend, so it is Unknown for a group that has members and has left messages waiting.
diagnosis::Cause causeAtOneLook(const session::Group& group, qint64 nowMs);

/// `watched` has the open problems that a watcher has saved. They give the status, unless the look contradicts them.
diagnosis::GroupStatus statusAtOneLook(const session::Group& group, const QList<problems::Problem>& watched,
                                       qint64 nowMs);

} // namespace models::groups
