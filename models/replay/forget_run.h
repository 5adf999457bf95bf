#pragma once

#include "models/operations/change.h"
#include "models/replay/replay_store.h"

namespace models::replay {

/// Gives up an unfinished replay or import. What has arrived stays. If the cluster is its target, this also aborts
/// the transaction that a crash has left open, and deletes the group that holds its position.
struct ForgetRun {
    QString id;
    SAMSA_CHANGE(ForgetRun);
};

/// The unfinished replay of this ID, with the other topics of its copy, in the order in which they were stored.
/// NotFound if there is none, or if a process is running it.
Result<QList<StoredReplay>> unfinishedRun(ReplayStore& store, const QString& id);
/// Whether the replay writes to the cluster of the context.
Result<bool> isTargetOf(const StoredReplay& replay, operations::Context& context);
/// The context keeps the database alive.
Result<std::shared_ptr<store::Database>> databaseOf(const operations::Context& context);

/// Removes the replay that an order starts over (Order::replaces), from this computer and from the target.
Result<void> removeReplaced(const client::ApprovedPlan& approved, const Order& order, ReplayStore& store);

} // namespace models::replay
