#pragma once
// How a local cluster becomes settings that a client can use. The window and commands share these steps.

#include "models/client/client_config.h"
#include "models/localcluster/local_cluster.h"

namespace models::workbench {

inline constexpr QLatin1String kRegistryUrl("schema.registry.url");

/// The key of a local cluster in the audit log, in links and in saved state.
inline QString localKey(const QString& name) {
    return QStringLiteral("local:") + name;
}
/// Empty if the key is not that of a local cluster.
inline QString localName(const QString& key) {
    return key.startsWith(u"local:") ? key.mid(6) : QString();
}

/// The cluster's servers and, for a secure one, the login of its super user, whose password is in the user's own
/// files. It reads files only for a secure cluster.
Result<client::ClientConfig> localConfig(const localcluster::LocalCluster& cluster);
/// Replaces what `config` says about a schema registry by `settings`, which may be empty.
void setRegistry(client::ClientConfig& config, const QList<std::pair<QString, QString>>& settings);

} // namespace models::workbench
