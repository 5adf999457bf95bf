#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

struct AlterQuota {
    client::QuotaEntity entity;
    client::QuotaChanges limits;
    SAMSA_CHANGE(AlterQuota);
};

} // namespace models::maintenance
