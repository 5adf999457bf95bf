#pragma once
// How a command takes a plan past the cluster's lock: refuseEarly(), then the user's confirmation, then
// unlockAndApply(). In this order, the audit log records an unlock only for a change that was confirmed.

#include "models/workbench/workbench.h"

namespace app::common {

/// ReadOnly if the cluster is locked and `unlock` lacks the name of its connection, and Refused if the plan does a harm
/// that it does not allow. The audit log records the refusal.
models::Result<void> refuseEarly(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                                 const models::operations::Plan& plan, const QStringList& unlock);

/// Checks the lock again, because a connection may have been marked while the user read the plan.
models::Result<models::changes::Applied>
unlockAndApply(models::workbench::Cluster& cluster, const models::operations::Plan& plan, const QStringList& unlock);

} // namespace app::common
