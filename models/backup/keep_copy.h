#pragma once
// Makes a change that deletes messages undoable. It saves them as a backup in the profile first, and its undo restores
// that backup.

#include "models/operations/operation.h"

namespace models::backup {

inline constexpr int kCopyDays = 7;

operations::Change withCopy(const operations::Change& change);
/// Makes the undo of a change with a copy give settings such as "retention.ms=-1" to its topics. Invalid for any other.
Result<operations::Change> undoWithSettings(const operations::Change& undo, const QStringList& settings);
/// Refused if retention would delete all that this undo brings back to a topic, unless the user chose that retention.
Result<void> checkUndoLasts(const operations::Plan& plan);
/// Gives --keep-copy to an operation that can delete messages.
void addKeepCopyOption(operations::Operation& operation);
/// Lets the pipeline offer a copy in each plan that deletes messages or shortens a retention.
void provideCopyOffer(operations::Backends& backends);

struct KeptCopy {
    QString place;
    qint64 keptMs = 0;
    qint64 expiresMs = 0;
};
/// Oldest first. It deletes those that have expired, and blocks.
QList<KeptCopy> keptCopies();

} // namespace models::backup
