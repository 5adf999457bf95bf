#pragma once
// How the list of a group's former members is kept short. Pure.

#include "models/timeline/timeline.h"

namespace models::timeline {

inline constexpr qsizetype kDeparturesMax = 100;

/// Removes what is too many. A crash loop gives up older restarts from its middle, so that its start and the members
/// before it stay. Otherwise the oldest departure goes.
void limitDepartures(QList<Member>& departed);

} // namespace models::timeline
