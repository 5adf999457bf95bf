#pragma once
// The steps that every change of a connector's offsets takes. An empty list of offsets means a reset.

#include "models/connect/connector_plans.h"

namespace models::connect {

/// Adds the steps to a plan's consequences and command. Unsupported if the worker is too old for them.
Result<void> addOffsetSteps(operations::Plan& plan, operations::Context& context, const FoundConnector& found,
                            const QList<Offset>& offsets);
/// Stops the connector, changes its offsets, and returns it to its state, also if the change fails.
/// `checkWhenStopped` runs once the offsets no longer move.
Result<void> alterWhileStopped(const client::ApprovedPlan& approved, ConnectClient& client, const QString& name,
                               const QList<Offset>& offsets,
                               const std::function<Result<void>()>& checkWhenStopped = {});

} // namespace models::connect
