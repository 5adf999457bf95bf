#pragma once
// Reads what is left of a damaged database.

#include "models/store/statement.h"

namespace models::store {

/// Opens the file so that a truncated one can be read, too. Returns null if not even its header is left.
sqlite::Handle openDamaged(const QString& path);

/// Copies every row that can still be reached into the table of the same name in `to`. Returns whether those were all
/// rows. `damaged` may be null. It fails only if `to` cannot be written.
Result<bool> salvageTable(sqlite3* damaged, const QString& table, sqlite3* to);

} // namespace models::store
