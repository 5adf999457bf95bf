// Removes cycles, assigns columns, and then lays out each connected part by itself. The parts share their columns, and
// are stacked with the largest at the top.
#include "models/flow/layout.h"

#include "models/flow/layered_graph.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

namespace models::flow {

namespace {

constexpr double kPortPitch = 12;
constexpr double kUnlabeledSpanHeight = 6;

class Layouter {
public:
    explicit Layouter(const LayoutInput& input)
        : m_input(input)
        , m_vertexOfNode(static_cast<std::size_t>(input.nodes.size())) {
        m_layout.boxes.resize(input.nodes.size());
        m_layout.routes.resize(input.edges.size());
    }

    Layout run() {
        assignColumns(removeCycles());
        measureColumns();
        double bottom = 0;
        for (const auto& part : connectedParts())
            bottom = layOutPart(part, bottom == 0 ? 0 : bottom + m_input.rowGap);
        m_layout.size.setHeight(bottom);
        return std::move(m_layout);
    }

private:
    struct Part {
        std::vector<int> nodes;
        std::vector<int> edges;
    };
    /// A span with the vertices that it joins.
    struct Link {
        int left = 0;
        int right = 0;
        double height = 0;
        Span* span = nullptr;
    };

    [[nodiscard]] std::pair<int, int> endsFromLeft(int edge) const {
        const auto& ends = m_input.edges[edge];
        return m_layout.routes[edge].isReversed ? std::pair(ends.to, ends.from) : std::pair(ends.from, ends.to);
    }

    /// Reverses the back edges of a depth-first search, and returns the nodes in topological order. The search starts
    /// at nodes without an incoming edge, and then at those that may be farthest left.
    std::vector<int> removeCycles() {
        const auto count = static_cast<std::size_t>(m_input.nodes.size());
        std::vector<std::vector<int>> leaving(count);
        std::vector<bool> hasIncoming(count);
        for (int edge = 0; edge < m_input.edges.size(); ++edge) {
            leaving[m_input.edges[edge].from].push_back(edge);
            hasIncoming[m_input.edges[edge].to] = true;
        }
        std::vector<int> roots(count);
        std::iota(roots.begin(), roots.end(), 0);
        std::ranges::sort(roots, {}, [&](int node) {
            return std::tuple<bool, int, int>(hasIncoming[node], m_input.nodes[node].firstColumn, node);
        });
        enum class State { New, Open, Done };
        std::vector<State> states(count, State::New);
        std::vector<int> finished;
        std::vector<std::pair<int, std::size_t>> path;
        for (const int root : roots) {
            if (states[root] == State::New)
                path.emplace_back(root, 0);
            while (!path.empty()) {
                const int node = path.back().first;
                states[node] = State::Open;
                if (path.back().second == leaving[node].size()) {
                    states[node] = State::Done;
                    finished.push_back(node);
                    path.pop_back();
                    continue;
                }
                const int edge = leaving[node][path.back().second++];
                const int next = m_input.edges[edge].to;
                m_layout.routes[edge].isReversed = states[next] == State::Open;
                if (states[next] == State::New)
                    path.emplace_back(next, 0);
            }
        }
        std::ranges::reverse(finished);
        return finished;
    }

    /// Longest paths from the left.
    void assignColumns(const std::vector<int>& order) {
        std::vector<std::vector<int>> before(order.size());
        for (int edge = 0; edge < m_input.edges.size(); ++edge)
            before[endsFromLeft(edge).second].push_back(endsFromLeft(edge).first);
        auto& columns = m_layout.columnOfNode;
        columns.resize(m_input.nodes.size());
        for (const int node : order) {
            const int first = m_input.nodes[node].firstColumn;
            int column = first;
            for (const int earlier : before[node])
                column = std::max(column, columns[earlier] + 1);
            columns[node] = column + (column - first) % 2;
        }
    }

    void measureColumns() {
        auto& columns = m_layout.columns;
        for (int node = 0; node < m_input.nodes.size(); ++node) {
            const int column = m_layout.columnOfNode[node];
            if (column >= columns.size())
                columns.resize(column + 1);
            columns[column].width = std::max(columns[column].width, m_input.nodes[node].width);
        }
        double right = 0;
        for (auto& column : columns) {
            column.left = right == 0 ? 0 : right + m_input.columnGap;
            right = column.left + column.width;
        }
        m_layout.size.setWidth(right);
    }

    [[nodiscard]] std::vector<Part> connectedParts() const {
        std::vector<int> parents(static_cast<std::size_t>(m_input.nodes.size()));
        std::iota(parents.begin(), parents.end(), 0);
        const auto rootOf = [&parents](int node) {
            while (parents[node] != node)
                node = parents[node] = parents[parents[node]];
            return node;
        };
        for (const auto& edge : m_input.edges) {
            const int a = rootOf(edge.from);
            const int b = rootOf(edge.to);
            parents[std::max(a, b)] = std::min(a, b);
        }
        std::vector<Part> parts(parents.size());
        for (int node = 0; node < m_input.nodes.size(); ++node)
            parts[rootOf(node)].nodes.push_back(node);
        for (int edge = 0; edge < m_input.edges.size(); ++edge)
            parts[rootOf(m_input.edges[edge].from)].edges.push_back(edge);
        std::erase_if(parts, [](const Part& part) { return part.nodes.empty(); });
        std::ranges::sort(parts, {},
                          [](const Part& part) { return std::pair(-std::ssize(part.nodes), part.nodes[0]); });
        return parts;
    }

    /// Cuts each edge into spans, with a dummy vertex in each column that it passes.
    std::vector<Link> makeLayers(const Part& part, LayeredGraph& graph) {
        for (const int node : part.nodes) {
            m_vertexOfNode[node] = static_cast<int>(graph.vertices.size());
            graph.vertices.push_back({m_layout.columnOfNode[node], m_input.nodes[node].height});
        }
        std::vector<Link> links;
        for (const int edge : part.edges) {
            const auto [first, last] = endsFromLeft(edge);
            auto& spans = m_layout.routes[edge].spans;
            spans.resize(m_layout.columnOfNode[last] - m_layout.columnOfNode[first]);
            int left = m_vertexOfNode[first];
            for (Span& span : spans) {
                const bool isLast = &span == &spans.last();
                const int right = isLast ? m_vertexOfNode[last] : static_cast<int>(graph.vertices.size());
                if (!isLast)
                    graph.vertices.push_back({graph.vertices[left].layer + 1, 0, true});
                graph.vertices[left].after.push_back(right);
                graph.vertices[right].before.push_back(left);
                links.push_back({left, right, isLast ? m_input.edges[edge].labelHeight : kUnlabeledSpanHeight, &span});
                left = right;
            }
        }
        return links;
    }

    /// Spreads the ends of the links at one side of each vertex, in the order of their other ends.
    void placePorts(const std::vector<Link>& links, const LayeredGraph& graph, const std::vector<double>& centers,
                    bool atLeftEnd) const {
        std::vector<std::vector<const Link*>> byVertex(centers.size());
        for (const auto& link : links)
            byVertex[atLeftEnd ? link.left : link.right].push_back(&link);
        for (std::size_t vertex = 0; vertex < centers.size(); ++vertex) {
            auto& ports = byVertex[vertex];
            std::ranges::sort(ports, {}, [&](const Link* link) {
                return std::pair(centers[atLeftEnd ? link->right : link->left], link);
            });
            const auto steps = static_cast<double>(ports.size()) - 1;
            const double pitch = steps > 0 ? std::min(kPortPitch, m_input.portSpan / steps) : 0;
            const LayoutColumn& column = m_layout.columns[graph.vertices[vertex].layer];
            double y = centers[vertex] - pitch * steps / 2;
            for (const Link* link : ports) {
                (atLeftEnd ? link->span->left : link->span->right) = {column.left + (atLeftEnd ? column.width : 0), y};
                y += pitch;
            }
        }
    }

    /// Puts the middle of each span in one gap as near to halfway as the labels allow. This is an isotonic regression,
    /// solved by pooling adjacent violators.
    static void placeMiddles(std::vector<const Link*>& links) {
        const auto halfway = [](const Link* link) { return (link->span->left + link->span->right) / 2; };
        std::ranges::sort(links, {}, [&](const Link* link) { return std::pair(halfway(link).y(), link); });
        struct Pool {
            double sum = 0;
            int count = 0;
            [[nodiscard]] double mean() const { return sum / count; }
        };
        std::vector<Pool> pools;
        std::vector<double> offsets;
        offsets.reserve(links.size());
        double stacked = 0;
        for (const Link* link : links) {
            offsets.push_back(stacked + link->height / 2);
            stacked += link->height;
            Pool pool{halfway(link).y() - offsets.back(), 1};
            for (; !pools.empty() && pools.back().mean() > pool.mean(); pools.pop_back())
                pool = {pool.sum + pools.back().sum, pool.count + pools.back().count};
            pools.push_back(pool);
        }
        std::size_t next = 0;
        for (const Pool& pool : pools)
            for (int i = 0; i < pool.count; ++i, ++next)
                links[next]->span->middle = {halfway(links[next]).x(), pool.mean() + offsets[next]};
    }

    /// Returns where the part ends.
    double layOutPart(const Part& part, double top) {
        LayeredGraph graph;
        const auto links = makeLayers(part, graph);
        orderLayers(graph);
        auto centers = assignCoordinates(graph, m_input.rowGap);
        placePorts(links, graph, centers, true);
        placePorts(links, graph, centers, false);
        std::map<int, std::vector<const Link*>> byGap;
        for (const auto& link : links)
            byGap[graph.vertices[link.left].layer].push_back(&link);
        for (auto& [gap, inGap] : byGap)
            placeMiddles(inGap);

        double highest = centers.front();
        double lowest = highest;
        const auto cover = [&](double center, double height) {
            highest = std::min(highest, center - height / 2);
            lowest = std::max(lowest, center + height / 2);
        };
        for (std::size_t vertex = 0; vertex < centers.size(); ++vertex)
            cover(centers[vertex], graph.vertices[vertex].height);
        for (const auto& link : links)
            cover(link.span->middle.y(), link.height);

        const QPointF shift(0, top - highest);
        for (const int node : part.nodes) {
            const LayoutColumn& column = m_layout.columns[m_layout.columnOfNode[node]];
            const double height = m_input.nodes[node].height;
            m_layout.boxes[node] = {column.left, centers[m_vertexOfNode[node]] - height / 2 + shift.y(), column.width,
                                    height};
        }
        for (const auto& link : links)
            *link.span = {link.span->left + shift, link.span->middle + shift, link.span->right + shift};
        return lowest + shift.y();
    }

    const LayoutInput& m_input;
    Layout m_layout{{}, {}, {}, {}, {0, 0}};
    std::vector<int> m_vertexOfNode;
};

} // namespace

Layout layOut(const LayoutInput& input) {
    return Layouter(input).run();
}

} // namespace models::flow
