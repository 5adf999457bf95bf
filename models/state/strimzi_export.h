#pragma once
// Writes a cluster's state as Strimzi's custom resources.

#include "models/operations/operation.h"
#include "models/state/cluster_state.h"
#include "models/state/export_format.h"

namespace models::state {

/// The options that `samsa state export` has for this format. Their names differ from those of other formats.
QList<operations::Parameter> strimziParameters();
/// `context` is the cluster that the state was read from, for what only its settings or its provider know. It may
/// block.
Result<Exported> toStrimzi(const ClusterState& state, const FormatOptions& options, operations::Context& context);

/// What an export knows besides the state.
struct StrimziTarget {
    QString cluster = {}; ///< The name of the Kafka resource.
    bool isClusterGuessed = false;
    QString apiVersion = QStringLiteral("kafka.strimzi.io/v1");
    QString topicNamespace = {}; ///< If a namespace is empty, the resources name none.
    QString userNamespace = {};
    QString connectNamespace = {};
    QMap<QString, QStringList> connectUrls = {};      ///< By the name of the Connect cluster.
    Result<QList<client::ScramUser>> scramUsers = {}; ///< The state has no users.
    /// The resources that exist. Their names and logins are kept, so that applying the export does not replace them.
    QList<QJsonObject> existing = {};
    QString problemOfExisting = {}; ///< Why they could not be read.
};
/// Gives each user of a partial state all the ACLs and quotas that it has in `whole`.
ClusterState withUsersFrom(ClusterState state, const ClusterState& whole);
/// Pure.
Exported writeStrimzi(const ClusterState& state, const StrimziTarget& target);

} // namespace models::state
