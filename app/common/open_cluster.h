#pragma once
// How every command opens a cluster.

#include "models/workbench/workbench.h"

namespace app::common {

/// Reads the vault's password from the file that SAMSA_VAULT_PASSWORD_FILE names. Locked if the variable is not set.
models::Result<QByteArray> vaultPasswordFromFile();
/// For a Workbench that takes the vault's password from that file, or else asks on the terminal.
models::workbench::Workbench::Options commandLineOptions();

/// Opens the cluster and prints its warnings. An empty address means the current cluster, unless `isOptional`.
models::Result<std::shared_ptr<models::workbench::Cluster>>
openCluster(models::workbench::Workbench& workbench, const models::workbench::ClusterAddress& address,
            bool isOptional = false);

/// Opens the cluster that a copy goes to. A word after --to that names a topic of `source`, or a cluster, gets a hint.
models::Result<std::shared_ptr<models::workbench::Cluster>> openTarget(models::workbench::Workbench& workbench,
                                                                       const models::workbench::ClusterAddress& address,
                                                                       models::workbench::Cluster& source);

/// For writers that make no plan. Fails if the cluster is locked, unless `unlock` names the connection that locks it.
models::Result<void> passLock(models::workbench::Cluster& cluster, const QString& unlock);

/// kUsage for invalid input, kRefused for what the cluster, its lock or its state does not allow, else kFailure.
int exitCodeOf(const models::Error& error);

} // namespace app::common
