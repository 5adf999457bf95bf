// `samsa flow show`: the nodes and edges of the map, each edge with its evidence.
#include "models/diagnosis/watched.h"
#include "models/flow/selection.h"
#include "models/flow/sources.h"
#include "models/flow/text.h"
#include "models/session/observer.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QJsonArray>
#include <QThread>
#include <future>

namespace models::flow {

using namespace Qt::StringLiterals;

namespace {

/// The brokers of a local cluster name only the producers that write while they are counting.
constexpr qint64 kWatchWritesMs = 1500;

/// Reads the sources side by side.
void readAll(const QList<Source>& sources, Inputs& inputs, const operations::Context& context) {
    std::vector<std::future<Result<Update>>> answers;
    answers.reserve(static_cast<std::size_t>(sources.size()));
    for (const Source source : sources)
        answers.push_back(std::async(std::launch::async, [source, before = inputs, own = context]() mutable {
            return readSource(source, before, own);
        }));
    for (qsizetype i = 0; i < sources.size(); ++i) {
        const auto answer = answers[static_cast<std::size_t>(i)].get();
        record(inputs, sources[i], answer, QDateTime::currentMSecsSinceEpoch());
    }
}

/// An observer waits only for the offsets that groups need. Those of the other topics say whether they have a producer
/// and whether they hold dead letters.
Result<session::TopicsSnapshot> withOffsets(session::TopicsSnapshot topics, const operations::Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    for (const auto at : {client::OffsetAt::Latest, client::OffsetAt::Earliest}) {
        QList<client::OffsetQuery> queries;
        QHash<client::TopicPartition, qint64*> missing;
        for (auto& topic : topics.topics) {
            for (auto& partition : topic.partitions) {
                if (partition.messages() >= 0 || partition.offline() || partition.leaderSilent)
                    continue;
                queries.append({{topic.name, partition.id}, at});
                missing.insert(queries.last().partition,
                               at == client::OffsetAt::Latest ? &partition.end : &partition.begin);
            }
        }
        if (queries.isEmpty())
            break;
        for (const auto& answer : admin->offsetsQuickly(queries).value_or(QList<client::OffsetResult>()))
            if (qint64* offset = missing.value(answer.partition); offset != nullptr && !answer.error)
                *offset = answer.offset;
    }
    for (auto& topic : topics.topics) {
        FigureSum sum;
        for (const auto& partition : std::as_const(topic.partitions))
            sum.add({partition.messages(), partition.messages() < 0 ? Certainty::unknown({}) : Certainty()});
        if (!topic.messageCertainty.isUpperBound()) {
            topic.messages = sum.total().value;
            topic.messageCertainty = sum.total().certainty;
        }
    }
    return topics;
}

Result<Inputs> readInputs(operations::Context& context) {
    Inputs inputs;
    auto sources = sourcesOf(context.cluster());
    const bool countsWrites = sources.removeOne(Source::Writes);
    if (countsWrites)
        readAll({Source::Writes}, inputs, context);
    auto* observer = TRY(context.backend<session::Observer>());
    auto seen = TRY(observer->observeGroups());
    if (seen.brokers->quorum.state == session::QuorumState::InDoubt) { // A look at the groups does not wait for it.
        const auto settled = TRY(observer->observeHealth());
        seen.brokers = settled.brokers;
        seen.topics = settled.topics;
    }
    inputs.topics = std::make_shared<session::TopicsSnapshot>(TRY(withOffsets(*seen.topics, context)));
    inputs.groups = seen.groups;
    inputs.clusterId = seen.brokers->clusterId;
    inputs.isQuorumLost = seen.brokers->quorum.state == session::QuorumState::Lost;

    auto later = sources;
    sources.removeIf([](Source source) { return prerequisiteOf(source).has_value(); });
    later.removeIf([&sources](Source source) { return sources.contains(source); });
    readAll(sources, inputs, context);
    if (inputs.writes.sinceMs > 0) {
        const qint64 watchedMs = QDateTime::currentMSecsSinceEpoch() - inputs.writes.sinceMs;
        QThread::msleep(static_cast<unsigned long>(std::clamp<qint64>(kWatchWritesMs - watchedMs, 0, kWatchWritesMs)));
        later.append(Source::Writes);
    }
    readAll(later, inputs, context);
    inputs.nowMs = QDateTime::currentMSecsSinceEpoch();
    inputs.problems = diagnosis::watchedProblems(context, inputs.clusterId, inputs.nowMs);
    return inputs;
}

PlainCell flowRateCell(double rate) {
    return rate < 0 ? operations::nullCell() : PlainCell{format::rate(rate), rate};
}

PlainCell flowLagCell(const Figure& lag) {
    return lag == Figure() ? operations::nullCell() : operations::figureCell(lag);
}

PlainTable nodeTable(const Graph& graph) {
    const bool hasRates = std::ranges::any_of(graph.nodes, [](const Node& node) { return node.rate >= 0; });
    // A summary has no sign for a doubt, but a cell has.
    const bool doubtsLag = std::ranges::any_of(
        graph.nodes, [](const Node& node) { return node.lag.value >= 0 && !node.lag.certainty.isExact(); });
    PlainTable table{{{.id = u"id"_s, .title = Text::tr("ID"), .shownAtFirst = false},
                      {u"name"_s, Text::tr("Name")},
                      {u"kind"_s, Text::tr("Kind")},
                      {u"summary"_s, Text::tr("Summary")},
                      {.id = u"rate"_s, .title = Text::tr("Rate"), .numeric = true, .shownAtFirst = hasRates},
                      {.id = u"lag"_s, .title = Text::tr("Lag"), .numeric = true, .shownAtFirst = doubtsLag},
                      {.id = u"severity"_s, .title = Text::tr("Severity"), .shownAtFirst = false},
                      {u"status"_s, Text::tr("Status")},
                      {.id = u"internalTopics"_s, .title = Text::tr("Internal topics"), .shownAtFirst = false}}};
    for (const auto& node : graph.nodes) {
        const bool isError = node.severity == Severity::Error;
        const bool isFine = node.severity == Severity::None;
        table.rows.append({node.id,
                           {{node.id},
                            {node.name},
                            {.text = titleOf(node.kind), .json = idOf(node.kind)},
                            {node.summary},
                            flowRateCell(node.rate),
                            flowLagCell(node.lag),
                            isFine ? operations::nullCell() : PlainCell{isError ? u"error"_s : u"warning"_s},
                            stateCell(node.status, isFine    ? CellState::Normal
                                                   : isError ? CellState::Error
                                                             : CellState::Warning),
                            operations::listCell(node.folded)}});
    }
    return table;
}

PlainTable edgeTable(const Graph& graph) {
    PlainTable table{{{u"from"_s, Text::tr("From")},
                      {u"to"_s, Text::tr("To")},
                      {u"rate"_s, Text::tr("Rate"), true},
                      {u"lag"_s, Text::tr("Lag"), true},
                      {u"evidence"_s, Text::tr("Evidence")}}};
    for (const auto& edge : graph.edges) {
        const Node& from = graph.nodes[edge.from];
        const Node& to = graph.nodes[edge.to];
        QJsonArray evidence;
        for (const auto& each : edge.evidence)
            evidence.append(QJsonObject{{u"kind"_s, idOf(each.kind)},
                                        {u"detail"_s, each.detail},
                                        {u"text"_s, evidenceText({.evidence = {each}})}});
        table.rows.append({from.id + u'\n' + to.id,
                           {{.text = from.name, .json = from.id},
                            {.text = to.name, .json = to.id},
                            flowRateCell(edge.rate),
                            flowLagCell(edge.lag),
                            {.text = evidenceText(edge), .json = evidence}}});
    }
    return table;
}

Result<operations::Answer> showFlow(const operations::Arguments& arguments, operations::Context& context) {
    const Inputs inputs = TRY(readInputs(context));
    const Graph whole = buildGraph(inputs, arguments.flag(u"internal"_s));
    const Scope scope{.around = arguments.text(u"name"_s), .problemsOnly = arguments.flag(u"problems"_s)};
    if (!scope.around.isEmpty() && select(whole, {.around = scope.around}).matches.isEmpty()) {
        QStringList reasons{Text::tr("No topic, group, application or connector has this name.")};
        if (whole.hiddenInternalTopics > 0)
            reasons << Text::tr("Internal topics need --internal.");
        return fail(ErrorCode::NotFound, scope.around, (reasons + whole.notes).join(u' '));
    }
    Graph graph = select(whole, scope).graph;
    if (scope.problemsOnly)
        graph.certainty =
            weakest(graph.certainty,
                    Certainty::atLeast(Text::tr("a single check cannot tell whether a group is stalled, stopped or "
                                                "falling behind, or whether a topic has gone silent")));
    operations::Answer answer{{{u"nodes"_s, Text::tr("Nodes"), nodeTable(graph), graph.certainty},
                               {u"edges"_s, Text::tr("Edges"), edgeTable(graph), graph.certainty}},
                              graph.notes};
    answer.sections[0].emptyText =
        scope.problemsOnly ? Text::tr("A single check found no problems.") : Text::tr("No topic was found.");
    answer.sections[1].emptyText = Text::tr("No reader or writer was found.");
    answer.notes << (inputs.writes.sinceMs > 0
                         ? Text::tr("Producers are named if they have written since %1, or have a transactional ID.")
                               .arg(format::clock(inputs.writes.sinceMs, false))
                         : Text::tr("Kafka names only transactional producers, so any topic may have more."));
    if (scope.problemsOnly)
        answer.notes << Text::tr("One look cannot tell how fast a group reads, or whether it is falling behind. "
                                 "The window and samsa watch can.");
    answer.ok = !scope.problemsOnly || problemsOf(graph).isEmpty();
    return answer;
}

} // namespace

void declareShowFlow(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.add({
        .id = u"flow show"_s,
        .title = Text::tr("Show who writes and reads each topic"),
        .description = Text::tr("It lists topics, groups, applications, connectors, ksqlDB queries, mirrors and "
                                "producers, and the edges between them. Each edge says how it is known."),
        .parameters = {{.name = u"name"_s,
                        .help = Text::tr("Show only what is upstream or downstream of this. It may contain * and ?."),
                        .positional = true,
                        .completion = operations::Parameter::Names::Topics},
                       {.name = u"problems"_s,
                        .type = Type::Flag,
                        .help = Text::tr("Show only problems and their neighbors, and exit with 3 if there are any.")},
                       {.name = u"internal"_s, .type = Type::Flag, .help = Text::tr("Include internal topics.")}},
        .examples = {{}, {u"orders"_s}, {u"shop.*"_s, u"--problems"_s}},
        .query = showFlow,
    });
}

} // namespace models::flow
