#pragma once
// The table of connections in samsa.db. It holds the names of a connection's secrets, but never their values.
// Thread-safe. The window uses it through ConnectionStore.

#include "models/connections/connection_profile.h"
#include "models/store/database.h"

#include <QJsonObject>

namespace models::connections {

QString newConnectionId();
/// "keychain", "vault" or "session".
QString storageText(SecretStorage place);

/// All connections in the user's order, without secrets. Blocks.
Result<QList<ConnectionProfile>> storedProfiles(store::Database& database);
Result<QList<store::Row>> selectProfiles(store::Connection& connection);
/// Reads a row of selectProfiles(). Returns whether an old version of Samsa left the value of a secret in it.
bool readProfile(const store::Row& row, ConnectionProfile& profile);

/// Adds or replaces the connection. Without a position, a new one goes to the end of the list.
QFuture<Result<void*>> storeProfile(store::Database& database, const ConnectionProfile& profile,
                                    std::optional<int> position = {});
/// AlreadyExists if a connection has its name, even one that another process is adding at the same moment.
QFuture<Result<void*>> storeNewProfile(store::Database& database, const ConnectionProfile& profile);
/// Replaces the settings of a connection, and leaves its name, access and position alone.
QFuture<Result<void*>> storeSettings(store::Database& database, const ConnectionProfile& profile);
QFuture<Result<void*>> storeAccess(store::Database& database, const QString& id, Access access);
/// Remembers the ID of a connection's cluster, so that its lock holds under every other address, too.
QFuture<Result<void*>> storeClusterId(store::Database& database, const QString& id, const QString& clusterId);
QFuture<Result<void*>> deleteProfile(store::Database& database, const QString& id);

/// What the table holds of a connection, for the audit log's undo records.
QJsonObject profileToJson(const ConnectionProfile& profile);
ConnectionProfile profileFromJson(const QJsonObject& json);

} // namespace models::connections
