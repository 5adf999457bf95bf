#include "models/flow/layered_graph.h"

#include <algorithm>
#include <cstdint>

namespace models::flow {

namespace {

constexpr int kSweepsMax = 24;
constexpr int kFruitlessSweepsMax = 4;

void fillDepthFirst(LayeredGraph& graph) {
    std::vector<bool> isPlaced(graph.vertices.size());
    std::vector<int> stack;
    for (int root = 0; root < std::ssize(graph.vertices); ++root) {
        if (graph.vertices[root].before.empty())
            stack.push_back(root);
        while (!stack.empty()) {
            const int next = stack.back();
            stack.pop_back();
            if (isPlaced[next])
                continue;
            isPlaced[next] = true;
            const auto& vertex = graph.vertices[next];
            if (vertex.layer >= std::ssize(graph.layers))
                graph.layers.resize(static_cast<std::size_t>(vertex.layer) + 1);
            graph.layers[vertex.layer].push_back(next);
            stack.insert(stack.end(), vertex.after.rbegin(), vertex.after.rend());
        }
    }
}

/// Counts inversions with a Fenwick tree.
std::int64_t countCrossings(const LayeredGraph& graph, const std::vector<int>& positions) {
    std::int64_t crossings = 0;
    for (std::size_t layer = 0; layer + 1 < graph.layers.size(); ++layer) {
        std::vector<int> tree(graph.layers[layer + 1].size() + 1);
        int seen = 0;
        for (const int vertex : graph.layers[layer]) {
            const auto& after = graph.vertices[vertex].after;
            for (const int next : after) {
                crossings += seen;
                for (int i = positions[next] + 1; i > 0; i -= i & -i)
                    crossings -= tree[i];
            }
            for (const int next : after)
                for (int i = positions[next] + 1; i < std::ssize(tree); i += i & -i)
                    ++tree[i];
            seen += static_cast<int>(after.size());
        }
    }
    return crossings;
}

/// A vertex without neighbors on that side keeps its place.
void sortByBarycenter(const LayeredGraph& graph, std::vector<int>& layer, bool byBefore, std::vector<int>& positions) {
    std::vector<std::pair<double, int>> movable;
    std::vector<int> places;
    for (const int vertex : layer) {
        const auto& neighbors = byBefore ? graph.vertices[vertex].before : graph.vertices[vertex].after;
        if (neighbors.empty())
            continue;
        double sum = 0;
        for (const int neighbor : neighbors)
            sum += positions[neighbor];
        movable.emplace_back(sum / static_cast<double>(neighbors.size()), vertex);
        places.push_back(positions[vertex]);
    }
    std::stable_sort(movable.begin(), movable.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    for (std::size_t i = 0; i < movable.size(); ++i) {
        layer[places[i]] = movable[i].second;
        positions[movable[i].second] = places[i];
    }
}

} // namespace

std::vector<int> LayeredGraph::positions() const {
    std::vector<int> result(vertices.size());
    for (const auto& layer : layers)
        for (int place = 0; place < std::ssize(layer); ++place)
            result[layer[place]] = place;
    return result;
}

void orderLayers(LayeredGraph& graph) {
    fillDepthFirst(graph);
    auto positions = graph.positions();
    auto best = graph.layers;
    std::int64_t fewest = countCrossings(graph, positions);
    for (int sweep = 0, fruitless = 0; fewest > 0 && sweep < kSweepsMax && fruitless < kFruitlessSweepsMax; ++sweep) {
        const bool rightward = sweep % 2 == 0;
        for (std::size_t i = 0; i < graph.layers.size(); ++i)
            sortByBarycenter(graph, graph.layers[rightward ? i : graph.layers.size() - 1 - i], rightward, positions);
        ++fruitless;
        if (const std::int64_t crossings = countCrossings(graph, positions); crossings < fewest) {
            fewest = crossings;
            best = graph.layers;
            fruitless = 0;
        }
    }
    graph.layers = std::move(best);
}

} // namespace models::flow
