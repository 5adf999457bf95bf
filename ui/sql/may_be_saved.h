#pragma once

#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"

namespace ui::sql {

/// A query or an ID may be personal data, so those of a production or masked cluster are kept only in memory.
inline bool mayBeSaved(const models::session::ClusterSession& session, const models::masking::ClusterMasks* masks) {
    return !session.config().production && masks != nullptr && masks->isLoaded() && masks->current().rules.isEmpty();
}

} // namespace ui::sql
