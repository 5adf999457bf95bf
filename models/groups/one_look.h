#pragma once
// What one snapshot tells about a group, for commands that do not watch it. Pure.

#include "models/diagnosis/diagnosis.h"
#include "models/session/group_snapshot.h"

namespace models::groups {

/// One look shows no trend, so it is Unknown for a group that has members and has left messages waiting.
diagnosis::Cause causeAtOneLook(const session::Group& group, qint64 nowMs);

} // namespace models::groups
