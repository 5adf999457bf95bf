#pragma once
// The words for a group's lag that need no history. Those for its cause are in models/diagnosis.

#include "models/session/snapshots.h"

#include <QString>

namespace models::groups {

/// "replay", "no offsets" or "past the end" for a group that has no lag to judge, and empty for any other.
QString specialStatusText(const session::Group& group);
/// Formats a lag in time without its qualifier: "12 s", "3 min" or "0 s". Empty when it is unknown.
QString lagTimeText(const Figure& timeLag);

} // namespace models::groups
