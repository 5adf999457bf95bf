#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Aborts a transaction through its coordinator, which fences the producer.
struct AbortTransaction {
    client::Transaction transaction;
    SAMSA_CHANGE(AbortTransaction);
};

/// The parts of a plan that every abort has. `key` is the transaction's transactionKey().
operations::Plan abortPlan(const QString& target, const QString& key);

} // namespace models::maintenance
