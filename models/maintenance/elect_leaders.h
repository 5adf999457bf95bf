#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

struct ElectLeaders {
    bool unclean = false;
    QList<client::TopicPartition> partitions = {}; ///< empty: all that need it
    SAMSA_CHANGE(ElectLeaders);
};

} // namespace models::maintenance
