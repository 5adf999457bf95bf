#pragma once

#include "models/operations/change.h"

namespace models::topics {

struct DeleteTopic {
    QString topic;
    SAMSA_CHANGE(DeleteTopic);
};

} // namespace models::topics
