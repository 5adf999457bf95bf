#pragma once
// Inside models/changes: the three steps of each change in maintenance.h. A plan includes its command and the change
// as it was decided. Blocking, on a worker.

#include "models/changes/change.h"
#include "models/changes/operations.h"
#include "models/wire/maintenance_client.h"

namespace models::changes {

struct MaintenanceContext {
    ClusterOperations& operations;
    wire::MaintenanceClient& cluster;
    QString access = {}; ///< the options with which Kafka's tools reach the cluster
    ThrottleNote noteThrottle = {};
    [[nodiscard]] QString command(const char* tool, const QString& options) const {
        return QLatin1String(tool) + u' ' + access + u' ' + options;
    }
};

Result<Plan> planOf(const MovePartitions& change, const MaintenanceContext& on);
Result<Plan> planOf(const CancelMoves& change, const MaintenanceContext& on);
Result<Plan> planOf(const ThrottleMoves& change, const MaintenanceContext& on);
Result<Plan> planOf(const MoveToDirectory& change, const MaintenanceContext& on);
Result<Plan> planOf(const ElectLeaders& change, const MaintenanceContext& on);
Result<Plan> planOf(const UnregisterBroker& change, const MaintenanceContext& on);
Result<Plan> planOf(const AlterQuota& change, const MaintenanceContext& on);
Result<Plan> planOf(const AbortTransaction& change, const MaintenanceContext& on);
Result<Plan> planOf(const AbortHangingTransaction& change, const MaintenanceContext& on);
Result<Plan> planOf(const RemoveMember& change, const MaintenanceContext& on);

Result<void> carryOut(const MovePartitions& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const CancelMoves& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const ThrottleMoves& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const MoveToDirectory& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const ElectLeaders& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const UnregisterBroker& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const AlterQuota& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const AbortTransaction& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);
Result<void> carryOut(const AbortHangingTransaction& change, const client::ApprovedPlan& plan,
                      const MaintenanceContext& on);
Result<void> carryOut(const RemoveMember& change, const client::ApprovedPlan& plan, const MaintenanceContext& on);

Result<Applied> outcomeOf(const MovePartitions& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const CancelMoves& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const ThrottleMoves& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const MoveToDirectory& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const ElectLeaders& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const UnregisterBroker& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const AlterQuota& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const AbortTransaction& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const AbortHangingTransaction& change, const MaintenanceContext& on);
Result<Applied> outcomeOf(const RemoveMember& change, const MaintenanceContext& on);

/// Limits the copying for `moves`, as kafka-reassign-partitions.sh --throttle does.
Result<void> throttle(const client::OngoingMoves& moves, qint64 bytesPerSecond, const client::ApprovedPlan& plan,
                      const MaintenanceContext& on);
/// What the undo of a move will find once the partitions have arrived. Asking the cluster right after the start would
/// catch some of them halfway.
Plan undoAfterArrival(const MovePartitions& change);
/// The rate to which the brokers are throttled; 0 where there is none, or no single one.
qint64 presentThrottle(const MaintenanceContext& on);
/// "--reassignment-json-file <(...)"
QString reassignmentOption(const client::Assignment& targets);

} // namespace models::changes
