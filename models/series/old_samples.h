#pragma once
// Converts the table `sample`, in which schema 1 kept means at five resolutions, into blocks. A full file has millions
// of rows, so each series is converted when it is first read, and the rest a little at a time.
// Inside models/series, on the database's thread.

#include "models/store/database.h"

namespace models::series {

Result<bool> hasOldSamples(store::Connection& connection);
/// Converts these series of the cluster.
Result<void> convertOldSamples(store::Connection& connection, const QString& cluster, const QList<qint64>& ids);
/// Converts as many series as take a fraction of a second.
Result<void> convertSomeOldSamples(store::Connection& connection);

} // namespace models::series
