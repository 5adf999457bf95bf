#pragma once
// The cluster of a command that needs one and names none.

#include "models/workbench/workbench.h"

namespace app::common {

struct CurrentCluster {
    QString name; ///< As -c takes it. It is empty if there is no current cluster.
    bool isFromEnvironment = false;
    /// "SAMSA_CLUSTER" or "samsa use"
    [[nodiscard]] QString source() const;
};

/// SAMSA_CLUSTER decides if it is set, even if it is empty. Otherwise, it is the name that `samsa use` has stored.
CurrentCluster currentCluster();
/// An empty name clears the stored one.
models::Result<void> storeCurrentCluster(const QString& name);
/// Explains a failure to open the current cluster.
models::Error currentClusterError(const CurrentCluster& current, models::Error error);

/// Opens the current cluster in the place of `address.name`, and says so on standard error. If it is marked production,
/// the result can only be read: it gives no pipeline and cannot be unlocked.
models::Result<std::shared_ptr<models::workbench::Cluster>>
openCurrentCluster(models::workbench::Workbench& workbench, models::workbench::ClusterAddress address);

} // namespace app::common
