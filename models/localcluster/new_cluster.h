#pragma once
// For a change that makes a new local cluster and fills its folders. The calls block.

#include "models/client/approved_plan.h"
#include "models/localcluster/local_cluster.h"

#include <functional>

namespace models::localcluster {

/// Invalid or AlreadyExists unless a new cluster can have this name.
Result<void> checkNewName(const QString& name);

/// Unless keepRunning() is called, the cluster stops when this value or this program ends.
struct StartedCluster {
    LocalCluster cluster;
    std::function<Result<void>()> keepRunning;
};

/// Creates the cluster if it does not exist, and waits until it serves.
Result<StartedCluster> startCluster(const client::ApprovedPlan& approved, StartOptions options);
Result<void> stopCluster(const client::ApprovedPlan& approved, const QString& name);

} // namespace models::localcluster
