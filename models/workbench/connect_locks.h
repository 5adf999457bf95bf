#pragma once
// Finds the saved connections that protect a Connect cluster, however that cluster was reached.

#include "models/connect/connect_client.h"
#include "models/connections/stored_connections.h"
#include "models/operations/change.h"
#include "models/workbench/cluster_backends.h"

namespace models::workbench {

/// The production and read-only connections that name one of the cluster's workers, or that lead to the Kafka cluster
/// `kafkaClusterId`. The strongest come first. It may block for a few seconds.
QList<connections::ConnectionProfile> locksOnConnect(const QList<connections::ConnectionProfile>& saved,
                                                     const connect::ConnectCluster& cluster, const QString& route,
                                                     const QString& kafkaClusterId);

/// The connection's ksqlDB servers in the form that locksOnConnect() takes, which compares their addresses too.
connect::ConnectCluster ksqlServersOf(const client::ClientConfig& config);

/// For the window, which unlocks one connection at a time: plans fail if a connection other than `key` locks their
/// Connect cluster.
void provideConnectGuard(operations::Backends& backends, const Profile& profile, const QString& key);

/// The name or URL of the Connect cluster that a change concerns. Empty for other changes.
QString connectClusterOf(const operations::Change& change);

} // namespace models::workbench
