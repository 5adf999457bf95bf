#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

struct CancelMoves {
    QList<client::TopicPartition> partitions = {}; ///< empty: all that are moving
    SAMSA_CHANGE(CancelMoves);
};

} // namespace models::maintenance
