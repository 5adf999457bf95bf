#pragma once
// Makes a change that deletes messages undoable. It saves them as a backup in the profile first, and its undo restores
// that backup.

#include "models/operations/operation.h"

namespace models::backup {

inline constexpr int kCopyDays = 7;

operations::Change withCopy(const operations::Change& change);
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
