#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// One that its coordinator has lost: the abort marker is written straight to the partition.
struct AbortHangingTransaction {
    client::PartitionProducer producer;
    SAMSA_CHANGE(AbortHangingTransaction);
};

} // namespace models::maintenance
