#pragma once
// How the window's changes and queries reach the cluster of a session.

#include "models/changes/change_service.h"
#include "models/masking/masks.h"

namespace models::session {
class ClusterSession;
}

namespace models::workbench {

/// `provideMore` adds back ends beyond Kafka and the schema registry, such as the profile's. It is called whenever the
/// back ends are made again, which happens when the session reconnects or its settings change.
changes::Target targetOf(session::ClusterSession* session, std::function<void(operations::Backends&)> provideMore = {},
                         std::function<QList<masking::Rule>()> maskingRules = {});

} // namespace models::workbench
