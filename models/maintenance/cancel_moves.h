#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Cancels moves between brokers.
struct CancelMoves {
    QList<client::TopicPartition> partitions = {}; ///< Empty means all that are moving.
    SAMSA_CHANGE(CancelMoves);
};

} // namespace models::maintenance
