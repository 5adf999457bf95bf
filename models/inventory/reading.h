#pragma once
// Reads parts of an inventory from a cluster. What cannot be read is left out, so it never looks like a change. The
// calls block.

#include "models/base/error.h"
#include "models/inventory/inventory.h"

#include <QSet>

namespace models::wire {
class AdminClient;
}

namespace models::inventory {

/// The answers of one look. Each of them was true at some time between `startMs` and `endMs`.
struct Reading {
    qint64 startMs = 0;
    qint64 endMs = 0;
    QMap<QString, Values> parts = {};
    QSet<Place> unsure = {};   ///< The answers say nothing reliable about these.
    Values defaults = {};      ///< By a setting's name: what applies where it is not set.
    QStringList unread = {};   ///< Clauses that say what could not be read, and why.
    bool hasAuthorizer = true; ///< False once the cluster has said that it has none.
    /// These are set when the topics are read.
    client::ClusterMetadata metadata = {};
    bool seesAllTopics = false;

    /// Roughly how many bytes the answers about the ACLs, the quotas, the topics or the brokers had, by part or prefix.
    QHash<QString, qint64> bytes = {};
};

/// It fails if the cluster has not answered.
Result<void> takeTopics(const Result<client::ClusterMetadata>& metadata, Reading& reading);
void readAcls(wire::AdminClient& admin, Reading& reading);
void readQuotas(wire::AdminClient& admin, Reading& reading);
void readBrokerSettings(wire::AdminClient& admin, const QList<client::Node>& brokers, Reading& reading);
/// With `names`, the parts have only those settings.
void readTopicSettings(wire::AdminClient& admin, const QStringList& topics, Reading& reading,
                       const QStringList& names = {});
/// Kafka leaves a topic that the login may not describe out of its list. This asks about topics that have vanished from
/// the list, and keeps them in the reading unless the cluster says that they do not exist.
void checkVanishedTopics(wire::AdminClient& admin, const QStringList& topics, Reading& reading);

} // namespace models::inventory
