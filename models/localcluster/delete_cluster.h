#pragma once

#include "models/operations/change.h"

namespace models::localcluster {

/// Deletes a local cluster, or only its data.
struct DeleteCluster {
    QString cluster;
    bool dataOnly = false; ///< The cluster keeps its name, ports and settings.
    SAMSA_CHANGE(DeleteCluster);
    [[nodiscard]] QString auditKind() const;
};

} // namespace models::localcluster
