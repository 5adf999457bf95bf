#pragma once
// Finds the saved connections that protect a schema registry, a Connect cluster or a ksqlDB server, whichever
// connection it was reached by. The calls may block for a few seconds.

#include "models/changes/pipeline.h"
#include "models/connections/stored_connections.h"

namespace models::workbench {

using Profiles = QList<connections::ConnectionProfile>;

/// The production and read-only connections that name one of the server's addresses, or that lead to the Kafka cluster
/// for which it works. The strongest come first.
Profiles locksOnServer(const Profiles& saved, const client::Server& server, const QString& route);

struct ForeignLock {
    QString url;
    Profiles by; ///< They are equally strong, and each one can unlock the server.
};
/// The locks on `servers` that are not among the cluster's `own`.
QList<ForeignLock> foreignLocks(const Profiles& saved, const QList<client::Server>& servers, const QString& route,
                                const std::function<Profiles()>& own);

/// What a front end knows about unlocks. Its functions are called on any thread, for as long as a change runs.
struct Unlocks {
    std::function<bool()> ofCluster;
    std::function<bool(const connections::ConnectionProfile&)> ofConnection;
    std::function<QString(const QString& connection)> advice; ///< A sentence about how to unlock it.
};
changes::Protection protectionOf(const QList<ForeignLock>& locks, const Unlocks& unlocks);

/// The name or URL of the Connect cluster that a change concerns. Empty for other changes.
QString connectClusterOf(const operations::Change& change);

} // namespace models::workbench
