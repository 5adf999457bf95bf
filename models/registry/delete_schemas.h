#pragma once

#include "models/operations/change.h"

namespace models::registry {

/// Deletes versions of a subject. Clients can still fetch them by ID unless the deletion is permanent.
struct DeleteSchemas {
    QString subject;
    QList<int> versions; ///< Empty for all.
    bool permanent = false;
    SAMSA_CHANGE(DeleteSchemas);
};

} // namespace models::registry
