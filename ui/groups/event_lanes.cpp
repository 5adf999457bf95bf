#include "ui/groups/event_lanes.h"

#include "models/problems/time_bounds.h"
#include "ui/charts/time_chart.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

namespace ui::groups {

using models::activity::GroupEvent;

namespace {

constexpr int kSignRoom = 12; ///< Closer events share one sign.
constexpr int kLaneLabelIndent = 10;
constexpr int kCutLaneLabelWidthMin = 64;

bool hasBar(const GroupEvent& event) {
    return !event.isChange() && event.kind != GroupEvent::Kind::Expired;
}

/// Of the events that share a mark, the one with the highest rank names it.
int rankInMark(const GroupEvent& event) {
    if (hasBar(event))
        return event.untilMs == 0 ? 2 : 1;
    if (event.kind == GroupEvent::Kind::OffsetsReset || event.kind == GroupEvent::Kind::Skipped)
        return 2;
    return event.isReplacement ? 1 : 0;
}

theme::Tone toneOfEvent(const GroupEvent& event) {
    if (event.isChange())
        return theme::Tone::Neutral;
    return event.kind == GroupEvent::Kind::Stalled ? theme::Tone::Bad : theme::Tone::Warn;
}

/// The number of the other events is never cut off.
QString cutText(const EventLanes::Mark& mark, const QFont& font) {
    const QString& name = mark.events.first().label;
    const QString others = mark.text.mid(name.size());
    if (theme::textWidth(font, mark.text) <= mark.label.width())
        return mark.text;
    return theme::elided(font, name, Qt::ElideRight, mark.label.width() - theme::textWidth(font, others)) + others;
}

/// A label goes to the right of its mark, or else to the left, and is cut if neither side has room.
void placeLaneLabels(QList<EventLanes::Mark>& marks, const QFont& font, const QRect& lane) {
    int takenUntil = lane.left();
    for (qsizetype i = 0; i < marks.size(); ++i) {
        auto& mark = marks[i];
        const int wanted = theme::textWidth(font, mark.text) + 1;
        const int limit = i + 1 < marks.size() ? marks[i + 1].x - kLaneLabelIndent : lane.right();
        const int after = limit - mark.x - kLaneLabelIndent;
        const int before = mark.x - kLaneLabelIndent - takenUntil;
        const int width = std::min(wanted, std::max(after, before));
        if (width >= std::min(wanted, kCutLaneLabelWidthMin))
            mark.label = QRect(width <= after ? mark.x + kLaneLabelIndent : mark.x - kLaneLabelIndent - width,
                               lane.top(), width, lane.height());
        takenUntil = std::max({takenUntil, mark.endX + kLaneLabelIndent, mark.label.right() + kLaneLabelIndent});
    }
}

} // namespace

void paintEventSign(QPainter* painter, const theme::Theme& t, const QPointF& center, const GroupEvent& event) {
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(event.isChange() ? t.ink2 : t.toneInk(toneOfEvent(event)));
    if (event.isChange())
        painter->drawPolygon(QPolygonF({{0, -5}, {5, 0}, {0, 5}, {-5, 0}}).translated(center));
    else if (hasBar(event))
        painter->drawEllipse(center, 4.5, 4.5);
    else
        painter->drawPolygon(QPolygonF({{0, -5}, {5.5, 5}, {-5.5, 5}}).translated(center));
}

QString startText(const GroupEvent& event, qint64 nowMs) {
    if (!event.beganEarlier)
        return charts::minuteLabel(event.timeMs, nowMs);
    return EventLanes::tr("before %1")
        .arg(charts::minuteLabel(models::problems::roundedUpToMinute(event.timeMs), nowMs));
}

EventLanes::EventLanes(const charts::TimeChart* chart, charts::TimeAxis* axis, QWidget* parent)
    : QWidget(parent)
    , m_chart(chart)
    , m_axis(axis) {
    setAccessibleName(tr("Changes and problems"));
    widgets::setAccessibleRole(this, QAccessible::Chart);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setLayoutDirection(Qt::LeftToRight); // Time runs that way in every language.
    connect(chart, &charts::TimeChart::drawn, this, qOverload<>(&QWidget::update));
}

void EventLanes::setEvents(const GroupEvents& events) {
    if (events == m_events)
        return;
    m_events = events;
    setFocusPolicy(events.isEmpty() ? Qt::NoFocus : Qt::StrongFocus);
    update();
}

int EventLanes::laneHeight() const {
    return QFontMetrics(theme::of(this).font(theme::Face::Small)).height() + 8;
}

QSize EventLanes::sizeHint() const {
    return {200, 2 * laneHeight()};
}

int EventLanes::xOf(qint64 timeMs) const {
    const auto [fromMs, toMs] = m_chart->drawnTime();
    const QRect plot = m_chart->plotRect();
    const qint64 sinceMs = std::clamp(timeMs, fromMs, toMs) - fromMs;
    return plot.left() + static_cast<int>(sinceMs * plot.width() / std::max<qint64>(1, toMs - fromMs));
}

QList<EventLanes::Mark> EventLanes::marksOfLane(bool ofChanges) const {
    const QRect plot = m_chart->plotRect();
    const QRect lane(plot.left(), ofChanges ? 0 : laneHeight(), plot.width(), laneHeight());
    QList<Mark> marks;
    for (const GroupEvent& event : m_events) {
        if (event.isChange() != ofChanges)
            continue;
        const int x = xOf(event.timeMs);
        if (marks.isEmpty() || x - marks.last().x >= kSignRoom)
            marks.append({{}, x, x, lane.top()});
        Mark& mark = marks.last();
        const bool isOpenBar = hasBar(event) && event.untilMs == 0;
        const bool namesMark =
            mark.events.isEmpty() || isOpenBar || rankInMark(event) > rankInMark(mark.events.first());
        mark.events.insert(namesMark ? 0 : mark.events.size(), event);
        if (hasBar(event))
            mark.endX = std::max(mark.endX, xOf(isOpenBar ? m_axis->nowMs() : event.untilMs));
    }
    for (Mark& mark : marks) {
        mark.text = mark.events.first().label;
        if (mark.events.size() > 1)
            mark.text += QStringLiteral(" +%1").arg(mark.events.size() - 1);
    }
    placeLaneLabels(marks, theme::of(this).font(theme::Face::SmallMedium), lane);
    return marks;
}

QList<EventLanes::Mark> EventLanes::marks() const {
    QList<Mark> all = marksOfLane(true) + marksOfLane(false);
    std::ranges::stable_sort(all, {}, &Mark::x);
    return all;
}

std::optional<EventLanes::Mark> EventLanes::markAt(const QPoint& point) const {
    std::optional<Mark> found; // A later mark lies on top of an earlier bar.
    for (const Mark& mark : marksOfLane(point.y() < laneHeight()))
        if (mark.label.contains(point) ||
            (point.x() >= mark.x - kSignRoom / 2 && point.x() <= mark.endX + kSignRoom / 2))
            found = mark;
    return found;
}

QStringList EventLanes::linesOf(const Mark& mark) const {
    constexpr qsizetype kListedMax = 8;
    GroupEvents events = mark.events;
    std::ranges::stable_sort(events, {}, &GroupEvent::timeMs);
    QStringList lines;
    for (const GroupEvent& event : events.mid(0, kListedMax))
        lines.append(tr("%1: %2").arg(startText(event, m_axis->nowMs()), event.title));
    if (events.size() > kListedMax)
        lines.append(tr("and %1 more").arg(events.size() - kListedMax));
    if (events.size() == 1 && !events.first().detail.isEmpty())
        lines.append(events.first().detail);
    return lines;
}

void EventLanes::choose(const Mark& mark) {
    m_chosen = mark.events.first();
    m_axis->setCursor(std::max(m_chosen->timeMs, m_chart->drawnTime().fromMs));
    setAccessibleDescription(linesOf(mark).join(u'\n'));
    update();
}

bool EventLanes::event(QEvent* event) {
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange)
        updateGeometry();
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QStringList lines;
    if (const auto mark = markAt(help->pos()))
        for (const QString& line : linesOf(*mark))
            lines.append(QStringLiteral("<div style='white-space:pre'>%1</div>").arg(line.toHtmlEscaped()));
    QToolTip::showText(help->globalPos(), lines.join(QString()), this);
    return true;
}

void EventLanes::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight);
    const QFont font = t.font(theme::Face::Small);
    const QFont labelFont = t.font(theme::Face::SmallMedium);
    const int titleWidth = m_chart->plotRect().left() - theme::kGap;
    painter.setPen(t.ink3);
    for (const auto& [top, title] : {std::pair(0, tr("Changes")), {laneHeight(), tr("Problems")}})
        theme::drawLine(&painter, font, QRect(0, top, titleWidth, laneHeight()), Qt::AlignLeft | Qt::AlignVCenter,
                        theme::elided(font, title, Qt::ElideRight, titleWidth));
    for (const Mark& mark : marks()) {
        const GroupEvent& named = mark.events.first();
        const theme::Tone tone = toneOfEvent(named);
        const QPointF center(mark.x + 0.5, mark.top + laneHeight() / 2.0);
        if (hasBar(named)) {
            const QRect bar(mark.x, mark.top + 2, std::max(2, mark.endX - mark.x), laneHeight() - 4);
            painter.fillRect(bar, t.toneBg(tone));
            painter.fillRect(bar.left(), bar.top(), 2, bar.height(), t.toneInk(tone));
        } else {
            paintEventSign(&painter, t, center, named);
        }
        painter.setPen(hasBar(named) ? t.toneInk(tone) : t.ink);
        if (!mark.label.isEmpty())
            theme::drawLine(&painter, labelFont, mark.label, Qt::AlignLeft | Qt::AlignVCenter,
                            cutText(mark, labelFont));
        if (hasFocus() && m_chosen && named.kind == m_chosen->kind && named.timeMs == m_chosen->timeMs)
            theme::drawFocusRing(&painter, QRect(mark.x - 9, mark.top, 19, laneHeight()), t);
    }
    if (hasFocus() && !m_chosen)
        theme::drawFocusRing(&painter, rect(), t);
}

void EventLanes::mousePressEvent(QMouseEvent* event) {
    if (const auto mark = markAt(event->pos()))
        choose(*mark);
}

void EventLanes::keyPressEvent(QKeyEvent* event) {
    const auto all = marks();
    if (event->key() == Qt::Key_Escape && m_chosen) {
        m_chosen.reset();
        m_axis->setCursor(-1);
        return update();
    }
    const int step = event->key() == Qt::Key_Left ? -1 : 1;
    const bool isArrow = event->key() == Qt::Key_Left || event->key() == Qt::Key_Right;
    if (!isArrow || (event->modifiers() & ~Qt::KeypadModifier) != 0 || all.isEmpty())
        return QWidget::keyPressEvent(event);
    const auto chosen = std::ranges::find_if(all, [this](const Mark& mark) {
        return m_chosen && mark.events.first().kind == m_chosen->kind && mark.events.first().timeMs == m_chosen->timeMs;
    });
    if (chosen == all.end())
        return choose(step < 0 ? all.last() : all.first());
    choose(all[std::clamp<qsizetype>(chosen - all.begin() + step, 0, all.size() - 1)]);
}

void EventLanes::focusOutEvent(QFocusEvent* event) {
    QWidget::focusOutEvent(event);
    if (std::exchange(m_chosen, std::nullopt))
        m_axis->setCursor(-1);
}

} // namespace ui::groups
