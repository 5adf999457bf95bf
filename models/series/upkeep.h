#pragma once
// Keeps history.db within its limits of age and size. Inside models/series, on the database's thread.

#include "models/series/history.h"

namespace models::series {

Result<bool> isNearlyFull(store::Connection& connection, const History::Limits& limits);
/// Folds the journals, thins the blocks that are due, deletes what is too old or too much, and returns the size in
/// bytes. It may delete rows of the table `series`.
Result<qint64> keepUp(store::Connection& connection, const History::Limits& limits, qint64 nowMs);

} // namespace models::series
