#pragma once
// Keeps the Connect and ksqlDB addresses in the session of a local cluster up to date, whether or not it is running.

#include "models/workbench/services.h"

namespace models::workbench {

/// Services::clustersChanged() is emitted whenever the addresses have changed.
void followLocalServices(Services& services, session::ClusterSession* session);

} // namespace models::workbench
