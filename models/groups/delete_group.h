#pragma once

#include "models/operations/change.h"

namespace models::groups {

struct DeleteGroup {
    QString group;
    SAMSA_CHANGE(DeleteGroup);
};

} // namespace models::groups
