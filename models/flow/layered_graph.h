#pragma once
// A connected graph whose edges all join neighboring layers, and the two steps of the layout that work on one.

#include <vector>

namespace models::flow {

struct LayeredGraph {
    struct Vertex {
        int layer = 0;
        double height = 0;
        bool isDummy = false; ///< It carries a long edge through a layer.
        std::vector<int> before = {};
        std::vector<int> after = {};
    };
    std::vector<Vertex> vertices;
    std::vector<std::vector<int>> layers; ///< Each from top to bottom.

    /// The place of each vertex in its layer.
    [[nodiscard]] std::vector<int> positions() const;
};

/// Fills the layers, in an order with few crossings: barycenter sweeps from a depth-first order, of which the best is
/// kept.
void orderLayers(LayeredGraph& graph);

/// Returns the vertical center of each vertex, by the method of Brandes and Köpf ("Fast and Simple Horizontal
/// Coordinate Assignment", 2001). Long edges are straight where they can be.
std::vector<double> assignCoordinates(const LayeredGraph& graph, double gap);

} // namespace models::flow
