// Who writes to a topic. Kafka keeps no record of that, so it takes a local cluster's brokers, a transactional ID or
// the headers of a dead letter to name a producer.
#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/flow/graph_builder.h"
#include "models/flow/text.h"

#include <QRegularExpression>

namespace models::flow {

using namespace Qt::StringLiterals;

namespace {

/// Returns -1 unless there is exactly one.
template <class Nodes>
int onlyNode(const Nodes& nodes) {
    return nodes.size() == 1 ? *nodes.begin() : -1;
}

} // namespace

int GraphBuilder::ownerOfClient(const ObservedWrite& write, const QHash<QString, QSet<int>>& readersByClientId) const {
    // Connect and Streams derive their producers' client IDs from their own names.
    static const QRegularExpression ofConnector(u"^connector-(?:dlq-)?producer-(.+)-\\d+$"_s);
    static const QRegularExpression ofStreams(u"^(.+-StreamThread-\\d+)(?:-\\d+_\\d+)?-producer$"_s);
    if (const auto match = ofConnector.match(write.name); match.hasMatch())
        if (const int node = onlyNode(m_nodesOfConnector.values(match.captured(1))); node >= 0)
            return node;
    if (const auto match = ofStreams.match(write.name); match.hasMatch())
        return onlyNode(readersByClientId.value(match.captured(1) + u"-consumer"_s));
    if (write.name.contains(u"MirrorSourceConnector"))
        return m_mirrorOfCopy.value(write.topic, -1);
    // A member of a group is this very process only if no other process uses the client ID.
    const auto& connected = m_inputs.writes.connected;
    if (!write.program.isEmpty() && connected.count(write.name) == 1 && connected.value(write.name) == write.client)
        return onlyNode(readersByClientId.value(write.name));
    return -1;
}

void GraphBuilder::addObservedWrites() {
    if (m_inputs.writes.list.isEmpty())
        return;
    QHash<QString, QSet<int>> readersByClientId;
    for (const auto& group : m_groups.groups)
        if (const int node = m_nodeOfGroup.value(group.id, -1); node >= 0)
            for (const auto& member : group.members)
                readersByClientId[member.clientId].insert(node);
    QHash<qint64, QString> transactionalIds;
    for (const auto& transaction : m_inputs.producers.transactions)
        transactionalIds.insert(transaction.producerId, transaction.id);

    QHash<std::pair<int, int>, double> rates;
    for (const auto& write : m_inputs.writes.list) {
        const auto* topic = m_inputs.topics->find(write.topic);
        if (topic == nullptr || isHidden(*topic))
            continue;
        int node = ownerOfClient(write, readersByClientId);
        for (const qint64 id : write.producerIds)
            if (node < 0 && transactionalIds.contains(id))
                node = m_nodeOfTransactionalId.value(transactionalIds.value(id), -1);
        if (node < 0)
            node = m_ownerOfInternalTopic.value(write.topic, -1);
        if (node < 0)
            node = addNode({.id = u"producer:%1/%2"_s.arg(write.name, write.program),
                            .kind = NodeKind::Producer,
                            .name = write.name.isEmpty() ? Text::tr("No client ID") : write.name,
                            .summary = write.program.isEmpty() ? Text::tr("Producer")
                                                               : Text::tr("Producer, %1").arg(write.program),
                            .isSource = true});
        for (const qint64 id : write.producerIds)
            if (transactionalIds.contains(id) && !m_nodeOfTransactionalId.contains(transactionalIds.value(id)))
                m_nodeOfTransactionalId.insert(transactionalIds.value(id), node);
        if (Edge* edge = addWrite(node, write.topic, {Evidence::Kind::Observed, write.name})) {
            double& sum = rates[{edge->from, edge->to}];
            const bool isKnown = sum >= 0 && write.rate >= 0 && !m_inputs.hasFailed(Source::Writes) &&
                                 m_inputs.topics->health.kind != Certainty::Kind::Stale;
            sum = isKnown ? sum + write.rate : -1;
            edge->rate = sum;
        }
    }
}

void GraphBuilder::addTransactionalProducers() {
    // An exactly-once source has the transactional IDs WORKERS' GROUP-CONNECTOR-TASK.
    static const QRegularExpression ofTask(u"^(.+)-\\d+$"_s);
    QStringList workerGroups;
    for (const auto& group : m_groups.groups)
        if (group.type == u"connect")
            workerGroups.append(group.id + u'-');

    const auto topicsById = applications::topicsByTransactionalId(m_inputs.producers);
    QStringList ids = topicsById.keys();
    ids.sort();
    for (const auto& id : std::as_const(ids)) {
        int node = m_nodeOfTransactionalId.value(id, -1);
        for (const auto& prefix : std::as_const(workerGroups))
            if (node < 0 && id.startsWith(prefix))
                node = onlyNode(m_nodesOfConnector.values(ofTask.match(id.mid(prefix.size())).captured(1)));
        for (const auto& name : topicsById[id]) {
            const auto* topic = m_inputs.topics->find(name);
            if (topic == nullptr || isHidden(*topic))
                continue;
            if (node < 0)
                node = addNode({.id = u"transactional:"_s + id,
                                .kind = NodeKind::Producer,
                                .name = id,
                                .summary = Text::tr("Transactional producer"),
                                .isSource = true});
            addWrite(node, name, {Evidence::Kind::Transaction, id});
        }
    }
}

void GraphBuilder::addDeadLetters() {
    for (const auto& origin : m_inputs.deadLetters) {
        // A header is message content, so it is shown only as far as it names something in this cluster.
        const int original = topicNode(origin.originalTopic, -1);
        if (original < 0)
            continue;
        int from = m_nodeOfGroup.value(origin.group, onlyNode(m_nodesOfConnector.values(origin.connector)));
        if (from < 0)
            from = original;
        const Edge* edge = addWrite(from, origin.topic, {Evidence::Kind::Headers, origin.originalTopic});
        if (edge != nullptr && isNamedForDeadLetters(origin.topic))
            markDeadLetters(edge->to);
    }
}

void GraphBuilder::addUnknownProducers() {
    const auto count = static_cast<int>(m_graph.nodes.size());
    QList<bool> hasWriter(count, false);
    for (const auto& edge : std::as_const(m_graph.edges))
        hasWriter[edge.to] = true;

    Node unknown{
        .id = {}, .kind = NodeKind::UnknownProducer, .name = titleOf(NodeKind::UnknownProducer), .isSource = true};
    if (m_inputs.writes.sinceMs > 0) {
        unknown.summary = Text::tr("Not identified yet");
        unknown.details = Text::tr("The brokers name a producer when it writes. They have been watching since %1.")
                              .arg(format::clock(m_inputs.writes.sinceMs, false));
    } else {
        const bool isAsked = m_inputs.states.value(Source::Transactions).answeredMs > 0;
        unknown.summary = isAsked && m_inputs.producers.certainty.isExact() ? Text::tr("No transactional ID")
                                                                            : Text::tr("Kafka does not name it");
        unknown.details = Text::tr("Kafka names only transactional producers. There may be one producer or many.");
    }
    const QList<Evidence> evidence{{Evidence::Kind::Messages}};
    for (int node = 0; node < count; ++node) {
        if (hasWriter[node] || !m_graph.nodes.at(node).isTopic())
            continue;
        // The end offset is used instead of the rate, so that the node does not come and go with the traffic.
        const auto* topic = m_inputs.topics->find(m_graph.nodes.at(node).name);
        if (std::ranges::none_of(topic->partitions, [](const session::Partition& each) { return each.end > 0; }))
            continue;
        unknown.id = u"unknown:"_s + topic->name;
        m_graph.edges.append({static_cast<int>(m_graph.nodes.size()), node, evidence});
        m_graph.nodes.append(unknown);
    }
}

} // namespace models::flow
