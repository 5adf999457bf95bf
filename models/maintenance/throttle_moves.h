#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// What Samsa wrote to one setting in order to throttle a move.
struct ThrottleSetting {
    client::ConfigResource resource;
    QString name;
    QString ours;   ///< a broker's rate, or the replicas that were added to a topic's list
    QString before; ///< the rate that was replaced; empty = none
};

/// Limits the moves that are under way. 0 removes every replication throttle.
struct ThrottleMoves {
    qint64 bytesPerSecond = 0;
    /// With 0: takes back only these, and only while no partition is moving.
    QList<ThrottleSetting> own = {};
    SAMSA_CHANGE(ThrottleMoves);
};

} // namespace models::maintenance
