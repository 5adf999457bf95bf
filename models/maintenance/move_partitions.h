#pragma once

#include "models/client/admin_types.h"
#include "models/operations/operation.h"

namespace models::maintenance {

/// In bytes per second and broker. A move gets this throttle unless the user gives another one.
inline constexpr qint64 kUsualThrottle = 50'000'000;

/// Moves replicas between brokers. The plan turns the goal into targets, so what was shown is what moves.
struct MovePartitions {
    enum class Goal { Given, OffBroker, OntoBroker, ReplicationFactor };
    Goal goal = Goal::Given;
    int value = 0;           ///< The broker or the replication factor.
    QStringList topics = {}; ///< Empty means all topics.
    qint64 throttle = 0;     ///< In bytes per second and broker; 0 sets none.
    client::Assignment targets = {};
    bool replaceThrottle = false; ///< Whether `throttle` also replaces a lower rate that is already set.
    SAMSA_CHANGE(MovePartitions);
};

/// Appends --throttle and --replace-throttle, which every operation that moves replicas takes.
QList<operations::Parameter> withThrottleParameters(QList<operations::Parameter> parameters);
/// Fills in the throttle from those parameters.
Result<MovePartitions> withThrottle(MovePartitions move, const operations::Arguments& arguments);
/// The words that give those parameters the values of this move.
QStringList throttleOptions(const MovePartitions& move);
/// The partitions as kafka-reassign-partitions.sh reads them: "--reassignment-json-file <(...)".
QString reassignmentOption(const client::Assignment& targets);

} // namespace models::maintenance
