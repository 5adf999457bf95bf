#pragma once
// The flow of messages through a cluster, as values. Edges point the way that messages travel.

#include "models/base/certainty.h"

#include <QList>
#include <QStringList>

namespace models::flow {

enum class NodeKind {
    Topic,
    DeadLetters, ///< A topic that holds dead letters.
    Group,
    Application,
    Query,
    Connector,
    Mirror,
    Producer,
    UnknownProducer, ///< The topic has been written to, and nothing says by which client.
};

enum class Severity { None, Warning, Error };

struct Node {
    QString id; ///< Stable and unique: "topic:orders", "connector:main/archive".
    NodeKind kind = NodeKind::Topic;
    QString name = {};
    QString summary = {}; ///< "Consumer group, lag 3"
    QString status = {};  ///< What is unusual, in a few words: "Task 0 failed". Usually empty.
    Severity severity = Severity::None;
    QString problem = {};  ///< The same with its name, if it has a severity: "archive has a failed task".
    QString details = {};  ///< Whole sentences, one on each line.
    bool isSource = false; ///< It brings messages into the cluster and reads none.
    double rate = -1;      ///< The messages per second that a topic receives. Negative if that is unknown.
    Figure lag = {};
    QString group = {};              ///< The consumer group that is folded into it.
    QString connectCluster = {};     ///< Of a connector.
    QStringList folded = {};         ///< An application's internal topics.
    QStringList troubledTopics = {}; ///< Those that a reader's problem concerns. If it is empty, all of them.

    [[nodiscard]] bool isTopic() const { return kind == NodeKind::Topic || kind == NodeKind::DeadLetters; }
};

/// How an edge is known.
struct Evidence {
    enum class Kind {
        Assignment,    ///< `detail` is the group.
        Offsets,       ///< `detail` is the group.
        Topology,      ///< `detail` is the streams group.
        Setting,       ///< `detail` is the name of the connector's setting.
        ActiveTopic,   ///< Connect lists it among the connector's active topics.
        Query,         ///< `detail` is the stream or table of ksqlDB.
        Mirror,        ///< `detail` is the topic's name on the source cluster.
        Transaction,   ///< `detail` is a transactional ID.
        Observed,      ///< `detail` is the client ID whose writes a broker counted.
        InternalTopic, ///< The topic is one of the application's own.
        Headers,       ///< `detail` is the topic that a dead letter's headers name.
        Messages,      ///< The topic has had messages.
    };
    Kind kind = Kind::Messages;
    QString detail = {};
    bool operator==(const Evidence&) const = default;
};

struct Edge {
    int from = 0; ///< These are positions in Graph::nodes.
    int to = 0;
    QList<Evidence> evidence = {}; ///< Never empty.
    double rate = -1;              ///< Messages per second on this very edge. Negative if that is unknown.
    Figure lag = {};               ///< Of a reader in this topic.
    Severity severity = Severity::None;
};

struct Graph {
    QList<Node> nodes; ///< Sorted by ID.
    QList<Edge> edges; ///< Sorted by their nodes. No two have the same nodes in the same direction.
    Certainty certainty = {};
    QStringList notes = {}; ///< Sentences about what may be missing.
    int hiddenInternalTopics = 0;

    /// Returns -1 if there is no such node.
    [[nodiscard]] int indexOf(const QString& id) const;
};

/// "dead-letters", "active-topic": stable and untranslated.
QString idOf(NodeKind kind);
QString idOf(Evidence::Kind kind);
/// "Dead letters", translated.
QString titleOf(NodeKind kind);
/// Translated sentences that say how the edge is known.
QString evidenceText(const Edge& edge);

} // namespace models::flow
