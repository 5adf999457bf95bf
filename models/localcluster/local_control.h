#pragma once
// The back end through which changes reach the clusters of this computer. Its calls block, and may come from any
// worker.

#include "models/client/approved_plan.h"
#include "models/localcluster/local_cluster.h"

#include <memory>

namespace models::localcluster {

struct BrokerAction;
class LocalClusterService;

/// Talks to the supervisors directly, so it needs no event loop.
class LocalControl {
public:
    virtual ~LocalControl() = default;

    virtual Result<LocalCluster> status(const QString& cluster);
    virtual Result<void> perform(const client::ApprovedPlan& approved, const BrokerAction& action);
    /// Gives the cluster the settings and listeners of `options`, and restarts it if it is running. Invalid settings
    /// are refused before anything is stopped.
    Result<void> configure(const client::ApprovedPlan& approved, const StartOptions& options);
    /// Deletes the cluster's data, and restarts it if it is running. Its name, ports and settings stay. Returns whether
    /// the data was kept as a snapshot.
    Result<bool> reset(const client::ApprovedPlan& approved, const QString& cluster, bool keepsSnapshot);
    /// Stops the cluster, and deletes it with all its data.
    Result<void> remove(const client::ApprovedPlan& approved, const QString& cluster);

protected:
    /// Starts a cluster that was stopped for a change. `leased` says whether it used to end with a program.
    virtual Result<void> startAgain(const QString& cluster, bool leased);

private:
    Result<void> whileStopped(const QString& cluster, const std::function<Result<void>()>& work);
};

/// The window's control. It reports what `service` shows, and gives the service the lease of a cluster that it
/// restarts. Never call it on the service's thread.
std::shared_ptr<LocalControl> controlThrough(LocalClusterService* service);

} // namespace models::localcluster
