#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Aborts a transaction that its coordinator has lost, by writing the abort marker straight to the partition.
struct AbortHangingTransaction {
    client::PartitionProducer producer;
    SAMSA_CHANGE(AbortHangingTransaction);
};

} // namespace models::maintenance
