#pragma once
// The problems of a cluster in history.db. These functions run on the database's thread.

#include "models/problems/problem.h"
#include "models/store/database.h"

namespace models::problems {

/// Of the problems that have ended, a cluster keeps this many.
inline constexpr qsizetype kEndedProblemsMax = 5000;

/// Adds the problems, or replaces those with the same IDs.
Result<void> writeProblems(store::Connection& connection, const QString& cluster, const QList<Problem>& problems);
Result<void> deleteProblem(store::Connection& connection, const QString& cluster, qint64 id);
Result<QList<Problem>> readOpenProblems(store::Connection& connection, const QString& cluster);
/// Deletes the oldest problems beyond the limit, and returns the others, by their ends. It leaves out the kinds that
/// only a newer Samsa knows.
Result<QList<Problem>> readProblems(store::Connection& connection, const QString& cluster);

} // namespace models::problems
