#pragma once

#include "models/client/access_types.h"
#include "models/operations/change.h"

namespace models::access {

/// ACLs that come and ACLs that go; an edited one does both. Added before anything is removed, so that nobody loses a
/// right in between.
struct AlterAcls {
    QList<client::AclRule> add;
    QList<client::AclRule> remove;
    SAMSA_CHANGE(AlterAcls);
};

} // namespace models::access
