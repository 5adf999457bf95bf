#include "ui/overview/problem_lane.h"

#include "models/base/time_zone.h"
#include "ui/charts/chart_scene.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QPainter>

namespace ui::overview {

namespace {

constexpr int kLaneBarHeight = 8;
constexpr int kLaneBarWidthMin = 3;
constexpr int kLaneDiamondRadius = 5;
constexpr int kLaneTickDistanceMin = 64; ///< As in the charts, so that both have the same ticks.

/// Returns the room that the diamond and its line take.
QRect paintChangeSign(QPainter* painter, const theme::Theme& t, int left, const QPoint& center) {
    constexpr int radius = kLaneDiamondRadius;
    painter->fillRect(QRect(QPoint(left, center.y() - 1), center), t.line2);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(t.ink2);
    painter->drawPolygon(QPolygon({{0, -radius}, {radius, 0}, {0, radius}, {-radius, 0}}).translated(center));
    painter->restore();
    return {QPoint(std::min(left, center.x() - radius), center.y() - radius), center + QPoint(radius, radius)};
}

} // namespace

ProblemLane::ProblemLane(QWidget* parent)
    : QWidget(parent) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

int ProblemLane::axisHeight() const {
    return QFontMetrics(theme::of(this).font(theme::Face::Small)).height() + 6;
}

void ProblemLane::setContent(const Content& content) {
    const Content& old = m_content;
    const qint64 pixelMs = (content.toMs - content.fromMs) / std::max(1, content.width);
    const bool hasMoved =
        std::abs(content.fromMs - old.fromMs) > pixelMs || std::abs(content.toMs - old.toMs) > pixelMs;
    if (!hasMoved && std::tie(content.left, content.width, content.bars, content.watched, content.reconstructed) ==
                         std::tie(old.left, old.width, old.bars, old.watched, old.reconstructed))
        return;
    m_content = content;
    update();
}

int ProblemLane::xOf(qint64 timeMs) const {
    const qint64 sinceMs = std::clamp(timeMs, m_content.fromMs, m_content.toMs) - m_content.fromMs;
    return m_content.left + static_cast<int>(sinceMs * m_content.width / (m_content.toMs - m_content.fromMs));
}

void ProblemLane::paintEvent(QPaintEvent*) {
    if (m_content.width <= 0 || m_content.toMs <= m_content.fromMs)
        return;
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight); // Time runs to the right in every language, as in the charts.
    paintAxis(&painter);
    for (const Bar& bar : std::as_const(m_content.bars))
        paintBar(&painter, bar);
}

void ProblemLane::paintAxis(QPainter* painter) const {
    const auto& t = theme::of(this);
    const int y = height() - axisHeight();
    const int distance =
        std::max(kLaneTickDistanceMin, theme::textWidth(t.font(theme::Face::Small), QStringLiteral("00:00:00")) + 16);
    const qint64 offsetMs = models::zone::at(m_content.toMs).offsetFromUtc() * 1000LL;
    const auto ticks = charts::timeTicks(m_content.fromMs, m_content.toMs, m_content.width, distance, offsetMs);
    painter->setPen(t.ink3);
    for (const qint64 timeMs : ticks.timesMs) {
        const int x = xOf(timeMs);
        if (x - m_content.left < distance / 4 || m_content.left + m_content.width - x < distance / 3)
            continue;
        painter->fillRect(QRect(x, 0, 1, y), t.line);
        theme::drawLine(painter, t.font(theme::Face::Small), QRect(x - distance, y + 4, 2 * distance, axisHeight() - 4),
                        Qt::AlignCenter, charts::timeLabel(timeMs, ticks.stepMs));
    }
    painter->fillRect(QRect(m_content.left, y, m_content.width, 1), t.line);
    for (const Stretch& stretch : m_content.watched)
        charts::paintAxisPart(painter, t, xOf(stretch.fromMs), xOf(stretch.toMs), y + 1, true);
    for (const Stretch& stretch : m_content.reconstructed)
        charts::paintAxisPart(painter, t, xOf(stretch.fromMs), xOf(stretch.toMs), y + 1, false);
}

void ProblemLane::paintBar(QPainter* painter, const Bar& bar) const {
    const auto& t = theme::of(this);
    painter->fillRect(QRect(0, bar.rowTop, width(), 1), t.line);
    const int middle = bar.rowTop + (bar.rowHeight + 1) / 2;
    const int left = xOf(bar.time.fromMs);
    QRect box(left, middle - kLaneBarHeight / 2, std::max(kLaneBarWidthMin, xOf(bar.time.toMs) - left), kLaneBarHeight);
    if (bar.isChange)
        box = paintChangeSign(painter, t, left, {xOf(bar.time.toMs), middle});
    else
        theme::drawBox(painter, box, t.line2, {}, 2);
    const QString& text = bar.text;
    const QFont font = t.font(theme::Face::Small);
    const int textHeight = QFontMetrics(font).height();
    QRect words(box.right() + 4, middle - textHeight / 2, theme::textWidth(font, text) + 4, textHeight);
    if (words.right() > width())
        words.moveRight(box.left() - 4);
    if (words.left() < 0) // The bar fills the lane.
        words.moveCenter(box.center());
    painter->fillRect(words, t.panel);
    painter->setPen(t.ink2);
    theme::drawLine(painter, font, words, Qt::AlignCenter, text);
}

} // namespace ui::overview
