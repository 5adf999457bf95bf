#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Through its coordinator, which fences the producer.
struct AbortTransaction {
    client::Transaction transaction;
    SAMSA_CHANGE(AbortTransaction);
};

} // namespace models::maintenance
