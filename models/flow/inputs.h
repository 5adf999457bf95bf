#pragma once
// Everything that the graph is built from. Copying it is cheap.

#include "models/applications/application.h"
#include "models/connect/connect_queries.h"
#include "models/flow/graph.h"
#include "models/ksql/catalog.h"
#include "models/mirrors/mirror_flow.h"
#include "models/problems/problem.h"

namespace models::timeline {
struct Timeline;
}

namespace models::flow {

/// The slower sources, which arrive separately.
enum class Source { Connect, ConnectTopics, Ksql, Mirrors, Transactions, Writes, DeadLetters };

struct SourceState {
    qint64 answeredMs = 0;           ///< Zero if it has never answered.
    std::optional<Error> error = {}; ///< Of the last attempt. Its earlier answer is then still in the inputs.
    [[nodiscard]] bool isPending() const { return answeredMs == 0 && !error; }
};

struct ConnectTopics {
    QHash<std::pair<QString, QString>, QStringList> active = {}; ///< By Connect cluster and connector.
    QHash<QString, QString> kafkaClusterIds = {};                ///< By Connect cluster.
    Certainty certainty = {};
};

/// What the brokers of a local cluster saw one client write to one topic.
struct ObservedWrite {
    QString client; ///< The lab's key: one client ID in one process.
    QString name = {};
    QString program = {}; ///< Empty if the process is not known.
    QString topic = {};
    double rate = -1;
    QList<qint64> producerIds = {};
};
struct ObservedWrites {
    QList<ObservedWrite> list = {};
    QMultiHash<QString, QString> connected = {}; ///< The keys of the connected clients, by client ID.
    qint64 sinceMs = 0;                          ///< Zero if the brokers do not count writes.
    Certainty certainty = {};
};

/// What the headers of a recent dead letter say.
struct DeadLetterOrigin {
    QString topic; ///< The one that holds the letter.
    QString originalTopic = {};
    QString group = {};
    QString connector = {};
    bool operator==(const DeadLetterOrigin&) const = default;
};

struct Inputs {
    std::shared_ptr<const session::TopicsSnapshot> topics; ///< Never null.
    std::shared_ptr<const session::GroupsSnapshot> groups; ///< Null until they have been listed.
    QString clusterId;
    bool isQuorumLost = false;
    qint64 nowMs = 0;
    std::shared_ptr<const timeline::Timeline> timeline; ///< Null after a single look, which cannot measure reading.
    QList<problems::Problem> problems;                  ///< The open ones.
    /// The topics' rates in each of the last few seconds, except those that were zero. A snapshot's own rate covers
    /// only one second, so it would disagree with the edges around it.
    QList<QHash<QString, double>> recentTopicRates;

    QMap<Source, SourceState> states; ///< Of the sources that this cluster has.
    connect::ConnectorList connectors;
    ConnectTopics connectTopics;
    ksql::Catalog ksql;
    mirrors::MirrorFlows mirrors;
    applications::ProducerEvidence producers;
    ObservedWrites writes;
    QList<DeadLetterOrigin> deadLetters;
    /// The dead letters that have not been sent again, for the topics where they have been counted.
    QHash<QString, Figure> waitingLetters;

    [[nodiscard]] bool hasFailed(Source source) const { return states.value(source).error.has_value(); }
};

/// Internal topics of Kafka, Connect, MirrorMaker and the schema registry are left out unless `withInternalTopics`.
/// The time grows with the size of the inputs, but for a sort.
Graph buildGraph(const Inputs& inputs, bool withInternalTopics = false);

} // namespace models::flow
