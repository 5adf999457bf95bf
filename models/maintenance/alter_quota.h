#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Sets or removes limits of one quota. Its other limits stay.
struct AlterQuota {
    client::QuotaEntity entity;
    client::QuotaChanges limits;
    SAMSA_CHANGE(AlterQuota);
};

} // namespace models::maintenance
