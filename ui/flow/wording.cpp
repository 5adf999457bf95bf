#include "ui/flow/wording.h"

namespace ui::flow {

using namespace Qt::StringLiterals;
using models::flow::Edge;
using models::flow::Graph;
using models::flow::Node;
using models::flow::NodeKind;
using models::flow::Severity;

namespace {

/// Collects the first few of any number of names.
class NameList {
public:
    void add(const QString& name) {
        if (m_count++ < kShown)
            m_names.append(name);
    }
    [[nodiscard]] bool isEmpty() const { return m_count == 0; }
    [[nodiscard]] QString text() const {
        const QString names = m_names.join(u", "_s);
        return m_count > kShown ? Wording::tr("%1 and %n more", nullptr, m_count - kShown).arg(names) : names;
    }

private:
    static constexpr int kShown = 3;
    QStringList m_names;
    int m_count = 0;
};

models::PlainCell rateCell(double rate) {
    return {models::format::rate(rate), rate};
}

/// It is empty where a lag has no meaning, and a dash where it is unknown.
models::PlainCell lagCell(const models::Figure& lag) {
    if (lag == models::Figure())
        return {{}, -1};
    return models::doubtedCell(lag, models::format::count(lag.value));
}

models::PlainCell quietCell(const QString& text) {
    return models::stateCell(text, models::CellState::Quiet);
}

} // namespace

QString iconOf(NodeKind kind) {
    switch (kind) {
    case NodeKind::Topic:
        return u"topic"_s;
    case NodeKind::DeadLetters:
        return u"failed"_s;
    case NodeKind::Group:
        return u"group"_s;
    case NodeKind::Application:
        return u"application"_s;
    case NodeKind::Query:
        return u"ksql"_s;
    case NodeKind::Connector:
        return u"connector"_s;
    case NodeKind::Mirror:
        return u"mirror"_s;
    default:
        return u"client"_s;
    }
}

theme::Tone toneOf(Severity severity) {
    if (severity == Severity::None)
        return theme::Tone::Neutral;
    return severity == Severity::Error ? theme::Tone::Bad : theme::Tone::Warn;
}

QString summaryOf(const Node& node) {
    return node.rate < 0 ? node.summary : node.summary + u", "_s + models::format::rate(node.rate);
}

bool isLagLabeled(const Edge& edge) {
    return edge.lag.value > 0 && edge.lag.certainty.kind < models::Certainty::Kind::Stale;
}

QStringList labelOf(const Edge& edge) {
    QStringList lines;
    if (edge.rate >= 0)
        lines << (edge.rate < 10'000 ? models::format::rate(edge.rate)
                                     : Wording::tr("%1/s").arg(models::format::countShort(edge.rate)));
    if (isLagLabeled(edge))
        lines << Wording::tr("lag %1").arg(models::format::countShort(static_cast<double>(edge.lag.value)));
    return lines;
}

QString describe(const Graph& graph, int node) {
    NameList before;
    NameList after;
    for (const auto& edge : graph.edges) {
        if (edge.to == node)
            before.add(graph.nodes[edge.from].name);
        if (edge.from == node)
            after.add(graph.nodes[edge.to].name);
    }
    const Node& shown = graph.nodes[node];
    QStringList lines{shown.isTopic() ? Wording::tr("Topic %1").arg(shown.name) : shown.name, summaryOf(shown),
                      shown.status};
    if (shown.lag.value > 0)
        lines << models::explanation(shown.lag.certainty);
    if (!before.isEmpty())
        lines << (shown.isTopic() ? Wording::tr("Written by %1") : Wording::tr("Reads %1")).arg(before.text());
    if (!after.isEmpty())
        lines << (shown.isTopic() ? Wording::tr("Read by %1") : Wording::tr("Writes to %1")).arg(after.text());
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString describe(const Graph& graph, const Edge& edge) {
    QStringList lines{Wording::tr("From %1 to %2").arg(graph.nodes[edge.from].name, graph.nodes[edge.to].name),
                      edge.rate < 0 ? Wording::tr("The rate is not known.")
                                    : Wording::tr("Messages: %1").arg(models::format::rate(edge.rate))};
    if (edge.lag != models::Figure())
        lines << Wording::tr("Lag: %1").arg(
            models::qualified(models::format::count(edge.lag.value), edge.lag.certainty));
    if (isLagLabeled(edge) && !edge.lag.certainty.isExact())
        lines << models::explanation(edge.lag.certainty);
    return (lines << models::flow::evidenceText(edge)).join(u'\n');
}

shell::Location placeOf(const Node& node, const QString& cluster) {
    switch (node.kind) {
    case NodeKind::Topic:
        return {cluster, u"messages"_s, node.name, {}};
    case NodeKind::DeadLetters:
        return {cluster, u"deadletters"_s, node.name, {}};
    case NodeKind::Group:
        return {cluster, u"groups"_s, node.name, {}};
    case NodeKind::Application:
        return {cluster, u"applications"_s, node.name, {}};
    case NodeKind::Query:
        return {cluster, u"ksql"_s, {}, {}};
    case NodeKind::Connector:
        return {cluster, u"connectors"_s, node.name, {{u"connect"_s, node.connectCluster}}};
    case NodeKind::Mirror:
        return {cluster, u"mirrors"_s, node.id.section(u':', 2), {}};
    case NodeKind::Producer:
        return {cluster, node.id.startsWith(u"producer:") ? u"client-connections"_s : u"transactions"_s, {}, {}};
    case NodeKind::UnknownProducer:
        break;
    }
    return {};
}

models::PlainTable listOf(const Graph& graph) {
    models::PlainTable table{{{u"name"_s, Wording::tr("Name")},
                              {u"kind"_s, Wording::tr("Kind")},
                              {u"status"_s, Wording::tr("Status")},
                              {u"rate"_s, Wording::tr("Rate"), true},
                              {u"lag"_s, Wording::tr("Lag"), true},
                              {u"from"_s, Wording::tr("From")},
                              {u"to"_s, Wording::tr("To")}}};
    QList<NameList> before(graph.nodes.size());
    QList<NameList> after(graph.nodes.size());
    for (const auto& edge : graph.edges) {
        before[edge.to].add(graph.nodes[edge.from].name);
        after[edge.from].add(graph.nodes[edge.to].name);
    }
    for (int index = 0; index < graph.nodes.size(); ++index) {
        const Node& node = graph.nodes[index];
        if (node.kind == NodeKind::UnknownProducer)
            continue;
        const auto state = node.severity == Severity::None    ? models::CellState::Quiet
                           : node.severity == Severity::Error ? models::CellState::Error
                                                              : models::CellState::Warning;
        table.rows.append({node.id,
                           {{node.name},
                            quietCell(models::flow::titleOf(node.kind)),
                            models::stateCell(node.status, state),
                            node.isTopic() ? rateCell(node.rate) : models::PlainCell{{}, -1},
                            lagCell(node.lag),
                            {before[index].text()},
                            {after[index].text()}}});
    }
    return table;
}

models::PlainTable edgesOf(const Graph& graph, int node) {
    models::PlainTable table{{{u"name"_s, Wording::tr("Name")},
                              {u"role"_s, Wording::tr("Role")},
                              {u"evidence"_s, Wording::tr("Evidence")},
                              {u"rate"_s, Wording::tr("Rate"), true},
                              {u"lag"_s, Wording::tr("Lag"), true}}};
    for (const bool incoming : {true, false}) {
        for (const auto& edge : graph.edges) {
            if ((incoming ? edge.to : edge.from) != node)
                continue;
            const Node& other = graph.nodes[incoming ? edge.from : edge.to];
            const QString role = other.isTopic() ? (incoming ? Wording::tr("Input") : Wording::tr("Output"))
                                                 : (incoming ? Wording::tr("Writer") : Wording::tr("Reader"));
            table.rows.append({(incoming ? u'<' : u'>') + other.id,
                               {{other.name},
                                quietCell(role),
                                quietCell(models::flow::evidenceText(edge)),
                                rateCell(edge.rate),
                                lagCell(edge.lag)}});
        }
    }
    return table;
}

QString neighborOfRow(const QString& key) {
    return key.mid(1);
}

} // namespace ui::flow
