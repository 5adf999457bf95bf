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
    bool mayHideSubjects = false;
    Settings topicDefaults;        ///< What applies to a topic that does not set it, as far as the topics tell.
    QHash<QString, int> newestIds; ///< The schema ID of each subject's newest version.
    QSet<QString> topicSettings;   ///< The names that the cluster knows. Empty if it has no topic to ask about.
    QSet<QString> brokerSettings;  ///< The names that can change while brokers run.
};

/// With `declared`, the reading also has the internal topics that this state names and the subjects that it refers to,
/// and it skips the Connect clusters that the state does not name.
Result<Reading> readCluster(operations::Context& context, const Scope& scope, const ClusterState* declared = nullptr);

/// Those of these unlisted topics that the login may not describe, so that it cannot tell whether they exist.
Result<QSet<QString>> hiddenAmong(operations::Context& context, const Reading& reading, const QStringList& topics);
/// Replaces the registry's version numbers in references with positions, as Subject::versions describes.
void countReferencedVersions(QMap<QString, Subject>& subjects);

} // namespace models::state
