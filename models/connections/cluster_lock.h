#pragma once
// Finds the saved connections that protect a cluster, however the cluster was reached. They are recognized by the
// cluster's ID or by its brokers' addresses, so `orders:9093` and `127.0.0.1:9092` may be one cluster. Names inside
// Kubernetes count only within one context, because staging and production often use the same ones.

#include "models/connections/stored_connections.h"

#include <QList>

namespace models::connections {

/// What a cluster says of itself, and how it was reached.
struct ClusterIdentity {
    QString id;           ///< empty: not known
    QStringList servers;  ///< host:port
    QString route{};      ///< samsa.proxy of the connection; empty: direct
    QString connection{}; ///< The ID of the saved connection through which it was reached, if any.
    bool operator==(const ClusterIdentity&) const = default;
};

/// The production and read-only connections to this cluster. Production ones come first, and the connection that was
/// used comes first among its equals. If the identity has servers, this looks up host names and may block for a few
/// seconds.
QList<ConnectionProfile> locksOn(const QList<ConnectionProfile>& profiles, const ClusterIdentity& cluster);

/// The key of a cluster that no connection names, under which its audit entries and masking rules are kept: its
/// servers, preceded by the route if that leads into Kubernetes.
QString keyOfAddress(const client::ClientConfig& config);
/// The servers and the route in such a key.
client::ClientConfig addressOfKey(const QString& key);

} // namespace models::connections
