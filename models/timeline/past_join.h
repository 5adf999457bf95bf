#pragma once
// Puts a group's reconstructed past before what was watched of it, so that one record tells both. Pure.

#include "models/timeline/timeline.h"

namespace models::timeline {

/// `past` must end about where the watching began, or later. Otherwise, or if it reaches no further back than
/// `watched`, nothing changes. Whatever has happened since the watching began stays as it was watched.
void joinPast(GroupRecord& watched, const GroupRecord& past);

/// The points of `earlier` that lie before `seamMs` and do not contradict `later`, and then the rest of `later`.
Trail joinedTrail(const Trail& earlier, const Trail& later, qint64 seamMs);

} // namespace models::timeline
