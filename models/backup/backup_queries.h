#pragma once
// The queries of `samsa backup`, which the window uses too.

#include "models/operations/operation.h"

namespace models::backup {

/// The sections "places" and "copies". Each row's key is its place.
Result<operations::Answer> backupStatus(const operations::Arguments& arguments, operations::Context& context);
/// It takes PLACE and a passphrase.
Result<operations::Answer> verifyBackup(const operations::Arguments& arguments, operations::Context& context);
/// Whether an answer of verifyBackup() names a damaged or missing file, and not only gaps.
bool hasFoundDamage(const operations::Answer& verified);

operations::Change forgettingOf(const QString& place);
/// "orders: 1,204 messages"
QString contentOfCopy(const QString& place);
operations::Change deletionOfCopy(const QString& place);

} // namespace models::backup
