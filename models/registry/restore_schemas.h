#pragma once

#include "models/operations/change.h"

namespace models::registry {

/// Softly deleted versions, registered again.
struct RestoreSchemas {
    QString subject;
    QList<int> versions;
    QString level; ///< the compatibility that it had; empty = none of its own
    SAMSA_CHANGE(RestoreSchemas);
};

} // namespace models::registry
