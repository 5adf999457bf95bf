#pragma once
// The functions that queries get besides SQLite's, or in their place:
// - `->` and `->>` give NULL for a value that is not JSON, so that one odd message does not end a query.
// - `moment` reads a time as people type it.
// - `sum` adds decimals exactly. It is in typed_functions.h, with the others that know about types.

#include "models/sql/connection.h"
#include "models/sql/findings.h"

namespace models::sql {

/// `findings` must outlive the connection.
void addFunctions(const Connection& connection, Findings& findings);

} // namespace models::sql
