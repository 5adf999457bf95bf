#pragma once

#include "models/localcluster/local_cluster.h"
#include "models/operations/change.h"

namespace models::localcluster {

/// Replaces the settings that a local cluster starts with, and the addresses that it listens on.
struct ConfigureCluster {
    QString cluster;
    QList<std::pair<QString, QString>> settings = {}; ///< All other settings go back to their defaults.
    QList<Listener> listeners = {};                   ///< Besides localhost.
    bool withoutPassword = false; ///< The user agreed that anyone who reaches the listeners may do everything.
    bool removesSettings = false; ///< The plan sets this. `samsa cluster up` cannot remove a setting.
    SAMSA_CHANGE(ConfigureCluster);
};

} // namespace models::localcluster
