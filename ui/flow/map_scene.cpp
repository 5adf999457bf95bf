#include "ui/flow/map_scene.h"

#include "ui/flow/wording.h"

#include <QPainterPathStroker>
#include <cmath>

namespace ui::flow {

namespace {

constexpr double kNodeRoom = 64;
constexpr double kActorHeight = 48;
constexpr double kTopicHeight = 44;
constexpr double kCharacterWidth = 7.4; ///< Fonts cannot be measured on a worker. Longer names are elided.
constexpr double kNodeWidthMax = 240;
constexpr double kColumnGapMin = 80;
constexpr double kColumnGapMax = 160;
constexpr double kComfortableWidth = 1160;
constexpr qsizetype kRoomyNodesMax = 24;

double widthOf(const models::flow::Node& node) {
    const double least = node.isTopic() ? 156 : node.isSource ? 176 : 192;
    const double padding = node.isTopic() ? 32 : 44;
    return std::clamp(std::ceil(static_cast<double>(node.name.size()) * kCharacterWidth) + padding, least,
                      kNodeWidthMax);
}

QStringList headingsOf(const MapScene& scene) {
    using models::flow::NodeKind;
    QList<int> nodes(scene.layout.columns.size());
    QList<int> ends(nodes.size()); // Connectors, mirrors and dead letters.
    for (int node = 0; node < scene.graph.nodes.size(); ++node) {
        const NodeKind kind = scene.graph.nodes[node].kind;
        const int column = scene.layout.columnOfNode[node];
        ++nodes[column];
        ends[column] +=
            kind == NodeKind::Connector || kind == NodeKind::Mirror || kind == NodeKind::DeadLetters ? 1 : 0;
    }
    const auto headingOf = [&](int column) {
        if (nodes[column] == 0)
            return QString();
        if (column < 2)
            return column == 0 ? Wording::tr("Sources") : Wording::tr("Topics");
        if (column % 2 == 1)
            return ends[column] == nodes[column] ? Wording::tr("Dead letters") : Wording::tr("Derived topics");
        if (ends[column] == 0)
            return Wording::tr("Groups and applications");
        return ends[column] == nodes[column] || (column > 2 && column == nodes.size() - 1) ? Wording::tr("Destinations")
                                                                                           : Wording::tr("Consumers");
    };
    QStringList headings;
    for (int column = 0; column < nodes.size(); ++column)
        headings.append(headingOf(column));
    return headings;
}

/// A map with few columns spreads them, so that its edges and their labels are easier to tell apart.
void layOutWithRoom(MapScene& scene) {
    scene.input.columnGap = kColumnGapMin * scene.textScale;
    scene.layout = models::flow::layOut(scene.input);
    const double spare = kComfortableWidth * scene.textScale - scene.layout.size.width();
    const auto gaps = static_cast<double>(scene.layout.columns.size() - 1);
    if (spare <= 0 || gaps <= 0)
        return;
    scene.input.columnGap = std::min(scene.input.columnGap + std::floor(spare / gaps), kColumnGapMax * scene.textScale);
    scene.layout = models::flow::layOut(scene.input);
}

} // namespace

MapScene makeScene(const models::flow::Graph& graph, double textScale, const MapScene* previous) {
    MapScene scene{.graph = graph, .textScale = textScale};
    scene.input.rowGap = (graph.nodes.size() <= kRoomyNodesMax ? 20 : 10) * textScale;
    scene.input.portSpan = 24 * textScale;
    for (const auto& node : graph.nodes)
        scene.input.nodes.append({widthOf(node) * textScale, kNodeRoom * textScale,
                                  node.isTopic()  ? 1
                                  : node.isSource ? 0
                                                  : 2});
    for (const auto& edge : graph.edges) // Only the edge of a reader can have a lag below its rate.
        scene.input.edges.append({edge.from, edge.to, (graph.nodes[edge.from].isTopic() ? 36 : 18) * textScale});
    if (previous != nullptr && previous->input.nodes == scene.input.nodes &&
        previous->input.edges == scene.input.edges) {
        scene.input = previous->input;
        scene.layout = previous->layout;
    } else {
        layOutWithRoom(scene);
    }
    scene.headings = headingsOf(scene);
    QStringList topics;
    QStringList others;
    for (const auto& node : graph.nodes)
        (node.isTopic() ? topics : others).append(node.name);
    scene.topicNames = widgets::ShortNames::ofMost(topics);
    scene.otherNames = widgets::ShortNames::ofMost(others);
    return scene;
}

QRectF MapScene::boxOf(int node) const {
    const auto& shown = graph.nodes[node];
    const double height = !shown.status.isEmpty() ? kNodeRoom : shown.isTopic() ? kTopicHeight : kActorHeight;
    const double inset = (kNodeRoom - height) * textScale / 2;
    return layout.boxes[node].adjusted(0, inset, 0, -inset);
}

QPainterPath MapScene::pathOf(int edge) const {
    const auto& spans = layout.routes[edge].spans;
    QPainterPath path(spans.first().left);
    for (const auto& [left, middle, right] : spans) {
        path.lineTo(left);
        // The slope at the middle is that of the flatter half, so that the curve never overshoots.
        const double first = middle.y() - left.y();
        const double second = right.y() - middle.y();
        const double rise = first * second <= 0 ? 0 : std::abs(first) < std::abs(second) ? first : second;
        const QPointF lead((right.x() - left.x()) / 4, 0);
        const QPointF tangent(lead.x() / 2, rise / 2);
        path.cubicTo(left + lead, middle - tangent, middle);
        const QPointF end = &right == &spans.last().right ? right - QPointF(6, 0) : right; // Room for the arrowhead.
        path.cubicTo(middle + tangent, end - lead, end);
    }
    path.lineTo(spans.last().right - QPointF(layout.routes[edge].isReversed ? 0 : 5, 0));
    return path;
}

int MapScene::nodeAt(const QPointF& point) const {
    for (int node = 0; node < graph.nodes.size(); ++node)
        if (boxOf(node).contains(point))
            return node;
    return -1;
}

int MapScene::edgeAt(const QPointF& point) const {
    for (int edge = 0; edge < graph.edges.size(); ++edge) {
        const QPointF offset = layout.routes[edge].spans.last().middle - point;
        if (std::abs(offset.x()) < 24 * textScale && std::abs(offset.y()) < input.edges[edge].labelHeight / 2)
            return edge;
    }
    QPainterPathStroker stroker;
    stroker.setWidth(10);
    for (int edge = 0; edge < graph.edges.size(); ++edge)
        if (const auto path = pathOf(edge);
            path.controlPointRect().adjusted(0, -5, 0, 5).contains(point) && stroker.createStroke(path).contains(point))
            return edge;
    return -1;
}

int MapScene::neighborOf(int node, Qt::Key key) const {
    QList<bool> isLinked(graph.nodes.size(), false);
    for (const auto& edge : graph.edges)
        if (edge.from == node || edge.to == node)
            isLinked[edge.from == node ? edge.to : edge.from] = true;
    const bool vertical = key == Qt::Key_Up || key == Qt::Key_Down;
    const int sign = key == Qt::Key_Up || key == Qt::Key_Left ? -1 : 1;
    int best = -1;
    std::tuple<bool, int, double> bestCost;
    for (int other = 0; other < graph.nodes.size(); ++other) {
        const int columns = sign * (layout.columnOfNode[other] - layout.columnOfNode[node]);
        const double down = layout.boxes[other].center().y() - layout.boxes[node].center().y();
        if (vertical ? columns != 0 || sign * down <= 0 : columns <= 0)
            continue;
        const std::tuple cost{!vertical && !isLinked[other], columns, std::abs(down)};
        if (best < 0 || cost < bestCost) {
            best = other;
            bestCost = cost;
        }
    }
    return best;
}

} // namespace ui::flow
