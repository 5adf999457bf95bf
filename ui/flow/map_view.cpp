#include "ui/flow/map_view.h"

#include "ui/flow/map_painter.h"
#include "ui/flow/wording.h"
#include "ui/theme/keyboard_use.h"
#include "ui/widgets/accessible.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyle>
#include <QToolTip>
#include <cmath>

namespace ui::flow {

namespace {

constexpr double kZoomMin = 0.05;
constexpr double kZoomMax = 2.5;
constexpr double kReadableZoom = 0.72;
constexpr double kZoomStep = 1.2;

/// A tooltip would take a name such as <b> for markup.
QString plainToolTip(const QString& text) {
    return QStringLiteral("<p style='white-space:pre-wrap'>%1</p>").arg(text.toHtmlEscaped());
}

} // namespace

MapView::MapView(QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_scene(std::make_shared<MapScene>()) {
    setFrameShape(QFrame::NoFrame);
    setLayoutDirection(Qt::LeftToRight);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Map of the flow"));
    widgets::setAccessibleRole(this, QAccessible::Chart);
    viewport()->setMouseTracking(true);
    horizontalScrollBar()->setSingleStep(24);
    verticalScrollBar()->setSingleStep(24);
}

void MapView::setScene(std::shared_ptr<const MapScene> scene) {
    const bool moves = scene->input != m_scene->input;
    const auto before = m_selected >= 0 ? std::optional(rectOf(m_selected).center()) : std::nullopt;
    m_scene = std::move(scene);
    m_selected = m_scene->graph.indexOf(m_selectedId);
    if (moves) {
        m_hovered = -1;
        updateRanges();
    }
    if (m_selected >= 0 && !before)
        reveal(m_selected);
    else if (m_selected >= 0 && moves)
        scrollBy(rectOf(m_selected).center() - *before);
    if (moves || m_selected >= 0)
        updateDescription();
    viewport()->update();
}

void MapView::setSelection(const QString& id) {
    if (std::exchange(m_selectedId, id) == id)
        return;
    m_selected = m_scene->graph.indexOf(id);
    reveal(m_selected);
    updateDescription();
    viewport()->update();
}

void MapView::scrollToStart() {
    horizontalScrollBar()->setValue(0);
    verticalScrollBar()->setValue(0);
    reveal(m_selected);
}

void MapView::updateDescription() {
    const auto count = static_cast<int>(m_scene->graph.nodes.size());
    const QString text = m_selected >= 0
                             ? describe(m_scene->graph, m_selected)
                             : tr("%n node(s). The arrow keys select one, and Enter opens it.", nullptr, count);
    // A screen reader reads each change aloud, so a new rate alone is not announced.
    if (m_selected < 0 || accessibleDescription().section(u'\n', 0, 0) != text.section(u'\n', 0, 0) || !hasFocus())
        setAccessibleDescription(text);
}

QSizeF MapView::contentSize() const {
    return m_scene->layout.size + QSizeF(2 * kMapMargin, kHeadingHeight * m_scene->textScale + 1.5 * kMapMargin);
}

QTransform MapView::sceneToView() const {
    const double spare = std::max(0.0, viewport()->width() - contentSize().width() * m_zoom);
    const double left = spare / 2 + kMapMargin * m_zoom - horizontalScrollBar()->value();
    const double top = (kHeadingHeight * m_scene->textScale + kMapMargin / 2) * m_zoom - verticalScrollBar()->value();
    return {m_zoom, 0, 0, m_zoom, std::round(left), std::round(top)};
}

QRectF MapView::rectOf(int node) const {
    return sceneToView().mapRect(m_scene->boxOf(node));
}

int MapView::nodeAt(const QPointF& position) const {
    return m_scene->nodeAt(sceneToView().inverted().map(position));
}

void MapView::updateRanges() {
    const QSizeF content = contentSize();
    const double before = m_zoom;
    // The zoom must not depend on whether a scroll bar is shown, or the two would keep changing each other.
    const QSize room = maximumViewportSize();
    const double byWidth =
        (room.width() - style()->pixelMetric(QStyle::PM_ScrollBarExtent, nullptr, this)) / content.width();
    if (m_fit == Fit::Width)
        m_zoom = std::clamp(byWidth, kReadableZoom, 1.0);
    else if (m_fit == Fit::Whole)
        m_zoom = std::clamp(std::min(byWidth, room.height() / content.height()), kZoomMin, 1.0);
    const QSize overflow = (content * m_zoom).toSize() - viewport()->size();
    horizontalScrollBar()->setRange(0, std::max(0, overflow.width()));
    horizontalScrollBar()->setPageStep(viewport()->width());
    verticalScrollBar()->setRange(0, std::max(0, overflow.height()));
    verticalScrollBar()->setPageStep(viewport()->height());
    viewport()->update();
    if (m_zoom != before)
        emit zoomChanged();
}

void MapView::setFit(Fit fit) {
    m_fit = fit;
    updateRanges();
    reveal(m_selected);
    emit zoomChanged();
}

void MapView::setZoom(double zoom, std::optional<QPointF> around) {
    const QPointF fixed = around.value_or(QRectF(viewport()->rect()).center());
    const QPointF point = sceneToView().inverted().map(fixed);
    m_fit = Fit::None;
    m_zoom = std::clamp(zoom, kZoomMin, kZoomMax);
    updateRanges();
    scrollBy(sceneToView().map(point) - fixed);
    emit zoomChanged();
}

void MapView::zoomBySteps(double steps, std::optional<QPointF> around) {
    setZoom(m_zoom * std::pow(kZoomStep, steps), around);
}

void MapView::scrollBy(const QPointF& pixels) {
    horizontalScrollBar()->setValue(horizontalScrollBar()->value() + qRound(pixels.x()));
    verticalScrollBar()->setValue(verticalScrollBar()->value() + qRound(pixels.y()));
}

void MapView::reveal(int node) {
    if (node < 0)
        return;
    const QRectF box = rectOf(node).adjusted(-kMapMargin, -kMapMargin, kMapMargin, kMapMargin);
    const QRectF room = QRectF(viewport()->rect()).adjusted(0, kHeadingHeight * m_scene->textScale * m_zoom, 0, 0);
    scrollBy({std::min(box.left() - room.left(), std::max(0.0, box.right() - room.right())),
              std::min(box.top() - room.top(), std::max(0.0, box.bottom() - room.bottom()))});
}

void MapView::choose(int node) {
    const QString id = node >= 0 ? m_scene->graph.nodes[node].id : QString();
    if (id == m_selectedId)
        return;
    setSelection(id);
    emit selected(id);
}

void MapView::setHovered(int node) {
    if (std::exchange(m_hovered, node) != node)
        viewport()->update();
}

int MapView::firstVisibleNode() const {
    int best = -1;
    std::tuple<bool, double, double> bestCost;
    for (int node = 0; node < m_scene->graph.nodes.size(); ++node) {
        const QRectF box = rectOf(node);
        const std::tuple cost{!QRectF(viewport()->rect()).contains(box), box.left(), box.top()};
        if (best < 0 || cost < bestCost) {
            best = node;
            bestCost = cost;
        }
    }
    return best;
}

void MapView::paintEvent(QPaintEvent* event) {
    const theme::Theme& theme = theme::of(this);
    QPainter painter(viewport());
    painter.fillRect(event->rect(), theme.panel);
    const QTransform transform = sceneToView();
    painter.setTransform(transform);
    paintMap(painter, *m_scene, theme, transform.inverted().mapRect(QRectF(event->rect())), {m_selected, m_hovered});

    painter.resetTransform();
    const QRectF band(0, 0, viewport()->width(), std::round(kHeadingHeight * m_scene->textScale * m_zoom));
    painter.fillRect(band, theme.panel);
    if (verticalScrollBar()->value() > 0)
        painter.fillRect(QRectF(0, band.bottom(), band.width(), 1), theme.line);
    if (theme::showsFocus(this) && m_selected < 0) {
        painter.setPen(QPen(theme.accent, theme::kFocusRing));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(viewport()->rect()).adjusted(1, 1, -1, -1), theme::kRadius - 1,
                                theme::kRadius - 1);
    }
    painter.setTransform({m_zoom, 0, 0, m_zoom, transform.dx(), 0});
    paintHeadings(painter, *m_scene, theme);
}

void MapView::resizeEvent(QResizeEvent* event) {
    const bool wasVisible = m_selected >= 0 && QRectF(QPointF(), event->oldSize()).intersects(rectOf(m_selected));
    updateRanges();
    if (wasVisible || !event->oldSize().isValid()) // The details of the selection may have just taken its room.
        reveal(m_selected);
}

void MapView::keyPressEvent(QKeyEvent* event) {
    const auto key = static_cast<Qt::Key>(event->key());
    const bool isArrow = key == Qt::Key_Left || key == Qt::Key_Right || key == Qt::Key_Up || key == Qt::Key_Down;
    if (isArrow && (event->modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier) {
        const int next = m_selected < 0 ? firstVisibleNode() : m_scene->neighborOf(m_selected, key);
        choose(next >= 0 ? next : m_selected);
        reveal(m_selected);
    } else if (key == Qt::Key_Home) {
        horizontalScrollBar()->setValue(0);
        verticalScrollBar()->setValue(0);
        choose(firstVisibleNode());
    } else if ((key == Qt::Key_Return || key == Qt::Key_Enter) && m_selected >= 0) {
        emit activated(m_selectedId, event->modifiers().testFlag(Qt::ControlModifier));
    } else if (key == Qt::Key_Escape && m_selected >= 0) {
        choose(-1);
    } else if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus) {
        zoomBySteps(key == Qt::Key_Minus ? -1 : 1);
    } else {
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void MapView::mousePressEvent(QMouseEvent* event) {
    const int node = nodeAt(event->position());
    m_pressedOnNode = node >= 0;
    m_dragged = false;
    if (event->button() == Qt::LeftButton && node < 0)
        m_dragFrom = event->position();
    if (node < 0)
        return;
    const bool inNewTab = event->button() == Qt::MiddleButton ||
                          (event->button() == Qt::LeftButton && event->modifiers().testFlag(Qt::ControlModifier));
    if (inNewTab)
        emit activated(m_scene->graph.nodes[node].id, true);
    else
        choose(node);
}

void MapView::mouseMoveEvent(QMouseEvent* event) {
    if (!m_dragFrom)
        return setHovered(nodeAt(event->position()));
    const QPointF moved = *m_dragFrom - event->position();
    if (!m_dragged && moved.manhattanLength() < QApplication::startDragDistance())
        return;
    m_dragged = true;
    viewport()->setCursor(Qt::ClosedHandCursor);
    m_dragFrom = event->position();
    scrollBy(moved);
}

void MapView::mouseReleaseEvent(QMouseEvent*) {
    viewport()->unsetCursor();
    if (std::exchange(m_dragFrom, std::nullopt) && !m_dragged)
        choose(-1);
}

void MapView::mouseDoubleClickEvent(QMouseEvent* event) {
    // The first click may have scrolled the node away from under the pointer.
    if (event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier && m_pressedOnNode && m_selected >= 0)
        emit activated(m_selectedId, false);
}

void MapView::wheelEvent(QWheelEvent* event) {
    if (event->modifiers().testFlag(Qt::ControlModifier))
        zoomBySteps(event->angleDelta().y() / 120.0, event->position());
    else
        QAbstractScrollArea::wheelEvent(event);
}

void MapView::contextMenuEvent(QContextMenuEvent* event) {
    QPoint position = event->globalPos();
    if (event->reason() == QContextMenuEvent::Mouse && !m_pressedOnNode) {
        choose(nodeAt(viewport()->mapFromGlobal(position)));
    } else if (event->reason() != QContextMenuEvent::Mouse && m_selected >= 0) {
        reveal(m_selected);
        position = viewport()->mapToGlobal(rectOf(m_selected).bottomLeft().toPoint());
    }
    emit menuWanted(position);
}

void MapView::focusInEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void MapView::focusOutEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

bool MapView::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Leave)
        setHovered(-1);
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const QPointF point = sceneToView().inverted().map(QPointF(help->pos()));
    const auto& graph = m_scene->graph;
    if (const int node = m_scene->nodeAt(point); node >= 0)
        QToolTip::showText(help->globalPos(), plainToolTip(describe(graph, node)), this);
    else if (const int edge = m_scene->edgeAt(point); edge >= 0)
        QToolTip::showText(help->globalPos(), plainToolTip(describe(graph, graph.edges[edge])), this);
    else
        QToolTip::hideText();
    return true;
}

} // namespace ui::flow
