#pragma once

#include "models/mirrors/failover_survey.h"
#include "models/operations/change.h"

namespace models::mirrors {

/// Gives a group offsets in the copies on the target, so that it continues there without skipping a message.
struct FailOverGroup {
    FailoverRequest request;
    /// What the plan decided. Once these are set, neither the checkpoints nor the source are read again.
    QList<client::CommittedOffset> targets = {};
    SAMSA_CHANGE(FailOverGroup);
};

} // namespace models::mirrors
