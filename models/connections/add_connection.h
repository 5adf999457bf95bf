#pragma once

#include "models/connections/connection_profile.h"
#include "models/operations/operation.h"

namespace models::connections {

/// Saves a connection, and its secrets in the keychain or the vault.
struct AddConnection {
    ConnectionProfile profile; ///< The plan gives it an ID if it has none.
    bool restores = false;     ///< It undoes a removal, so another connection may have the same name.
    QStringList warnings = {}; ///< What the form would say about these settings.
    /// The words of the command that made it, if that is not "connection add". They hold no secret, and are not stored.
    QStringList command = {};
    SAMSA_CHANGE(AddConnection);
};

/// Trims the name. Invalid if a command could not name such a connection.
Result<QString> connectionNameFrom(const QString& text);
/// Where the option --secrets, or its default, puts the secrets of a new connection.
Result<SecretStorage> storageFor(const operations::Arguments& arguments, const operations::Context& context);

} // namespace models::connections
