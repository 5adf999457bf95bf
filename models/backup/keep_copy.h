#pragma once
// Makes a change that deletes messages undoable. It saves them as a backup in the profile first, and its undo restores
// that backup.

#include "models/operations/operation.h"

namespace models::backup {

inline constexpr int kCopyDays = 7;

/// Makes the change keep a copy whatever its size, or keep none.
operations::Change withCopyChoice(const operations::Change& change, bool keepsCopy);
/// The same by the options of copyParameters(). Without them, it returns the change itself.
Result<operations::Change> withCopyChoice(const operations::Change& change, const operations::Arguments& arguments);
/// The change that a plan makes, apart from its copy.
operations::Change withoutCopyChoice(const operations::Change& change);
/// --keep-copy and --no-copy.
QList<operations::Parameter> copyParameters();
/// Gives these options to an operation that can delete messages.
void addKeepCopyOption(operations::Operation& operation);
/// Makes the undo of a change with a copy give settings such as "retention.ms=-1" to its topics. Invalid for any other.
Result<operations::Change> undoWithSettings(const operations::Change& undo, const QStringList& settings);
/// Lets the pipeline keep or offer a copy in each plan that deletes messages or shortens a retention.
void provideCopyOffer(operations::Backends& backends);

struct KeptCopy {
    QString place;
    qint64 keptMs = 0;
    qint64 expiresMs = 0;
    QString unaskedOf = {}; ///< The key of its cluster, unless the user has asked for the copy.
};
/// Oldest first. It deletes those that have expired, and blocks.
QList<KeptCopy> keptCopies();

} // namespace models::backup
