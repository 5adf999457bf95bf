#pragma once
// Imports from a pipe. A pipe may not give the same lines twice, so its input is kept in the profile while it is being
// sent, unless its content may not be stored. Importing that file continues the import. ReplayStore removes it when
// the import is done or forgotten. All functions block.

#include "models/replay/facts.h"

namespace models::replay {

/// An unfinished import's input is removed after this time. The target forgets the position by then, too.
inline constexpr int kInputKeptDays = 7;

/// Whether the file is this process's copy of its standard input, or was that of an earlier process.
bool isPipedInput(const QString& file);

/// Whether an unfinished import is so old that its input and its digests are removed.
bool hasInputExpired(const StoredReplay& stored);

/// Copies the input of a planned import to ReplayStore::inputPath(), if it may be stored.
Result<void> keepInput(const Prepared& prepared, ReplayStore& store);
/// Deletes the input that an import has kept, if any.
Result<void> withholdInput(const StoredReplay& stored, const ReplayStore& store);
/// Removes the inputs that have expired, and those that belong to no unfinished import.
void removeOldInputs(ReplayStore& store);
/// If the order's file is a kept input, this makes the order continue its import, with the options that it began with.
Result<void> continueKeptInput(Order& order, ReplayStore& store);

/// How far an import has come, in lines or whatever else its file consists of.
struct ArrivedLines {
    qint64 count = 0;     ///< This many have arrived, beginning with the first.
    bool isExact = false; ///< Otherwise some of the following ones may have arrived, too.
    bool isFromTarget = false;

    [[nodiscard]] bool isNothing() const { return count == 0 && isExact; }
};
/// What this computer has noted, which may be behind after a crash or a failure.
ArrivedLines arrivedLines(const StoredReplay& stored);
/// Asks the target, which knows exactly how far a transactional import has come.
ArrivedLines arrivedLines(const StoredReplay& stored, const client::ClientConfig& target);
/// "Lines 1 to 212 arrived. The others did not."
QString describe(const ArrivedLines& arrived, formats::Framing framing);

/// One sentence on how to continue an unfinished import from a pipe.
QString howToContinuePiped(const StoredReplay& stored, const ReplayStore& store);
/// Says how far an unfinished import has come, and how to continue it.
QString adviceForUnfinished(const StoredReplay& stored, const ArrivedLines& arrived, formats::Framing framing,
                            const ReplayStore& store);

} // namespace models::replay
