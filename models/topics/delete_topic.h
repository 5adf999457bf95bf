#pragma once

#include "models/operations/change.h"

namespace models::topics {

struct DeleteTopic {
    QString topic;
    /// It is set if the topic is deleted for being idle, to the sum of its end offsets at that time. The plan is then
    /// refused once the topic has been written, or a group reads it.
    std::optional<qint64> idleEnds = {};
    SAMSA_CHANGE(DeleteTopic);
};

} // namespace models::topics
