#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::groups {

struct RemoveMember {
    QString group;
    client::GroupMember member;
    SAMSA_CHANGE(RemoveMember);
};

} // namespace models::groups
