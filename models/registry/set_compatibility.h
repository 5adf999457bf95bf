#pragma once

#include "models/operations/change.h"

namespace models::registry {

struct SetCompatibility {
    QString subject; ///< empty: of all
    QString level;   ///< empty: that of all
    SAMSA_CHANGE(SetCompatibility);
};

} // namespace models::registry
