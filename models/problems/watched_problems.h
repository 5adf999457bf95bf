#pragma once
// What a command learns from the window or `samsa watch` of the same profile. It blocks.

#include "models/problems/problem.h"

namespace models::series {
class History;
}

namespace models::problems {

/// A watcher saves its series twice a minute, and asks an idle cluster only rarely.
inline constexpr qint64 kJustStoppedMs = 3 * 60'000LL;

/// The open problems that history.db has under the key `cluster`, if Samsa is watching that cluster or has only just
/// stopped. The list is empty if they are older, belong to a cluster with another ID, or cannot be read.
QList<Problem> readWatchedProblems(series::History& history, const QString& cluster, const QString& clusterId,
                                   qint64 nowMs);

} // namespace models::problems
