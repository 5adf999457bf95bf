#pragma once
// The health of a cluster for those who get only the figures. Pages show a limited login a notice beside them instead.

#include "models/session/cluster_health.h"

namespace models::session {

/// If topics may be hidden from the login, no count of partitions is exact, and the level is not Good.
ClusterHealth ofWholeCluster(ClusterHealth visible);

} // namespace models::session
