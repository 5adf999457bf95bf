#pragma once
// Reads what stop_forecast.h needs, for `broker check-stop` and for plans. The calls block.

#include "models/maintenance/stop_forecast.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Adds to a plan what stopping these brokers would break, and makes the plan disruptive if anything would. The brokers
/// in `down` are known not to answer. The cluster may be broken on purpose, so this waits only a few seconds for it.
void describeStop(const client::ClientConfig& config, const QList<int>& brokers, const QList<int>& down,
                  operations::Plan& plan);

} // namespace models::maintenance
