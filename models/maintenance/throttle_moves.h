#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// What Samsa wrote to one setting in order to throttle a move.
struct ThrottleSetting {
    client::ConfigResource resource;
    QString name;
    QString ours;   ///< A broker's rate, or the replicas that were added to a topic's list.
    QString before; ///< The rate that was replaced; empty if there was none.
    bool operator==(const ThrottleSetting&) const = default;
};

/// Limits the moves that are under way. 0 removes every replication throttle.
struct ThrottleMoves {
    qint64 bytesPerSecond = 0;
    /// If these are given with a rate of 0, only they are removed, and only while no partition is moving.
    QList<ThrottleSetting> own = {};
    SAMSA_CHANGE(ThrottleMoves);
};

} // namespace models::maintenance
