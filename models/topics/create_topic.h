#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

struct CreateTopic {
    client::NewTopic topic;
    QString like = {}; ///< The plan takes whatever `topic` leaves open from this existing topic.
    SAMSA_CHANGE(CreateTopic);
};

} // namespace models::topics
