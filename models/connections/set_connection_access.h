#pragma once

#include "models/connections/connection_profile.h"
#include "models/operations/change.h"

namespace models::connections {

/// Marks a saved connection as production or read-only, or takes the mark away.
struct SetConnectionAccess {
    QString id;
    Access access = Access::Production;
    QString name = {};      ///< What a command calls it. The plan fills this in.
    bool confirmed = false; ///< The user names the connection to weaken its lock. It is never set in an undo.
    SAMSA_CHANGE(SetConnectionAccess);
};

} // namespace models::connections
