#pragma once
// What the first plan of a replay leaves to the plan that checks it before the start, and to the run. Nothing in here
// can refuse a replay: whatever can is asked again.

#include "models/sending/consumer_check.h"
#include "models/wire/all_groups.h"
#include "models/wire/shared_connections.h"

namespace models::replay {

struct PlanMemory {
    wire::SharedConnections connections;
    std::shared_future<wire::AllGroups> groups; ///< Of the target's cluster.
    QMap<QString, sending::TargetSample> samples = {}; ///< By the topic that the messages go to.
};

} // namespace models::replay
