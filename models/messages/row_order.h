#pragma once
// Sorts messages by a column. It may decode every message, so it runs on a worker.

#include "models/messages/record_cells.h"

#include <atomic>

namespace models::messages {

/// Returns the row numbers in their new order, or nothing once `cancelled` is set. Numbers are compared as numbers and
/// come before text. Rows without a value come last in both directions, and equal ones are ordered by time.
QList<int> orderByColumn(const RowSet& rows, const Column& column, bool descending, const std::atomic<bool>& cancelled);

/// Keeps each partition in offset order, whatever its timestamps say, and merges the partitions by time.
QList<int> orderAsWritten(const RowSet& rows);

} // namespace models::messages
