#pragma once

#include "models/operations/change.h"

namespace models::connections {

/// Removes a saved connection and its secrets. The cluster itself is not changed.
struct RemoveConnection {
    QString id;
    QString name = {};      ///< What a command calls it. The plan fills this in.
    bool confirmed = false; ///< The user names the connection to give up its lock. It is never set in an undo.
    SAMSA_CHANGE(RemoveConnection);
};

} // namespace models::connections
