#include "ui/topics/step_plot.h"

#include "ui/widgets/accessible.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

namespace ui::topics {

using namespace Qt::StringLiterals;

namespace {
constexpr int kHandleReach = 4;
constexpr int kRightMargin = theme::kPad;
} // namespace

StepPlot::StepPlot(QWidget* parent)
    : QWidget(parent) {
    setLayoutDirection(Qt::LeftToRight);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setMouseTracking(true);
    widgets::setAccessibleRole(this, QAccessible::Chart);
}

void StepPlot::setActivity(const std::shared_ptr<const TopicActivity>& activity, const charts::Stretch& selection) {
    const auto before = std::exchange(m_activity, activity && !activity->steps.isEmpty() ? activity : nullptr);
    Steps steps = m_activity ? stepsIn(*m_activity, selection) : Steps();
    if (steps.isEmpty())
        steps = {};
    const bool hasSameSelection = std::exchange(m_selection, steps) == steps;
    if (hasSameSelection && before == m_activity)
        return;
    // The end of the newest step moves with every reading, and changes no pixel.
    const auto drawnOf = [](const models::activity::ActivityStep& step) {
        return std::tie(step.fromMs, step.messages, step.isExact, step.knowledge, step.reason, step.weekBefore);
    };
    const auto messagesOf = &models::activity::PartitionActivity::messages;
    if (hasSameSelection && before && m_activity && before->silentFromMs == m_activity->silentFromMs &&
        before->silentToMs == m_activity->silentToMs &&
        std::ranges::equal(before->steps, m_activity->steps, {}, drawnOf, drawnOf) &&
        std::ranges::equal(before->partitions, m_activity->partitions, {}, messagesOf, messagesOf))
        return;
    if (!m_activity || m_hovered >= m_activity->steps.size())
        m_hovered = -1;
    follow();
    update();
}

void StepPlot::setLabelWidth(int width) {
    if (std::exchange(m_labelWidth, width) != width)
        update();
}

int StepPlot::plotLeft() const {
    return theme::kPad + m_labelWidth + theme::kGap;
}

int StepPlot::plotRight() const {
    return std::max(plotLeft() + 1, width() - kRightMargin);
}

int StepPlot::xOf(qsizetype step) const {
    return plotLeft() + static_cast<int>((plotRight() - plotLeft()) * step / m_activity->steps.size());
}

qsizetype StepPlot::stepAt(int x) const {
    const qsizetype count = m_activity->steps.size();
    const qsizetype step = ((x - plotLeft() + 1) * count - 1) / (plotRight() - plotLeft());
    return std::clamp<qsizetype>(step, 0, count - 1);
}

qsizetype StepPlot::handleAt(int x) const {
    if (m_selection.isEmpty())
        return -1;
    const auto distanceTo = [this, x](qsizetype boundary) { return std::abs(xOf(boundary) - x); };
    const qsizetype nearest = std::ranges::min({m_selection.last, m_selection.first}, {}, distanceTo);
    return distanceTo(nearest) <= kHandleReach ? nearest : -1;
}

qsizetype StepPlot::movingStep() const {
    const bool isAnchoredAtEnd = m_activity->steps[m_selection.last - 1].fromMs == m_anchorMs;
    return isAnchoredAtEnd ? m_selection.first : m_selection.last - 1;
}

void StepPlot::selectTo(qsizetype step, bool extends) {
    const auto& steps = m_activity->steps;
    const qint64 stepMs = steps[std::clamp<qsizetype>(step, 0, steps.size() - 1)].fromMs;
    if (!extends || m_selection.isEmpty())
        m_anchorMs = stepMs;
    else if (!m_isDragging && movingStep() != m_selection.first) // Another plot may have made the selection.
        m_anchorMs = steps[m_selection.first].fromMs;
    else if (!m_isDragging)
        m_anchorMs = steps[m_selection.last - 1].fromMs;
    emit selected({std::min(m_anchorMs, stepMs), std::max(m_anchorMs, stepMs) + m_activity->period.stepMs});
}

void StepPlot::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || !m_activity)
        return;
    const int x = event->pos().x();
    m_dragOffset = 0;
    if (const qsizetype handle = handleAt(x); handle >= 0) {
        const bool isStart = handle == m_selection.first;
        const qsizetype held = isStart ? handle : handle - 1;
        m_anchorMs = m_activity->steps[isStart ? m_selection.last - 1 : m_selection.first].fromMs;
        m_dragOffset = (xOf(held) + xOf(held + 1)) / 2 - x;
    } else {
        selectTo(stepAt(x), event->modifiers().testFlag(Qt::ShiftModifier));
    }
    m_isDragging = true;
    hover(-1);
}

void StepPlot::mouseMoveEvent(QMouseEvent* event) {
    if (!m_activity)
        return;
    const int x = event->pos().x();
    if (m_isDragging) {
        selectTo(stepAt(x + m_dragOffset), true);
        return;
    }
    setCursor(handleAt(x) >= 0 ? Qt::SizeHorCursor : Qt::ArrowCursor);
    hover(x >= plotLeft() && x < plotRight() ? stepAt(x) : -1);
    if (m_hovered < 0)
        return;
    QStringList lines = describe(m_hovered, event->pos().y());
    for (QString& line : lines)
        line = line.toHtmlEscaped();
    QToolTip::showText(event->globalPosition().toPoint(), u"<span>%1</span>"_s.arg(lines.join(u"<br>")), this);
}

void StepPlot::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton)
        m_isDragging = false;
}

void StepPlot::leaveEvent(QEvent*) {
    hover(-1);
}

void StepPlot::hover(qsizetype step) {
    if (std::exchange(m_hovered, step) == step)
        return;
    if (step < 0)
        QToolTip::hideText();
    update();
}

void StepPlot::paintSelectionEdges(QPainter& painter, int top, int bottom) const {
    if (m_selection.isEmpty())
        return;
    for (const qsizetype boundary : {m_selection.first, m_selection.last})
        painter.fillRect(xOf(boundary) - 1, top, 1, bottom - top, theme::of(this).accent);
}

} // namespace ui::topics
