// Applications and groups, and the edges from the topics that they read.
#include "models/base/format.h"
#include "models/flow/graph_builder.h"
#include "models/flow/read_rates.h"
#include "models/flow/text.h"

namespace models::flow {

using namespace Qt::StringLiterals;

namespace {

QString groupTitle(const session::Group& group) {
    if (group.type.compare(u"share", Qt::CaseInsensitive) == 0)
        return Text::tr("Share group");
    return group.type.compare(u"streams", Qt::CaseInsensitive) == 0 ? Text::tr("Streams group")
                                                                    : Text::tr("Consumer group");
}

} // namespace

void GraphBuilder::addApplications() {
    for (const auto& application : std::as_const(m_applications)) {
        const bool isStreams = application.kind == applications::Kind::Streams;
        int node = m_nodeOfGroup.value(application.group, -1); // A ksqlDB query is a Streams application, too.
        if (node < 0)
            node = addNode({.id = u"application:"_s + application.id,
                            .kind = NodeKind::Application,
                            .name = application.id,
                            .summary = isStreams ? Text::tr("Streams application") : Text::tr("Flink job"),
                            .isSource = !isStreams && application.group.isEmpty(),
                            .group = application.group});
        if (!application.group.isEmpty())
            m_nodeOfGroup.insert(application.group, node);
        for (const auto& id : application.transactionalIds)
            m_nodeOfTransactionalId.insert(id, node);
        for (const auto& topic : application.internalTopics) {
            if (!topic.isProven())
                continue;
            m_graph.nodes[node].folded.append(topic.name);
            m_ownerOfInternalTopic.insert(topic.name, node);
            // The lag of its group must not hide a changelog that cannot be written.
            const auto* state = m_inputs.topics->find(topic.name);
            if (m_withInternalTopics ||
                (state != nullptr && state->offline + state->leaderSilent + state->underMinIsr > 0))
                link(node, topicNode(topic.name, -1), {Evidence::Kind::InternalTopic});
        }
    }
}

void GraphBuilder::addGroups() {
    for (const auto& group : m_groups.groups) {
        int node = m_nodeOfGroup.value(group.id, -1);
        if (node < 0) {
            const bool readsShownTopic =
                std::ranges::any_of(group.partitions, [this](const session::GroupPartition& each) {
                    const auto* topic = m_inputs.topics->find(each.partition.topic);
                    return topic == nullptr || !isHidden(*topic);
                });
            if (group.isReplay || (!readsShownTopic && !group.error && group.topology.isEmpty()))
                continue;
            node = addNode({.id = u"group:"_s + group.id,
                            .kind = NodeKind::Group,
                            .name = group.id,
                            .summary = groupTitle(group),
                            .group = group.id});
            m_nodeOfGroup.insert(group.id, node);
        }
        describeLag(m_graph.nodes[node], group);
        addGroupEdges(node, group);
    }
}

void GraphBuilder::addGroupEdges(int node, const session::Group& group) {
    const auto& partitions = group.partitions;
    const auto* record = m_inputs.timeline && !group.error ? m_inputs.timeline->groupOf(group.id) : nullptr;
    for (qsizetype next = 0; next < partitions.size();) {
        const QString& topic = partitions[next].partition.topic;
        FigureSum lag;
        bool isAssigned = false;
        for (; next < partitions.size() && partitions[next].partition.topic == topic; ++next) {
            const auto& each = partitions[next];
            lag.add(each.lag < 0 ? Figure{-1, Certainty::unknown(each.lagCertainty.reason)} : each.lagFigure());
            isAssigned = isAssigned || !each.memberId.isEmpty();
        }
        Edge* edge =
            addRead(topic, node, {isAssigned ? Evidence::Kind::Assignment : Evidence::Kind::Offsets, group.id});
        if (edge == nullptr)
            continue;
        edge->lag = lag.total();
        if (group.lagCertainty.kind == Certainty::Kind::Stale)
            edge->lag.certainty = weakest(edge->lag.certainty, group.lagCertainty);
        else if (record != nullptr)
            edge->rate = readRateOf(*record, topic);
    }
    for (const auto& subtopology : group.topology) {
        for (const auto& topic : subtopology.reads)
            addRead(topic, node, {Evidence::Kind::Topology, group.id});
        for (const auto& topic : subtopology.repartitionsTo + subtopology.changelogs)
            addWrite(node, topic, {Evidence::Kind::Topology, group.id});
    }
}

void GraphBuilder::describeLag(Node& node, const session::Group& group) const {
    node.lag = group.lagFigure();
    node.details = (node.details + u'\n' + explanation(node.lag.certainty)).trimmed();
    // A connector or a query may have its own explanation, such as being paused.
    if (!node.status.isEmpty() || node.kind == NodeKind::Connector)
        return;
    const QString lag = format::count(node.lag.value);
    const bool isKnown = node.lag.value >= 0 && figureText(node.lag, lag) == lag;
    node.summary =
        isKnown ? Text::tr("%1, lag %2").arg(node.summary, lag) : Text::tr("%1, lag unknown").arg(node.summary);
}

} // namespace models::flow
