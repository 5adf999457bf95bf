#pragma once
// The tables that describe a cluster. Each holds what a command such as `samsa group list` prints.

#include "models/sql/connection.h"
#include "models/sql/reads.h"

namespace models::sql {

/// False if `name` is not among clusterTableNames().
Result<bool> addClusterTable(const Connection& connection, Reads& reads, const QString& name);

} // namespace models::sql
