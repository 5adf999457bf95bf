#pragma once

#include "models/state/drift.h"

namespace models::state {

/// Makes a cluster match a state. The plan fails with NothingToDo if there is nothing to apply, and with Refused if a
/// difference is impossible or unknown. The planned change is a batch: changes::partsOf() returns its steps, such as
/// topics::CreateTopic and access::AlterAcls.
///
/// To start a local cluster like another one, read that one with readState(), start the local cluster, and apply
/// ApplyState{state, {.fit = true}} to it. The plan's warnings say what was adapted.
struct ApplyState {
    ClusterState state;
    ApplyOptions options = {};
    QString fileName = {};  ///< For the equivalent command. Empty if it came from no file.
    QJsonObject saved = {}; ///< A saved plan, which is the only one that may be applied.
    SAMSA_CHANGE(ApplyState);
};

/// A line for each difference that is impossible or unknown. Nothing may be applied while there is one.
QStringList obstaclesOf(const Drift& drift);
/// Plans the drift's changes as one batch, with a line for each difference. The caller words the title and the
/// headline. `command` is the samsa command that does the same.
Result<operations::Plan> planDrift(operations::Context& context, const Drift& drift, const QStringList& command);

} // namespace models::state
