#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

struct ElectLeaders {
    bool unclean = false;
    QList<client::TopicPartition> partitions = {}; ///< Empty means all that need an election.
    /// The replicas of some of `partitions` in a new order, which is set first. It chooses their preferred leaders.
    client::Assignment orders = {};
    SAMSA_CHANGE(ElectLeaders);
};

} // namespace models::maintenance
