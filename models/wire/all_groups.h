#pragma once
// All groups of a cluster with their members and offsets, in a number of round trips that does not depend on how many
// there are.

#include "models/base/certainty.h"
#include "models/wire/wire_client.h"

namespace models::wire {

struct AllGroups : CoordinatedGroups {
    Certainty completeness = {}; ///< AtLeast if some groups may be missing, and Unknown if none could be listed.
};

/// It blocks.
AllGroups allGroups(const client::ClientConfig& config);

} // namespace models::wire
