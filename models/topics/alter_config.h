#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

struct AlterConfig {
    client::ConfigResource resource;
    QList<client::ConfigChange> changes;
    SAMSA_CHANGE(AlterConfig);
};

} // namespace models::topics
