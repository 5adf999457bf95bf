#pragma once
// The functions that queries get besides SQLite's, or in their place:
// - `->` and `->>` give NULL for a value that is not JSON, so that one odd message does not end a query.
// - `sum` adds decimals exactly.
// - `moment` reads a time as people type it.

#include "models/sql/connection.h"

namespace models::sql {

/// `hasLongNumbers` is set when a function returns a number as text, and `closedField` to the reason
/// why a wrapped field could not be opened. Both must outlive the connection.
void addFunctions(const Connection& connection, bool& hasLongNumbers, QString& closedField);

} // namespace models::sql
