// Each of four passes aligns vertices with a median neighbor into blocks, and packs the blocks. A vertex then gets the
// mean of its two middle coordinates, which keeps the distances that each pass kept. Blocks are packed by longest paths
// instead of the paper's classes, whose published form has errors.
#include "models/flow/layered_graph.h"

#include <algorithm>
#include <array>
#include <limits>
#include <numeric>
#include <set>

namespace models::flow {

namespace {

using Layers = std::vector<std::vector<int>>;
using Conflicts = std::set<std::pair<int, int>>;

/// The edges that cross an edge between two dummies. They are not aligned, so that long edges stay straight.
Conflicts findConflicts(const LayeredGraph& graph) {
    const auto positions = graph.positions();
    Conflicts conflicts;
    for (std::size_t index = 1; index < graph.layers.size(); ++index) {
        const auto& layer = graph.layers[index];
        int low = 0;
        std::size_t scanned = 0;
        for (std::size_t place = 0; place < layer.size(); ++place) {
            const auto& vertex = graph.vertices[layer[place]];
            const bool isInner = vertex.isDummy && graph.vertices[vertex.before.front()].isDummy;
            if (!isInner && place + 1 < layer.size())
                continue;
            const int high = isInner ? positions[vertex.before.front()] : std::numeric_limits<int>::max();
            for (; scanned <= place; ++scanned)
                for (const int other : graph.vertices[layer[scanned]].before)
                    if (positions[other] < low || positions[other] > high)
                        conflicts.insert(std::minmax(other, layer[scanned]));
            low = high;
        }
    }
    return conflicts;
}

/// Returns the first vertex of each vertex's block. Blocks never cross.
std::vector<int> alignBlocks(const LayeredGraph& graph, const Layers& layers, bool byBefore,
                             const Conflicts& conflicts) {
    std::vector<int> positions(graph.vertices.size());
    std::vector<int> roots(graph.vertices.size());
    std::iota(roots.begin(), roots.end(), 0);
    for (const auto& layer : layers) {
        int lastAligned = -1;
        for (int place = 0; place < std::ssize(layer); ++place) {
            const int vertex = layer[place];
            positions[vertex] = place;
            auto neighbors = byBefore ? graph.vertices[vertex].before : graph.vertices[vertex].after;
            if (neighbors.empty())
                continue;
            std::ranges::sort(neighbors, {}, [&positions](int each) { return positions[each]; });
            for (const std::size_t median : {(neighbors.size() - 1) / 2, neighbors.size() / 2}) {
                const int neighbor = neighbors[median];
                if (positions[neighbor] <= lastAligned || conflicts.contains(std::minmax(vertex, neighbor)))
                    continue;
                roots[vertex] = roots[neighbor];
                lastAligned = positions[neighbor];
                break;
            }
        }
    }
    return roots;
}

std::vector<double> packBlocks(const LayeredGraph& graph, const Layers& layers, const std::vector<int>& roots,
                               double gap) {
    std::vector<std::vector<std::pair<int, double>>> below(roots.size());
    std::vector<int> waiting(roots.size());
    for (const auto& layer : layers) {
        for (std::size_t place = 1; place < layer.size(); ++place) {
            const int upper = layer[place - 1];
            const int lower = layer[place];
            below[roots[upper]].emplace_back(roots[lower],
                                             (graph.vertices[upper].height + graph.vertices[lower].height) / 2 + gap);
            ++waiting[roots[lower]];
        }
    }
    std::vector<int> order;
    for (int vertex = 0; vertex < std::ssize(roots); ++vertex)
        if (roots[vertex] == vertex && waiting[vertex] == 0)
            order.push_back(vertex);
    std::vector<double> centers(roots.size());
    for (std::size_t next = 0; next < order.size(); ++next) {
        const int block = order[next];
        for (const auto& [lower, distance] : below[block]) {
            centers[lower] = std::max(centers[lower], centers[block] + distance);
            if (--waiting[lower] == 0)
                order.push_back(lower);
        }
    }
    // A block then moves down to its nearest lower neighbor, which closes the gaps that the first pass left.
    for (auto block = order.rbegin(); block != order.rend(); ++block) {
        double lowest = std::numeric_limits<double>::max();
        for (const auto& [lower, distance] : below[*block])
            lowest = std::min(lowest, centers[lower] - distance);
        if (!below[*block].empty())
            centers[*block] = lowest;
    }
    for (std::size_t vertex = 0; vertex < roots.size(); ++vertex)
        centers[vertex] = centers[roots[vertex]];
    return centers;
}

} // namespace

std::vector<double> assignCoordinates(const LayeredGraph& graph, double gap) {
    const Conflicts conflicts = findConflicts(graph);
    std::array<std::vector<double>, 4> passes;
    std::array<std::pair<double, double>, 4> extents;
    for (std::size_t pass = 0; pass < passes.size(); ++pass) {
        const bool byBefore = pass < 2;
        const bool upward = pass % 2 == 1;
        Layers layers = graph.layers;
        if (!byBefore)
            std::ranges::reverse(layers);
        if (upward)
            for (auto& layer : layers)
                std::ranges::reverse(layer);
        passes[pass] = packBlocks(graph, layers, alignBlocks(graph, layers, byBefore, conflicts), gap);
        if (upward)
            for (double& center : passes[pass])
                center = -center;
        extents[pass] = {std::ranges::min(passes[pass]), std::ranges::max(passes[pass])};
    }
    const auto smallest = std::ranges::min(extents, {}, [](const auto& each) { return each.second - each.first; });
    std::vector<double> centers(graph.vertices.size());
    for (std::size_t vertex = 0; vertex < centers.size(); ++vertex) {
        std::array<double, 4> candidates{};
        for (std::size_t pass = 0; pass < passes.size(); ++pass)
            candidates[pass] = passes[pass][vertex] + (pass % 2 == 1 ? smallest.second - extents[pass].second
                                                                     : smallest.first - extents[pass].first);
        std::ranges::sort(candidates);
        centers[vertex] = (candidates[1] + candidates[2]) / 2;
    }
    return centers;
}

} // namespace models::flow
