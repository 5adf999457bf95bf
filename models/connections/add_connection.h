#pragma once

#include "models/connections/connection_profile.h"
#include "models/operations/change.h"

namespace models::connections {

/// Saves a connection, and its secrets in the keychain or the vault.
struct AddConnection {
    ConnectionProfile profile; ///< The plan gives it an ID if it has none.
    bool restores = false;     ///< It undoes a removal, so another connection may have the same name.
    QStringList warnings = {}; ///< What the form would say about these settings.
    SAMSA_CHANGE(AddConnection);
};

} // namespace models::connections
