#pragma once

#include "models/operations/change.h"

namespace models::topics {

struct AddPartitions {
    QString topic;
    int totalCount = 0; ///< The number of partitions afterwards.
    SAMSA_CHANGE(AddPartitions);
};

} // namespace models::topics
