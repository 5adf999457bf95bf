#pragma once
// The masks of a cluster as a command or a session has reached it. The calls block.

#include "models/masking/cluster_rules.h"
#include "models/masking/masks.h"

#include <functional>

namespace models::masking {

struct MaskRequest {
    Reached reached;
    /// Why the cluster has not told its ID. If no ID is remembered either, this is the masks' problem, unless no other
    /// cluster has rules.
    QString doubt = {};
    bool needsKey = false; ///< Whether the secret of the pseudonyms is needed even if there are no rules.
    /// The settings with which a topic is sampled, to see whether its keys repeat a masked field.
    std::function<client::ClientConfig()> config = {};
};

Masks loadMasks(const std::shared_ptr<store::Database>& database, const MaskRequest& request);

} // namespace models::masking
