#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

struct MoveToDirectory {
    int broker = -1;
    QMap<client::TopicPartition, QString> targets;
    SAMSA_CHANGE(MoveToDirectory);
};

} // namespace models::maintenance
