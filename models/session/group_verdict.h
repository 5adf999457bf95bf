#pragma once
// Inside models/session: derives a group's pace and verdict. Nothing here has a memory or a judgement of its own: the
// timeline says how the offsets have moved, and only an open problem makes a group stalled, stopped or lag-growing.

#include "models/problems/problem.h"
#include "models/session/group_snapshot.h"
#include "models/timeline/timeline.h"

#include <array>
#include <vector>

namespace models::session {

/// Fills in the pace, and every verdict that is no problem.
void deriveVerdict(Group& group, const timeline::Timeline& timeline, qint64 nowMs);
/// Gives each group the verdict of its open problem, unless its figures are stale.
void showProblems(GroupsSnapshot& groups, const QList<problems::Problem>& problems);

/// How a group keeps up, from samples of the last minute: (time in ms, lag, sum of committed offsets), oldest first.
/// Which way the lag goes is judged by the last twenty seconds: what grew before and falls now is catching up.
GroupPace paceOf(const std::vector<std::array<qint64, 3>>& samples, int members);
/// Messages a second by which the lag grew over the same time. It is 0 where that is not known yet.
double lagGrowth(const std::vector<std::array<qint64, 3>>& samples);

} // namespace models::session
