#pragma once
// Lays a directed graph out from left to right by Sugiyama's layered method. The result depends only on the input, and
// no two nodes or labels overlap.

#include <QList>
#include <QRectF>

namespace models::flow {

struct LayoutNode {
    double width = 0; ///< The least. A node is as wide as its column.
    double height = 0;
    /// The leftmost column that it may have. It moves right two columns at a time, so that topics, which start in an
    /// odd column, never share one with their readers and writers.
    int firstColumn = 0;
    bool operator==(const LayoutNode&) const = default;
};

struct LayoutEdge {
    int from = 0;
    int to = 0; ///< It differs from `from`.
    double labelHeight = 0;
    bool operator==(const LayoutEdge&) const = default;
};

struct LayoutInput {
    QList<LayoutNode> nodes;
    QList<LayoutEdge> edges;
    double columnGap = 88;
    double rowGap = 12;
    double portSpan = 24; ///< The edges at one side of a node are spread over at most this height.
    bool operator==(const LayoutInput&) const = default;
};

/// The part of an edge between two neighboring columns.
struct Span {
    QPointF left;
    QPointF middle;
    QPointF right;
    bool operator==(const Span&) const = default;
};

struct Route {
    QList<Span> spans;       ///< From left to right, joined by straight lines. The label is at the middle of the last.
    bool isReversed = false; ///< The edge closes a cycle, so it points to the left.
    bool operator==(const Route&) const = default;
};

struct LayoutColumn {
    double left = 0;
    double width = 0; ///< Zero if the column has no node.
    bool operator==(const LayoutColumn&) const = default;
};

struct Layout {
    QList<QRectF> boxes; ///< These two are by node.
    QList<int> columnOfNode;
    QList<Route> routes; ///< By edge.
    QList<LayoutColumn> columns;
    QSizeF size;
    bool operator==(const Layout&) const = default;
};

Layout layOut(const LayoutInput& input);

} // namespace models::flow
