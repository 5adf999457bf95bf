#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

struct CreateTopic {
    client::NewTopic topic;
    QString like = {}; ///< a topic whose partition count, replication factor and own settings the plan fills in
    SAMSA_CHANGE(CreateTopic);
};

} // namespace models::topics
