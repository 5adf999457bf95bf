#pragma once
// Rebuilds a samsa.db that is damaged, empty or missing, from its spare copy and from what can still be read.

#include "models/base/error.h"

namespace models::store {

/// Sets the damaged file aside, puts a rebuilt one in its place, and leaves a report. If connections, locks or masks
/// would be lost, it fails and changes nothing, so that nothing runs unmasked or unlocked. The caller keeps other
/// programs from opening the file meanwhile.
Result<void> recoverProfile(const QString& databasePath);

} // namespace models::store
