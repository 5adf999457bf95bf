#include "ui/flow/map_painter.h"

#include "ui/flow/wording.h"
#include "ui/theme/icons.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"

#include <QPainter>
#include <cmath>

namespace ui::flow {

namespace {

constexpr double kBusyRate = 100;
constexpr double kPicturePixelsMax = 40e6;
constexpr double kPictureSideMax = 32'000;

class MapPainter {
public:
    MapPainter(QPainter& painter, const MapScene& scene, const theme::Theme& theme, const MapHighlight& highlight)
        : m_painter(painter)
        , m_scene(scene)
        , m_theme(theme)
        , m_highlight(highlight)
        , m_unit(scene.textScale)
        , m_small(theme.font(theme::Face::Small))
        , m_smallStrong(theme.font(theme::Face::SmallStrong))
        , m_strong(theme.font(theme::Face::Strong))
        , m_mono(theme.font(theme::Face::Mono)) {}

    [[nodiscard]] bool isEmphasized(const models::flow::Edge& edge) const {
        const int node = m_highlight.hovered >= 0 ? m_highlight.hovered : m_highlight.selected;
        return edge.from == node || edge.to == node;
    }

    void paintEdge(int index, const QRectF& visible) {
        const auto& edge = m_scene.graph.edges[index];
        const auto& route = m_scene.layout.routes[index];
        const QPainterPath path = m_scene.pathOf(index);
        if (!path.controlPointRect().adjusted(-8, -8, 8, 8).intersects(visible))
            return;
        const bool hasProblem = edge.severity != models::flow::Severity::None;
        const QColor color = hasProblem           ? m_theme.toneInk(toneOf(edge.severity))
                             : isEmphasized(edge) ? m_theme.accent
                                                  : m_theme.line2;
        QPen pen(color, hasProblem || edge.rate >= kBusyRate ? 2 : 1.25, Qt::SolidLine, Qt::FlatCap);
        if (m_scene.graph.nodes[edge.from].kind == models::flow::NodeKind::UnknownProducer)
            pen.setDashPattern({3, 2.5});
        // The rounded end of a topic is drawn over these extensions, so that edges off its center reach it, too.
        const QPointF start = route.spans.first().left;
        const QPointF end = route.spans.last().right;
        m_painter.setPen(pen);
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawPath(path);
        if (route.isReversed)
            m_painter.drawLine(end, end + QPointF(6, 0));
        else
            m_painter.drawLine(start, start - QPointF(6, 0));

        const QPointF tip = route.isReversed ? start : end;
        const double back = route.isReversed ? 7 : -7;
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        m_painter.drawPolygon(QPolygonF({tip, tip + QPointF(back, -4), tip + QPointF(back, 4)}));
    }

    void paintLabel(int index, const QRectF& visible) {
        const auto& edge = m_scene.graph.edges[index];
        const QPointF center = m_scene.layout.routes[index].spans.last().middle;
        if (!visible.adjusted(-60, -30, 60, 30).contains(center))
            return;
        const QStringList lines = labelOf(edge);
        const bool hasProblem = edge.severity != models::flow::Severity::None;
        const QFont& font = hasProblem ? m_smallStrong : m_small;
        const double lineHeight = 14 * m_unit;
        double top = center.y() - lineHeight * static_cast<double>(lines.size()) / 2;
        for (const auto& whole : lines) {
            const QString line = theme::elided(font, whole, Qt::ElideRight, qRound(m_scene.input.columnGap) - 12);
            const double width = theme::textWidth(font, line) + 6;
            const QRectF box(center.x() - 2 - width / 2, top, width, lineHeight);
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(m_theme.panel);
            m_painter.drawRoundedRect(box, 4, 4);
            m_painter.setPen(hasProblem ? m_theme.toneInk(toneOf(edge.severity)) : m_theme.ink2);
            theme::drawLine(&m_painter, font, box, Qt::AlignCenter, line);
            if (whole == lines.last() && isLagLabeled(edge) && !edge.lag.certainty.isExact())
                widgets::drawDoubtLine(&m_painter, box.adjusted(3, 0, -3, 0).toRect(), m_theme);
            top += lineHeight;
        }
    }

    void paintNode(int index) {
        const auto& node = m_scene.graph.nodes[index];
        const QRectF box = m_scene.boxOf(index);
        const bool hasProblem = node.severity != models::flow::Severity::None;
        const bool isUnknown = node.kind == models::flow::NodeKind::UnknownProducer;
        const theme::Tone tone = toneOf(node.severity);
        const double radius = (node.isTopic() ? 22 : 7) * m_unit;

        QColor fill = node.isTopic() ? m_theme.sunken : m_theme.raised;
        QColor border = node.isTopic() ? m_theme.line : m_theme.line2;
        if (hasProblem) {
            fill = m_theme.toneBg(tone);
            border = m_theme.toneInk(tone);
        } else if (m_scene.marked.contains(node.id)) {
            fill = m_theme.accentBg;
            border = m_theme.accent;
        } else if (index == m_highlight.hovered) {
            border = m_theme.accent;
        }
        m_painter.setPen(QPen(border, 1, isUnknown ? Qt::DashLine : Qt::SolidLine));
        m_painter.setBrush(fill);
        m_painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        if (index == m_highlight.selected) {
            m_painter.setPen(QPen(m_theme.accent, theme::kFocusRing));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawRoundedRect(box.adjusted(-3, -3, 3, 3), radius + 3, radius + 3);
        }

        const double padding = (node.isTopic() ? 15 : 10) * m_unit;
        const double top = box.center().y() - (node.status.isEmpty() ? 17 : 25) * m_unit;
        QRectF line(box.left() + padding, top, box.width() - 2 * padding + 3, 18 * m_unit);
        QRectF title = line;
        if (!node.isTopic()) {
            paintIcon(iconOf(node.kind), QPointF(line.left(), line.top() + m_unit));
            title.setLeft(line.left() + 22 * m_unit);
        }
        const QFont& nameFont = node.isTopic() ? m_mono : m_strong;
        QString name = models::format::inOrder(node.name);
        if (theme::textWidth(nameFont, name) > title.width())
            name = (node.isTopic() ? m_scene.topicNames : m_scene.otherNames).elided(name);
        paintText(nameFont, isUnknown ? m_theme.ink2 : m_theme.ink, title, name, Qt::ElideMiddle);
        line = {line.left(), line.bottom(), line.width(), 16 * m_unit};
        paintText(m_small, m_theme.ink2, line, summaryOf(node), Qt::ElideRight);
        markDoubtedLag(node, line);
        line.translate(0, line.height());
        paintText(m_smallStrong, hasProblem ? m_theme.toneInk(tone) : m_theme.ink2, line, node.status, Qt::ElideRight);
    }

private:
    /// A group's summary, which is painted into `box`, ends with its lag.
    void markDoubtedLag(const models::flow::Node& node, const QRectF& box) {
        if (node.lag.value < 0 || node.lag.certainty.isExact())
            return;
        const QString summary = summaryOf(node);
        const QString lag = models::format::count(node.lag.value);
        if (!summary.endsWith(lag))
            return;
        const double right = box.left() + std::min<double>(box.width(), theme::textWidth(m_small, summary));
        const double width = theme::textWidth(m_small, lag);
        widgets::drawDoubtLine(&m_painter, QRectF(right - width, box.top(), width, box.height()).toRect(), m_theme);
    }

    void paintText(const QFont& font, const QColor& color, const QRectF& box, const QString& text,
                   Qt::TextElideMode mode) {
        if (text.isEmpty())
            return;
        m_painter.setPen(color);
        theme::drawLine(&m_painter, font, box, Qt::AlignLeft | Qt::AlignVCenter,
                        theme::elided(font, text, mode, static_cast<int>(box.width())));
    }

    void paintIcon(const QString& name, const QPointF& corner) {
        const int size = qRound(16 * m_unit);
        const double ratio = std::max(1.0, std::ceil(m_painter.deviceTransform().m11() * 4) / 4);
        const QPixmap icon = theme::iconPixmap(name, size, m_theme.ink2, ratio);
        m_painter.drawPixmap(QRectF(corner, QSizeF(size, size)), icon, icon.rect());
    }

    QPainter& m_painter;
    const MapScene& m_scene;
    const theme::Theme& m_theme;
    MapHighlight m_highlight;
    double m_unit;
    QFont m_small;
    QFont m_smallStrong;
    QFont m_strong;
    QFont m_mono;
};

} // namespace

void paintMap(QPainter& painter, const MapScene& scene, const theme::Theme& theme, const QRectF& visible,
              const MapHighlight& highlight) {
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    painter.setLayoutDirection(Qt::LeftToRight); // Messages travel to the right in every language.
    MapPainter map(painter, scene, theme, highlight);
    const auto& edges = scene.graph.edges;
    for (const bool onTop : {false, true})
        for (int edge = 0; edge < edges.size(); ++edge)
            if (onTop == (map.isEmphasized(edges[edge]) || edges[edge].severity != models::flow::Severity::None))
                map.paintEdge(edge, visible);
    for (int edge = 0; edge < edges.size(); ++edge)
        map.paintLabel(edge, visible);
    for (int node = 0; node < scene.graph.nodes.size(); ++node)
        if (scene.layout.boxes[node].adjusted(-5, -5, 5, 5).intersects(visible))
            map.paintNode(node);
}

void paintHeadings(QPainter& painter, const MapScene& scene, const theme::Theme& theme) {
    painter.setPen(theme.ink3);
    const QFont font = theme.font(theme::Face::SmallStrong);
    for (int column = 0; column < scene.headings.size(); ++column) {
        const auto& [left, width] = scene.layout.columns[column];
        if (!scene.headings[column].isEmpty())
            theme::drawLine(&painter, font, QRectF(left, 4, width, kHeadingHeight * scene.textScale - 4),
                            Qt::AlignCenter, scene.headings[column]);
    }
}

QImage pictureOf(const MapScene& scene, const theme::Theme& theme, const QString& caption) {
    const double heading = kHeadingHeight * scene.textScale;
    const QFont font = theme.font(theme::Face::Small);
    const double width = std::max(scene.layout.size.width(), 480.0);
    const int flags = Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap;
    const QRectF captionBox =
        QFontMetricsF(font).boundingRect({0, scene.layout.size.height() + kMapMargin, width, 0}, flags, caption);
    const QSizeF size(width + 2 * kMapMargin, heading + captionBox.bottom() + 2 * kMapMargin);
    const double scale = std::min({2.0, std::sqrt(kPicturePixelsMax / (size.width() * size.height())),
                                   kPictureSideMax / std::max(size.width(), size.height())});
    QImage image((size * scale).toSize(), QImage::Format_RGB32);
    if (image.isNull())
        return image;
    image.fill(theme.panel);
    QPainter painter(&image);
    painter.scale(scale, scale);
    painter.translate(kMapMargin, 0);
    paintHeadings(painter, scene, theme);
    painter.translate(0, heading + kMapMargin / 2);
    paintMap(painter, scene, theme, QRectF(QPointF(), scene.layout.size));
    painter.setFont(font);
    painter.setPen(theme.ink2);
    painter.drawText(QRectF(0, captionBox.top(), width, captionBox.height()), flags, caption);
    painter.end();
    return image;
}

} // namespace ui::flow
