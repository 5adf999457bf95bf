#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Planned with its targets: what was shown is what moves.
struct MovePartitions {
    enum class Goal { Given, OffBroker, OntoBroker, ReplicationFactor };
    Goal goal = Goal::Given;
    int value = 0;           ///< the broker or the replication factor
    QStringList topics = {}; ///< empty: all
    qint64 throttle = 0;     ///< bytes per second and broker; 0 sets none
    client::Assignment targets = {};
    SAMSA_CHANGE(MovePartitions);
};

} // namespace models::maintenance
