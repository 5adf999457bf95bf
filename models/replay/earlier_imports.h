#pragma once
// How an import relates to unfinished ones whose input was not exactly the same. Files and pipes are treated alike: an
// import keeps the digests of its lines until it is done. An input that begins with the lines that were sent continues
// it, and any other that repeats them is a harm. Of a finished import, one digest remains. All functions block.

#include "models/replay/facts.h"

namespace models::replay {

/// The unfinished imports into the order's topic that no process is running, newest first. They may be on any cluster.
Result<QList<StoredReplay>> unfinishedImports(const Order& order, ReplayStore& store);
/// Whether the plan's input begins with the lines that `earlier` has sent.
bool beginsWithSentLines(const Prepared& prepared, const StoredReplay& earlier, const ReplayStore& store);
/// Finds what a new import would repeat of unfinished ones. It replaces an unfinished import of the same file.
QList<Finding> checkUnfinishedImports(Prepared& prepared, ReplayStore& store);
/// For CopyDecisions::inputDigest.
QString inputDigestOf(const FileFacts& file, qint64 lines);
/// Finds the harm if a new import begins with all lines of a finished one into the same topic.
QList<Finding> checkFinishedImports(const Prepared& prepared, ReplayStore& store);

/// Makes the plan's input that of the stored import, whose first `linesSent` lines have arrived. ChangedMeanwhile if
/// one of them differs, which a plan cannot know while a crash has left a transaction open.
Result<void> adoptInput(const Prepared& prepared, qint64 linesSent, ReplayStore& store);

} // namespace models::replay
