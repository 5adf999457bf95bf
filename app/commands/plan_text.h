#pragma once
// A plan and its result as text for people. Both are safe for a terminal.
//
//     Reset offsets of billing (cluster dev)
//     Up to 30 messages will be read again.
//       orders-0  30 -> 0  30 read again
//     Undo restores the current offsets if the group has not read since.

#include "models/changes/pipeline.h"

namespace app::commands {

/// The number of lines in which an ordinary plan fits.
inline constexpr qsizetype kPlanLinesMax = 10;

/// Without `withDetails`, the plan lacks its details, its assumptions, its routine rows and the equivalent command, and
/// its table is cut to fit kPlanLinesMax. It always has every harm, loss, warning and consequence, everyone who is
/// affected, and how it is undone, so a plan with many of those is longer.
QString planText(const models::operations::Plan& plan, const models::operations::ClusterInfo& cluster,
                 bool withDetails = false);

/// One line that says what was done, and which command undoes it.
QString resultText(const models::operations::Plan& plan, const models::changes::Applied& applied,
                   const models::operations::ClusterInfo& cluster);

} // namespace app::commands
