// Connectors, ksqlDB queries and mirrors.
#include "models/base/format.h"
#include "models/flow/graph_builder.h"
#include "models/flow/text.h"

#include <QRegularExpression>

namespace models::flow {

using namespace Qt::StringLiterals;

namespace {

/// "Jdbc source" for io.confluent.connect.jdbc.JdbcSourceConnector.
QString pluginTitle(const connect::Connector& connector) {
    QString name = connect::shortClassName(connector.connectorClass);
    for (const QStringView suffix : {u"Connector", u"Source", u"Sink"})
        if (name.endsWith(suffix))
            name.chop(suffix.size());
    if (connector.connectorClass.startsWith(u"io.debezium."))
        name = u"Debezium"_s;
    if (name.isEmpty() || connector.type == connect::ConnectorType::Unknown)
        return Text::tr("Connector");
    return (connector.type == connect::ConnectorType::Sink ? Text::tr("%1 sink") : Text::tr("%1 source")).arg(name);
}

/// An old answer still shows a failure, but never that all is well.
void markOld(Node& node, qint64 sinceMs) {
    if (sinceMs == 0)
        return;
    const QString clock = format::clock(sinceMs, false);
    node.status = node.status.isEmpty() ? Text::tr("Last seen at %1").arg(clock)
                                        : Text::tr("%1, as of %2").arg(node.status, clock);
}

qint64 oldSince(const Inputs& inputs, Source source) {
    return inputs.hasFailed(source) ? inputs.states.value(source).answeredMs : 0;
}

Node describeConnector(const connect::Connector& connector) {
    Node node{
        .id = u"connector:%1/%2"_s.arg(connector.cluster, connector.name),
        .kind = NodeKind::Connector,
        .name = connector.name,
        .summary =
            Text::tr("%1, %n task(s)", nullptr, static_cast<int>(connector.tasks.size())).arg(pluginTitle(connector)),
        .details = connect::causeOf(connector.firstTrace()),
        .isSource = connector.type == connect::ConnectorType::Source,
        .group = connector.group(),
        .connectCluster = connector.cluster};
    if (connector.state != connect::State::Running)
        node.status = connect::titleOf(connector.state);
    if (const int failed = connector.countTasks(connect::State::Failed); failed > 0) {
        const auto first = std::ranges::find(connector.tasks, connect::State::Failed, &connect::Task::state);
        node.status =
            failed == 1 ? Text::tr("Task %1 failed").arg(first->id) : Text::tr("%n task(s) failed", nullptr, failed);
        node.problem =
            (failed == 1 ? Text::tr("%1 has a failed task") : Text::tr("%1 has failed tasks")).arg(node.name);
        node.severity = Severity::Error;
    } else if (connector.state == connect::State::Failed) {
        node.problem = Text::tr("%1 has failed").arg(node.name);
        node.severity = Severity::Error;
    } else if (connect::isTrouble(connector.state)) {
        node.problem = Text::tr("%1 is not running").arg(node.name);
        node.severity = Severity::Warning;
    }
    return node;
}

Node describeQuery(const ksql::RunningQuery& query) {
    Node node{.id = u"query:"_s + query.id,
              .kind = NodeKind::Query,
              .name = query.id,
              .summary = Text::tr("ksqlDB query"),
              .details = (query.error + u'\n' + query.statement.simplified()).trimmed(),
              .group = query.group};
    if (query.state == u"ERROR") {
        node.status = Text::tr("Failed");
        node.problem = Text::tr("%1 has failed").arg(query.id);
        node.severity = Severity::Error;
    } else if (query.state == u"UNRESPONSIVE") {
        node.status = Text::tr("Not responding");
        node.problem = Text::tr("%1 is not responding").arg(query.id);
        node.severity = Severity::Warning;
    } else if (query.state == u"PAUSED") {
        node.status = Text::tr("Paused");
    } else if (query.state != u"RUNNING") {
        node.status = Text::tr("State unknown");
    }
    return node;
}

Node describeMirror(const mirrors::MirrorFlow& flow) {
    using State = mirrors::MirrorFlow::State;
    Node node{.id = (flow.isInbound() ? u"mirror:from:"_s : u"mirror:to:"_s) + flow.remote(),
              .kind = NodeKind::Mirror,
              .name = (flow.isInbound() ? Text::tr("Mirror from %1") : Text::tr("Mirror to %1")).arg(flow.remote()),
              .summary = Text::tr("MirrorMaker 2"),
              .isSource = flow.isInbound()};
    const QString delay = qualified(format::duration(flow.delayMs.value), flow.delayMs.certainty);
    if (flow.state == State::Copying) {
        node.summary = Text::tr("Delay: %1").arg(delay);
    } else if (flow.state == State::Behind) {
        node.status = Text::tr("%1 behind").arg(delay);
        node.problem = Text::tr("the mirror from %1 is behind").arg(flow.remote());
        node.severity = Severity::Warning;
    } else if (flow.state == State::Silent) {
        node.status = Text::tr("No heartbeats");
        node.problem = Text::tr("the mirror from %1 is silent").arg(flow.remote());
        node.severity = Severity::Error;
    } else {
        node.summary = Text::tr("MirrorMaker 2, delay unknown");
        node.details = Text::tr("No copied heartbeat can be read on this cluster, so the delay is unknown.");
    }
    if (!flow.topicsCertainty.isExact())
        node.details =
            (node.details + u'\n' + Text::tr("It may copy more topics, because %1.").arg(flow.topicsCertainty.reason))
                .trimmed();
    return node;
}

} // namespace

bool GraphBuilder::isOtherCluster(const QString& kafkaClusterId) const {
    return !kafkaClusterId.isEmpty() && !m_inputs.clusterId.isEmpty() && kafkaClusterId != m_inputs.clusterId;
}

void GraphBuilder::addConnectors() {
    for (const auto& connector : m_inputs.connectors.connectors) {
        if (isOtherCluster(m_inputs.connectTopics.kafkaClusterIds.value(connector.cluster))) {
            const QString note = Text::tr("The Connect cluster %1 uses another Kafka cluster, so it is left out.")
                                     .arg(connector.cluster);
            if (!m_graph.notes.contains(note))
                m_graph.notes.append(note);
            continue;
        }
        Node described = describeConnector(connector);
        markOld(described, connector.staleSinceMs > 0 ? connector.staleSinceMs : oldSince(m_inputs, Source::Connect));
        const int node = addNode(std::move(described));
        m_nodesOfConnector.insert(connector.name, node);
        if (const QString group = connector.group(); !group.isEmpty() && !m_nodeOfGroup.contains(group))
            m_nodeOfGroup.insert(group, node);
        addConnectorTopics(node, connector);
    }
}

void GraphBuilder::addConnectorTopics(int node, const connect::Connector& connector) {
    if (connector.type == connect::ConnectorType::Source) {
        // A transform can send the messages of a source to another topic than the one in its settings.
        const auto active = m_inputs.connectTopics.active.value({connector.cluster, connector.name});
        for (const auto& topic : active)
            addWrite(node, topic, {Evidence::Kind::ActiveTopic});
        if (active.isEmpty())
            for (const auto& topic : connector.configuredTopics())
                addWrite(node, topic, {Evidence::Kind::Setting, connector.config.key(topic, u"topic"_s)});
    } else if (connector.type == connect::ConnectorType::Sink) {
        for (const auto& topic : connector.configuredTopics())
            addRead(topic, node, {Evidence::Kind::Setting, u"topics"_s});
        // Matching every topic is slow, and needed only until the sink's group names them.
        const auto* group = m_groups.find(connector.group());
        if (!connector.topicsRegex().isEmpty() && (group == nullptr || group->partitions.isEmpty()))
            if (const QRegularExpression regex(QRegularExpression::anchoredPattern(connector.topicsRegex()));
                regex.isValid())
                for (const auto& topic : m_inputs.topics->topics)
                    if (regex.match(topic.name).hasMatch())
                        addRead(topic.name, node, {Evidence::Kind::Setting, u"topics.regex"_s});
    }
    const Evidence setting{Evidence::Kind::Setting, u"errors.deadletterqueue.topic.name"_s};
    if (const Edge* edge = addWrite(node, connector.deadLetterTopic(), setting))
        markDeadLetters(edge->to);
}

void GraphBuilder::addQueries() {
    const ksql::Catalog& catalog = m_inputs.ksql;
    if (isOtherCluster(catalog.kafkaClusterId)) {
        m_graph.notes.append(Text::tr("ksqlDB uses another Kafka cluster, so it is left out."));
        return;
    }
    for (const auto& query : catalog.queries) {
        Node described = describeQuery(query);
        markOld(described, oldSince(m_inputs, Source::Ksql));
        const int node = addNode(std::move(described));
        if (!query.group.isEmpty())
            m_nodeOfGroup.insert(query.group, node);
        for (const auto& name : query.sources)
            if (const auto* source = catalog.find(name))
                addRead(source->topic, node, {Evidence::Kind::Query, name});
        for (const auto& name : query.sinks)
            if (const auto* sink = catalog.find(name))
                addWrite(node, sink->topic, {Evidence::Kind::Query, name});
    }
}

void GraphBuilder::addMirrors() {
    for (const auto& flow : m_inputs.mirrors.flows) {
        Node described = describeMirror(flow);
        markOld(described, oldSince(m_inputs, Source::Mirrors));
        const int node = addNode(std::move(described));
        for (const auto& topic : flow.topics) {
            const Evidence evidence{Evidence::Kind::Mirror, topic.source};
            if (!flow.isInbound())
                addRead(topic.source, node, evidence);
            else if (addWrite(node, topic.target, evidence) != nullptr)
                m_mirrorOfCopy.insert(topic.target, node);
        }
    }
}

} // namespace models::flow
