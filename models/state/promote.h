#pragma once

#include "models/operations/change.h"
#include "models/state/cluster_state.h"

namespace models::state {

/// Gives this cluster one topic, one subject or one principal's ACLs as another cluster has them. It changes nothing
/// else, except that it registers the schemas that a promoted one refers to. Like ApplyState, it is planned as a batch.
struct Promote {
    QString source;           ///< A name that -c takes.
    Kind kind = Kind::Topics; ///< Topics, Acls or Schemas.
    QString name = {};        ///< The topic, principal or subject, as the source calls it.
    QString resource = {};    ///< For ACLs, the name in their resource. Empty for all of the principal's.
    bool sameNames = false;   ///< See CompareOptions.

    // These apply only to a topic.
    bool withSchemas = false; ///< The subjects that are named after it.
    bool withAcls = false;    ///< The ACLs that name exactly this topic.
    bool prune = false;       ///< Removes the settings that only this cluster's topic has.
    int replicas = -1; ///< For a new topic. By default, it follows from the source's and from both clusters' sizes.

    SAMSA_CHANGE(Promote);
};

} // namespace models::state
