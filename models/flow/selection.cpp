#include "models/flow/selection.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/flow/text.h"

#include <QRegularExpression>
#include <array>
#include <deque>
#include <limits>
#include <numeric>

namespace models::flow {

using namespace Qt::StringLiterals;

namespace {

constexpr int kAnyDistance = std::numeric_limits<int>::max();
constexpr int kProblemDistance = 2; ///< This reaches the producers of the topics that a failed reader reads.
constexpr int kEdgesPerNodeMax = 4;

/// Finds neighborhoods among the nodes that earlier filters have left.
class Neighborhoods {
public:
    explicit Neighborhoods(const Graph& graph)
        : m_before(static_cast<std::size_t>(graph.nodes.size()))
        , m_after(m_before.size())
        , m_allowed(m_before.size(), true) {
        for (const auto& edge : graph.edges) {
            m_after[edge.from].push_back(edge.to);
            m_before[edge.to].push_back(edge.from);
        }
    }

    [[nodiscard]] bool allows(int node) const { return m_allowed[node]; }
    [[nodiscard]] const std::vector<int>& before(int node) const { return m_before[node]; }
    [[nodiscard]] const std::vector<int>& after(int node) const { return m_after[node]; }

    /// Keeps only the seeds and what is upstream or downstream of them. It returns these, each seed followed by the
    /// nodes that it adds, so that any prefix of the list consists of whole neighborhoods.
    QList<int> narrow(const QList<int>& seeds, int distanceMax) {
        QList<int> kept;
        std::vector<bool> isKept(m_allowed.size());
        // The shortest distance from a seed so far, upstream and downstream.
        std::array<std::vector<int>, 2> reached;
        reached.fill(std::vector<int>(m_allowed.size(), kAnyDistance));
        struct Step {
            int node, direction, distance;
        };
        for (const int seed : seeds) {
            for (std::deque<Step> queue{{seed, 0, 0}, {seed, 1, 0}}; !queue.empty(); queue.pop_front()) {
                const auto [node, direction, distance] = queue.front();
                int& known = reached[direction][node];
                if (!m_allowed[node] || known <= distance || (known != kAnyDistance && distanceMax == kAnyDistance))
                    continue;
                known = distance;
                if (!isKept[node])
                    kept.append(node);
                isKept[node] = true;
                if (distance < distanceMax)
                    for (const int next : direction == 0 ? m_before[node] : m_after[node])
                        queue.push_back({next, direction, distance + 1});
            }
        }
        m_allowed = std::move(isKept);
        return kept;
    }

private:
    std::vector<std::vector<int>> m_before;
    std::vector<std::vector<int>> m_after;
    std::vector<bool> m_allowed;
};

/// A node also answers to the names of what is folded into it.
QList<int> nodesNamed(const Graph& graph, const QString& text, bool partly) {
    if (const int node = graph.indexOf(text); node >= 0)
        return {node};
    const bool isPattern = hasWildcards(text);
    const auto matches = [&](const QString& name) {
        if (name.isEmpty())
            return false;
        if (isPattern)
            return partly ? matchesGlob(text.toCaseFolded(), name.toCaseFolded()) : matchesGlob(text, name);
        return partly ? name.contains(text, Qt::CaseInsensitive) : name == text;
    };
    QList<int> found;
    for (int index = 0; index < graph.nodes.size(); ++index) {
        const Node& node = graph.nodes[index];
        if (node.kind != NodeKind::UnknownProducer &&
            (matches(node.name) || matches(node.group) || std::ranges::any_of(node.folded, matches)))
            found.append(index);
    }
    // An exact name goes first, so that a limit never cuts it off.
    std::stable_partition(found.begin(), found.end(), [&](int index) { return graph.nodes[index].name == text; });
    return found;
}

/// The longest prefix of `nodes` that is within the limits.
QList<int> withinLimit(const QList<int>& nodes, const Neighborhoods& neighborhoods, qsizetype graphSize, int nodesMax) {
    if (nodesMax == 0)
        return nodes;
    std::vector<bool> isTaken(static_cast<std::size_t>(graphSize));
    qsizetype count = 0;
    qsizetype edges = 0;
    for (; count < std::min<qsizetype>(nodes.size(), nodesMax); ++count) {
        const int node = nodes[count];
        for (const auto* neighbors : {&neighborhoods.before(node), &neighborhoods.after(node)})
            edges += std::ranges::count_if(*neighbors, [&isTaken](int other) -> bool { return isTaken[other]; });
        if (edges > qsizetype{nodesMax} * kEdgesPerNodeMax)
            break;
        isTaken[node] = true;
    }
    return nodes.first(count);
}

Graph subgraph(const Graph& graph, QList<int> kept) {
    if (kept.size() == graph.nodes.size())
        return graph;
    std::sort(kept.begin(), kept.end());
    Graph part{{}, {}, graph.certainty, graph.notes, graph.hiddenInternalTopics};
    QList<int> position(graph.nodes.size(), -1);
    for (const int node : std::as_const(kept)) {
        position[node] = static_cast<int>(part.nodes.size());
        part.nodes.append(graph.nodes[node]);
    }
    for (const auto& edge : graph.edges) {
        if (position[edge.from] < 0 || position[edge.to] < 0)
            continue;
        part.edges.append(edge);
        part.edges.last().from = position[edge.from];
        part.edges.last().to = position[edge.to];
    }
    return part;
}

QString leftOutText(const Graph& graph, const QList<int>& wanted, const QList<int>& shown) {
    int topics = 0;
    int others = 0;
    const auto count = [&](const QList<int>& nodes, int step) {
        for (const int node : nodes)
            if (graph.nodes[node].kind != NodeKind::UnknownProducer)
                (graph.nodes[node].isTopic() ? topics : others) += step;
    };
    count(wanted, 1);
    count(shown, -1);
    const QString topicText = Text::tr("%1 topic(s)", nullptr, topics).arg(format::count(topics));
    const QString otherText = Text::tr("%1 reader(s) and writer(s)", nullptr, others).arg(format::count(others));
    if (topics == 0 && others == 0)
        return {};
    return Text::tr("Left out: %1.")
        .arg(others == 0   ? topicText
             : topics == 0 ? otherText
                           : topicText + u", "_s + otherText);
}

/// The topic with the most known readers and writers, and among those the busiest.
int centralTopic(const Graph& graph, const Neighborhoods& neighborhoods) {
    int best = -1;
    std::pair<std::size_t, double> bestScore;
    for (int node = 0; node < graph.nodes.size(); ++node) {
        const std::pair score{neighborhoods.before(node).size() + neighborhoods.after(node).size(),
                              graph.nodes[node].rate};
        if (graph.nodes[node].isTopic() && (best < 0 || score > bestScore)) {
            best = node;
            bestScore = score;
        }
    }
    return std::max(best, 0);
}

/// For a graph that is too large to be shown whole.
Selection selectAutomatically(const Graph& graph, const Scope& scope, Neighborhoods& neighborhoods,
                              const QList<int>& all) {
    const auto limited = [&](const QList<int>& nodes) {
        return withinLimit(nodes, neighborhoods, all.size(), scope.nodesMax);
    };
    const auto isKnown = [&graph](int node) { return graph.nodes[node].kind != NodeKind::UnknownProducer; };
    const auto isConnected = [&](int node) {
        return !graph.nodes[node].isTopic() || graph.nodes[node].severity != Severity::None ||
               !neighborhoods.after(node).empty() || std::ranges::any_of(neighborhoods.before(node), isKnown);
    };
    QList<int> shown;
    for (const int node : all)
        if (isConnected(isKnown(node) ? node : neighborhoods.after(node).front()))
            shown.append(node);

    Selection selection;
    QString choice = Text::tr("The map shows the topics that have a known reader or writer.");
    if (shown.isEmpty() || limited(shown).size() < shown.size()) {
        if (const auto problems = problemsOf(graph); !problems.isEmpty()) {
            shown = limited(neighborhoods.narrow(problems, kProblemDistance));
            choice = Text::tr("The cluster is too large for one map, so this one shows the problems.");
        } else {
            const int earlier = graph.indexOf(scope.anchor);
            const int anchor = earlier >= 0 ? earlier : centralTopic(graph, neighborhoods);
            shown = limited(neighborhoods.narrow({anchor}, kAnyDistance));
            selection.anchor = graph.nodes[anchor].id;
            choice = Text::tr("The cluster is too large for one map, so this one shows what is connected to %1.")
                         .arg(graph.nodes[anchor].name);
        }
    }
    selection.graph = subgraph(graph, shown);
    selection.leftOut = choice + u' ' + leftOutText(graph, all, shown);
    return selection;
}

} // namespace

QList<int> problemsOf(const Graph& graph) {
    QList<int> problems;
    for (const Severity severity : {Severity::Error, Severity::Warning})
        for (int node = 0; node < graph.nodes.size(); ++node)
            if (graph.nodes[node].severity == severity)
                problems.append(node);
    return problems;
}

Selection select(const Graph& graph, const Scope& scope) {
    if (!scope.isFiltered() && scope.nodesMax == 0)
        return {graph};
    Neighborhoods neighborhoods(graph);
    QList<int> wanted(graph.nodes.size());
    std::iota(wanted.begin(), wanted.end(), 0);
    QList<int> seeds;
    const auto narrow = [&](const QList<int>& nodes, int distance) {
        seeds = nodes;
        seeds.removeIf([&neighborhoods](int node) { return !neighborhoods.allows(node); });
        wanted = neighborhoods.narrow(seeds, distance);
    };
    if (!scope.around.isEmpty())
        narrow(nodesNamed(graph, scope.around, false), kAnyDistance);
    if (scope.problemsOnly)
        narrow(problemsOf(graph), kProblemDistance);
    if (!scope.find.isEmpty())
        narrow(nodesNamed(graph, scope.find, true), 1);

    const auto shown = withinLimit(wanted, neighborhoods, graph.nodes.size(), scope.nodesMax);
    if (shown.size() < wanted.size() && !scope.isFiltered())
        return selectAutomatically(graph, scope, neighborhoods, wanted);
    Selection selection{subgraph(graph, shown)};
    for (const int node : std::as_const(seeds))
        selection.matches.append(graph.nodes[node].id);
    if (shown.size() < wanted.size())
        selection.leftOut =
            (Text::tr("There is too much here for one map.") + u' ' + leftOutText(graph, wanted, shown)).trimmed();
    return selection;
}

} // namespace models::flow
