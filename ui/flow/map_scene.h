#pragma once
// A graph with its geometry. Sizes depend on names and never on figures or states, so nothing moves when those change.
// Any thread.

#include "models/flow/layout.h"
#include "models/flow/selection.h"
#include "ui/widgets/short_names.h"

#include <QPainterPath>

namespace ui::flow {

struct MapScene {
    models::flow::Graph graph;
    QStringList marked = {}; ///< The IDs of the nodes that a search found.
    double textScale = 1;
    models::flow::LayoutInput input = {};
    models::flow::Layout layout = {};
    QStringList headings = {};           ///< By column.
    widgets::ShortNames topicNames = {}; ///< These shorten the names that do not fit into their nodes.
    widgets::ShortNames otherNames = {};

    /// The node as it is drawn, which is lower than its room unless it has a status.
    [[nodiscard]] QRectF boxOf(int node) const;
    /// The edge from left to right.
    [[nodiscard]] QPainterPath pathOf(int edge) const;
    /// These return -1 if there is none.
    [[nodiscard]] int nodeAt(const QPointF& point) const;
    [[nodiscard]] int edgeAt(const QPointF& point) const;
    /// Where an arrow key leads. Left and right follow an edge if there is one.
    [[nodiscard]] int neighborOf(int node, Qt::Key key) const;
};

/// Takes the layout of `previous` if the same nodes and edges are in it.
MapScene makeScene(const models::flow::Graph& graph, double textScale, const MapScene* previous);

} // namespace ui::flow
