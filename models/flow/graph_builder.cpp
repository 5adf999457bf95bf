// Topics, and what the other parts of the builder share.
#include "models/flow/graph_builder.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/flow/sources.h"
#include "models/flow/text.h"

#include <numeric>

namespace models::flow {

using namespace Qt::StringLiterals;

namespace {

/// Flink has a new transactional ID for each checkpoint, and one example of a kind is proof enough.
constexpr qsizetype kEvidencePerKindMax = 2;

const session::GroupsSnapshot& groupsIn(const Inputs& inputs) {
    static const session::GroupsSnapshot none;
    return inputs.groups ? *inputs.groups : none;
}

double meanRate(const session::Topic& topic, const QList<QHash<QString, double>>& samples) {
    double sum = 0;
    int count = 0;
    for (const auto& sample : samples) {
        if (const double rate = sample.value(topic.name); rate >= 0) {
            sum += rate;
            ++count;
        }
    }
    return count == 0 || topic.messagesPerSecond < 0 ? topic.messagesPerSecond : sum / count;
}

} // namespace

Graph buildGraph(const Inputs& inputs, bool withInternalTopics) {
    return GraphBuilder(inputs, withInternalTopics).build();
}

GraphBuilder::GraphBuilder(const Inputs& inputs, bool withInternalTopics)
    : m_inputs(inputs)
    , m_groups(groupsIn(inputs))
    , m_withInternalTopics(withInternalTopics)
    , m_applications(applications::findApplications(*inputs.topics, m_groups, inputs.producers)) {}

Graph GraphBuilder::build() {
    m_graph.nodes.reserve(2 * m_inputs.topics->topics.size() + m_groups.groups.size());
    for (const auto& flow : m_inputs.mirrors.flows)
        m_mirrorTopics << flow.heartbeatsTopic << flow.checkpointsTopic << flow.offsetSyncsTopic << u"heartbeats"_s;
    addQueries();
    addApplications();
    addConnectors();
    addMirrors();
    addGroups();
    addObservedWrites();
    addTransactionalProducers();
    addDeadLetters();
    for (const auto& topic : m_inputs.topics->topics) {
        if (isHidden(topic))
            ++m_graph.hiddenInternalTopics;
        else if (!m_ownerOfInternalTopic.contains(topic.name))
            topicNode(topic.name, -1);
    }
    addUnknownProducers();
    addProblems();
    finish();
    return std::move(m_graph);
}

int GraphBuilder::addNode(Node node) {
    if (const auto known = m_nodeOfId.constFind(node.id); known != m_nodeOfId.constEnd())
        return *known;
    const auto index = static_cast<int>(m_graph.nodes.size());
    m_nodeOfId.insert(node.id, index);
    m_graph.nodes.append(std::move(node));
    return index;
}

bool GraphBuilder::isHidden(const session::Topic& topic) const {
    return !m_withInternalTopics &&
           (topic.internal || isInternalTopic(topic.name) || m_mirrorTopics.contains(topic.name));
}

int GraphBuilder::topicNode(const QString& name, int user) {
    const int owner = m_ownerOfInternalTopic.value(name, -1);
    if (owner >= 0 && owner == user)
        return -1;
    if (const auto known = m_nodeOfTopic.constFind(name); known != m_nodeOfTopic.constEnd())
        return *known;
    const auto* topic = m_inputs.topics->find(name);
    if (topic == nullptr || isHidden(*topic))
        return -1;
    const auto node = static_cast<int>(m_graph.nodes.size());
    m_graph.nodes.append(describeTopic(*topic));
    m_nodeOfTopic.insert(name, node);
    link(owner, node, {Evidence::Kind::InternalTopic});
    return node;
}

Node GraphBuilder::describeTopic(const session::Topic& topic) {
    const auto partitions = static_cast<int>(topic.partitions.size());
    QString& partitionText = m_partitionTexts[partitions];
    if (partitionText.isEmpty())
        partitionText = Text::tr("%n partition(s)", nullptr, partitions);
    Node node{.id = u"topic:"_s + topic.name, .name = topic.name, .summary = partitionText};
    if (topic.health.kind != Certainty::Kind::Stale && topic.leaderSilent == 0)
        node.rate = meanRate(topic, m_inputs.recentTopicRates);
    if (topic.offline > 0) {
        node.status = Text::tr("%n offline", nullptr, topic.offline);
        node.problem = Text::tr("%1 has offline partitions").arg(topic.name);
    } else if (topic.leaderSilent > 0) {
        node.status = Text::tr("%n unreachable", nullptr, topic.leaderSilent);
        node.problem = Text::tr("%1 has partitions whose leader does not answer").arg(topic.name);
    } else if (m_inputs.isQuorumLost) {
        node.status = Text::tr("No quorum");
        node.problem = Text::tr("%1 cannot get a new leader, because the cluster has no quorum").arg(topic.name);
    } else if (topic.underMinIsr > 0) {
        node.status = Text::tr("%n below min ISR", nullptr, topic.underMinIsr);
        node.problem = Text::tr("%1 refuses writes").arg(topic.name);
    }
    if (!node.problem.isEmpty())
        node.severity = Severity::Error;
    return node;
}

void GraphBuilder::markDeadLetters(int topic) {
    Node& node = m_graph.nodes[topic];
    if (std::exchange(node.kind, NodeKind::DeadLetters) == NodeKind::DeadLetters || node.severity != Severity::None)
        return;
    const auto* state = m_inputs.topics->find(node.name);
    const bool wasWritten = std::ranges::any_of(state->partitions, [](const auto& each) { return each.end > 0; });
    const Figure letters = m_inputs.waitingLetters.value(node.name, {state->messages, state->messageCertainty});
    if (letters.value == 0 || !wasWritten)
        return;
    node.severity = Severity::Warning;
    if (letters.value < 0) { // Its first offsets are not known yet, so they may have expired.
        node.status = Text::tr("Has received dead letters");
        node.problem = Text::tr("%1 has received dead letters").arg(node.name);
        return;
    }
    const auto plural = static_cast<int>(std::min<qint64>(letters.value, 1'000'000));
    node.status =
        Text::tr("%1 dead letter(s)", nullptr, plural).arg(qualified(format::count(letters.value), letters.certainty));
    node.problem = Text::tr("%1 holds dead letters").arg(node.name);
}

Edge* GraphBuilder::link(int from, int to, const Evidence& evidence) {
    if (from < 0 || to < 0 || from == to)
        return nullptr;
    auto found = m_edgeOfEnds.find({from, to});
    if (found == m_edgeOfEnds.end()) {
        found = m_edgeOfEnds.insert({from, to}, static_cast<int>(m_graph.edges.size()));
        m_graph.edges.append({from, to});
    }
    Edge& edge = m_graph.edges[*found];
    const auto alike =
        std::ranges::count_if(edge.evidence, [&evidence](const Evidence& each) { return each.kind == evidence.kind; });
    if (alike < kEvidencePerKindMax && !edge.evidence.contains(evidence))
        edge.evidence.append(evidence);
    return &edge;
}

Edge* GraphBuilder::addRead(const QString& topic, int reader, const Evidence& evidence) {
    return link(topicNode(topic, reader), reader, evidence);
}

Edge* GraphBuilder::addWrite(int writer, const QString& topic, const Evidence& evidence) {
    return link(writer, topicNode(topic, writer), evidence);
}

void GraphBuilder::addGap(const Certainty& certainty) {
    if (certainty.isExact())
        return;
    m_graph.certainty = weakest(m_graph.certainty, certainty);
    const QString note = Text::tr("Parts of the flow may be missing or out of date, because %1.").arg(certainty.reason);
    if (!certainty.reason.isEmpty() && !m_graph.notes.contains(note))
        m_graph.notes.append(note);
}

void GraphBuilder::finish() {
    addGap(m_inputs.groups ? m_groups.completeness : Certainty::atLeast(Text::tr("the groups are not listed yet")));
    for (const auto& certainty : {m_inputs.topics->health, m_inputs.connectTopics.certainty, m_inputs.mirrors.certainty,
                                  m_inputs.producers.certainty, m_inputs.writes.certainty})
        addGap(certainty);
    for (const auto& failure : failuresOf(m_inputs)) {
        m_graph.certainty = weakest(m_graph.certainty, Certainty::atLeast(failure.title));
        m_graph.notes.append(failure.sentence);
    }

    const auto& nodes = std::as_const(m_graph.nodes);
    QList<int> order(nodes.size());
    std::iota(order.begin(), order.end(), 0);
    std::sort(order.begin(), order.end(), [&nodes](int a, int b) { return nodes[a].id < nodes[b].id; });
    QList<int> position(order.size());
    QList<Node> sorted;
    sorted.reserve(order.size());
    for (const int index : std::as_const(order)) {
        position[index] = static_cast<int>(sorted.size());
        sorted.append(std::move(m_graph.nodes[index]));
    }
    m_graph.nodes = std::move(sorted);
    for (auto& edge : m_graph.edges) {
        edge.from = position[edge.from];
        edge.to = position[edge.to];
        const Node& from = m_graph.nodes.at(edge.from);
        const Node& to = m_graph.nodes.at(edge.to);
        const bool isConcerned = to.troubledTopics.isEmpty() || to.troubledTopics.contains(from.name);
        if (!from.isTopic())
            edge.severity = from.isSource ? from.severity : Severity::None;
        else if (!to.isTopic() && isConcerned && (edge.lag.value != 0 || to.severity == Severity::Error))
            edge.severity = to.severity;
    }
    std::sort(m_graph.edges.begin(), m_graph.edges.end(),
              [](const Edge& a, const Edge& b) { return std::pair(a.from, a.to) < std::pair(b.from, b.to); });
}

} // namespace models::flow
