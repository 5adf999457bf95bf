#pragma once

#include "models/operations/change.h"

namespace models::registry {

struct SetCompatibility {
    QString subject; ///< Empty for the global level.
    QString level;   ///< Empty to follow the global level.
    SAMSA_CHANGE(SetCompatibility);
};

} // namespace models::registry
