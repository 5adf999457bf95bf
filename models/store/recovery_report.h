#pragma once
// Tells the user what a recovery of samsa.db has saved and lost. The report waits in the profile until one command and
// one window have shown it, because the program that recovers may be a script or the completion of a shell.

#include "models/base/error.h"

#include <QStringList>
#include <functional>

namespace models::store {

enum class Audience { Commands, Window };
/// From now on, `tell` gets a report that waits for this audience, whenever this program opens samsa.db. It runs on the
/// thread that opens the file. Call this before any thread does.
void tellRecoveries(Audience audience, std::function<void(const QString& text)> tell);

/// `aside` is empty if there was nothing to set aside.
Result<void> leaveRecoveryReport(const QString& databasePath, const QString& aside,
                                 const QStringList& incompleteTables);
void withdrawRecoveryReport(const QString& databasePath);
void deliverRecoveryReport(const QString& databasePath);

} // namespace models::store
