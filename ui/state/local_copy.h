#pragma once
// Gives a new local cluster the state of another cluster.

#include "models/changes/change_service.h"
#include "models/localcluster/local_cluster.h"
#include "models/state/cluster_state.h"
#include "ui/shell/page.h"

namespace ui::state {

/// What the page needs of the window for "Start a local cluster like this one".
struct LocalClusters {
    /// Opens the form for a new local cluster, and calls `started` with its name once it serves.
    using Start = std::function<void(const models::localcluster::StartOptions& proposal, const QString& note,
                                     QWidget* parent, const std::function<void(const QString& name)>& started)>;
    Start start = {};
    /// Connects to the local cluster with this name. Returns null if there is none.
    std::function<models::changes::ChangeService*(const QString& name)> connect = {};
};

/// Enough brokers for the state's replicas, up to three, and a registry and logins if it has schemas and ACLs.
models::localcluster::StartOptions localClusterFor(const models::state::ClusterState& state, const QString& sourceName);

/// Applies the state through the pipeline as soon as `target` is connected. The work belongs to `target`, and the task
/// that is returned only reports on it.
shell::RunningTask copyState(const models::state::ClusterState& state, const QString& sourceName,
                             models::changes::ChangeService* target);

} // namespace ui::state
