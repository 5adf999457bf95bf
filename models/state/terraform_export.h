#pragma once
// Writes a cluster's state as Terraform resources with import blocks.

#include "models/operations/operation.h"
#include "models/providers/provider_admin_types.h"
#include "models/state/cluster_state.h"
#include "models/state/export_format.h"

namespace models::state {

/// The options that `samsa state export` has for this format. Their names differ from those of other formats.
QList<operations::Parameter> terraformParameters();
/// `context` is the cluster that the state was read from, for what only its settings or its provider know. It may
/// block.
Result<Exported> toTerraform(const ClusterState& state, const FormatOptions& options, operations::Context& context);

/// "aiven" for a connection to Aiven, and so on; otherwise "kafka".
QString defaultTerraformProvider(const client::ClientConfig& config);

/// What an export knows besides the state.
struct TerraformTarget {
    QString provider = {}; ///< "kafka", "confluent", "aiven" or "ovh"
    QString project = {};  ///< Aiven's project, OVHcloud's project ID or Confluent's environment. It may be empty.
    QString service = {};  ///< Aiven's service, or the cluster's ID at OVHcloud or Confluent. It may be empty.
    bool isSource = false; ///< The state was read from this very service, so that `ids` are its IDs.
    /// Set if the state was read from Aiven or OVHcloud. These are then its ACLs as they are stored.
    std::optional<providers::ResourceIds> ids = {};
    QStringList servers = {};
    QString securityProtocol = {};
    QString saslMechanism = {};
    Result<QList<client::ScramUser>> scramUsers = {}; ///< The state has no users.
};
/// Pure.
Exported writeTerraform(const ClusterState& state, const TerraformTarget& target);

} // namespace models::state
