#pragma once
// What was read from a cluster, with the details that a comparison needs and a file does not have.

#include "models/operations/context.h"
#include "models/state/cluster_state.h"

#include <QSet>

namespace models::state {

struct Reading {
    /// Its references have the registry's version numbers. A kind has neither a value nor a gap if the cluster does
    /// not have it.
    ClusterState state;
    /// Why something could not be read, by lineKey(). A key without an owner stands for the whole kind.
    QHash<QString, QString> unreadable;
    client::ClusterMetadata metadata;
    bool mayHideTopics = false;
    QSet<QString> topicSettings;  ///< The names that the cluster knows. Empty if it has no topic to ask about.
    QSet<QString> brokerSettings; ///< The names that can change while brokers run.
};

/// With `declared`, the reading also has the internal topics that this state names and the subjects that it refers to,
/// and it skips the Connect clusters that the state does not name.
Result<Reading> readCluster(operations::Context& context, const Scope& scope, const ClusterState* declared = nullptr);

} // namespace models::state
