#pragma once
// Writes a cluster's state as Terraform resources with import blocks.

#include "models/operations/operation.h"
#include "models/state/cluster_state.h"
#include "models/state/export_format.h"

namespace models::state {

/// The options that `samsa state export` has for this format. Their names differ from those of other formats.
QList<operations::Parameter> terraformParameters();
/// `context` is the cluster that the state was read from, for what only its settings or its provider know. It may
/// block.
Result<Exported> toTerraform(const ClusterState& state, const FormatOptions& options, operations::Context& context);

} // namespace models::state
