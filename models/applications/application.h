#pragma once
// The Kafka Streams and Flink applications of a cluster. Kafka does not record applications, so they are derived from
// groups, topic names and transactional IDs.

#include "models/client/admin_types.h"
#include "models/session/snapshots.h"

namespace models::applications {

enum class Kind {
    Streams,
    Flink, ///< Recognized only by transactional IDs of the form PREFIX-SUBTASK-N.
};

/// A topic that Kafka Streams created for an application.
struct InternalTopic {
    enum class Role { Changelog, Repartition, ForeignKeyJoin };
    QString name;
    Role role = Role::Changelog;
    /// Empty if the topic certainly belongs to the application. Otherwise a translated clause that says why it may
    /// not, such as "it could also belong to an application named shop-eu".
    QString doubt = {};
    [[nodiscard]] bool isProven() const { return doubt.isEmpty(); }
    bool operator==(const InternalTopic&) const = default;
};

/// All lists are sorted.
struct Application {
    QString id; ///< The application.id of Streams, or the transactional ID prefix of Flink.
    Kind kind = Kind::Streams;
    QString group = {};                       ///< Empty if no group is visible.
    bool streamsGroup = false;                ///< The group uses the streams protocol instead of the classic one.
    QStringList inputs = {};                  ///< The topics that its group reads, without the internal ones.
    QList<InternalTopic> internalTopics = {}; ///< No topic is listed under two applications.
    QStringList transactionalIds = {};
    /// The topics that its transactional producers wrote to, without the internal ones. Other producers are anonymous,
    /// so there may be more.
    QStringList outputs = {};
    /// The internal topics that are not in doubt, although nothing but their names speaks for them.
    QStringList knownByName = {};
    bool operator==(const Application&) const = default;
};

/// What ListTransactions and DescribeProducers answered.
struct ProducerEvidence {
    QList<client::Transaction> transactions = {}; ///< In any state. Only the ID, state and producer ID are needed.
    QList<client::PartitionProducer> producers = {};
    Certainty certainty = {}; ///< AtLeast if a broker did not answer or refused.
};

/// Returns the applications sorted by ID. The time is linear in the size of the arguments. Without `evidence` there are
/// no Flink applications, transactional IDs or outputs.
QList<Application> findApplications(const session::TopicsSnapshot& topics, const session::GroupsSnapshot& groups,
                                    const ProducerEvidence& evidence = {});

/// Returns the Streams application with this ID, even if the cluster shows no trace of it. In that case nothing proves
/// that its topics are its own.
Application findStreamsApplication(const QString& id, const session::TopicsSnapshot& topics,
                                   const session::GroupsSnapshot& groups, const ProducerEvidence& evidence);

/// Returns the topics that each transactional ID wrote to, sorted. It covers producers of no application, too.
QHash<QString, QStringList> topicsByTransactionalId(const ProducerEvidence& evidence);

/// "Kafka Streams" or "Flink".
QString kindName(Kind kind);

} // namespace models::applications
