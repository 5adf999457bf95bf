#pragma once

#include "models/operations/change.h"

namespace models::registry {

/// Registers deleted versions again.
struct RestoreSchemas {
    QString subject;
    QList<int> versions;
    QString level; ///< The compatibility level to set first. Empty to leave it.
    SAMSA_CHANGE(RestoreSchemas);
};

} // namespace models::registry
