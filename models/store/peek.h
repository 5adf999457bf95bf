#pragma once
// A quick look into a database, for commands that usually find nothing there and must start fast.

#include <QString>

namespace models::store {

/// True only if it is certain that the table has no rows, which includes a file or table that was never created. Unlike
/// Database::open(), it neither checks nor migrates the file. It blocks.
bool isKnownEmpty(const QString& path, const char* table);

} // namespace models::store
