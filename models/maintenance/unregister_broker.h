#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Removes a broker that is down from the cluster's metadata.
struct UnregisterBroker {
    int broker = -1;
    SAMSA_CHANGE(UnregisterBroker);
};

} // namespace models::maintenance
