#pragma once
// The state of one call of buildGraph(). Only this folder uses it. Services claim their groups first, so that a sink
// or a query is drawn instead of its group.

#include "models/flow/inputs.h"

namespace models::flow {

class GraphBuilder {
public:
    GraphBuilder(const Inputs& inputs, bool withInternalTopics);
    Graph build();

private:
    // graph_builder.cpp
    int addNode(Node node);
    /// Returns -1 if the topic does not exist or is hidden. An application's internal topic is hidden from the
    /// application itself, and appears once another node uses it.
    int topicNode(const QString& name, int user);
    /// Returns null if either end is -1. The pointer is valid until the next call.
    Edge* link(int from, int to, const Evidence& evidence);
    Edge* addRead(const QString& topic, int reader, const Evidence& evidence);
    Edge* addWrite(int writer, const QString& topic, const Evidence& evidence);
    [[nodiscard]] bool isHidden(const session::Topic& topic) const;
    Node describeTopic(const session::Topic& topic);
    void markDeadLetters(int topic);
    void addGap(const Certainty& certainty);
    void finish();

    // graph_services.cpp
    void addConnectors();
    void addConnectorTopics(int node, const connect::Connector& connector);
    void addQueries();
    void addMirrors();
    [[nodiscard]] bool isOtherCluster(const QString& kafkaClusterId) const;

    // graph_consumers.cpp
    void addApplications();
    void addGroups();
    void addGroupEdges(int node, const session::Group& group);
    void describeLag(Node& node, const session::Group& group) const;

    // graph_problems.cpp
    /// Adds what the records of problems say to the nodes of groups and topics.
    void addProblems();

    // graph_writers.cpp
    void addObservedWrites();
    int ownerOfClient(const ObservedWrite& write, const QHash<QString, QSet<int>>& readersByClientId) const;
    void addTransactionalProducers();
    void addDeadLetters();
    void addUnknownProducers();

    const Inputs& m_inputs;
    const session::GroupsSnapshot& m_groups;
    bool m_withInternalTopics;
    Graph m_graph;
    QList<applications::Application> m_applications;
    QHash<QString, int> m_nodeOfId;
    QHash<QString, int> m_nodeOfTopic;
    QHash<QString, int> m_nodeOfGroup;
    QMultiHash<QString, int> m_nodesOfConnector; ///< Several Connect clusters may use one name.
    QHash<QString, int> m_nodeOfTransactionalId;
    QHash<QString, int> m_ownerOfInternalTopic;
    QHash<QString, int> m_mirrorOfCopy;
    QSet<QString> m_mirrorTopics; ///< MirrorMaker's own.
    QHash<std::pair<int, int>, int> m_edgeOfEnds;
    QHash<int, QString> m_partitionTexts; ///< Translating "3 partitions" for each of many topics would be slow.
};

} // namespace models::flow
