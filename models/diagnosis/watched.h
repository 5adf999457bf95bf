#pragma once
// A command looks at a group only briefly, so it adds what a watcher of the same profile has recorded.

#include "models/diagnosis/diagnosis.h"
#include "models/problems/problem.h"

namespace models::operations {
class Context;
}

namespace models::diagnosis {

/// As problems::readWatchedProblems(), for the command's cluster. It blocks.
QList<problems::Problem> watchedProblems(const operations::Context& context, const QString& clusterId, qint64 nowMs);

/// Adds the group's recorded loss, and its recorded problem if the diagnosis cannot tell yet.
void addWatchedProblems(Diagnosis& diagnosis, const QList<problems::Problem>& watched);

} // namespace models::diagnosis
