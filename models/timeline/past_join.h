#pragma once
// Puts a group's reconstructed past before what was watched of it, so that one record tells both. Pure.

#include "models/timeline/timeline.h"

namespace models::timeline {

/// `past` must end about where the watching began, or later, and otherwise nothing changes. If it begins earlier than
/// `watched`, it takes the place of the time that it covers. If it lies within the watched time, it only adds the
/// members that came and went between two polls, and takes back what their commits were mistaken for.
void joinPast(GroupRecord& watched, const GroupRecord& past);

/// Where partitions ended by the timestamps of their messages, by topic and partition.
using PastEnds = QHash<QString, QList<Trail>>;

/// A partition's watched ends, with the points of `past` before them and in their breaks. Points that contradict what
/// was watched are left out.
Trail withGapsFilled(const Trail& watched, const Trail& past);

} // namespace models::timeline
