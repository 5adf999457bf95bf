#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/charts/chart_scene.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/topics/activity_chart.h"

#include <QPainter>
#include <QPainterPath>

namespace ui::topics {

namespace format = models::format;
using models::activity::ActivityStep;
using models::activity::Knowledge;
using models::series::kMinuteMs;
using theme::Face;

namespace {

constexpr int kHeadHeight = 38;
constexpr int kAxisDrop = 4; ///< The time axis lies below zero, so that low bars do not hide it.
constexpr int kTimeLabelDistance = 96;
constexpr int kSampleWidth = 16;         ///< Of a line in the legend.
constexpr qsizetype kSmoothingReach = 5; ///< In steps, to each side.
constexpr QSize kHandle(7, 16);

Knowledge knowledgeOf(const ActivityStep& step) {
    return step.messages < 0 ? Knowledge::Unknown : step.knowledge;
}

/// Neighbouring steps that are known in the same way, or unknown for the same reason.
QList<Steps> runsOf(const QList<ActivityStep>& steps) {
    QList<Steps> runs;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        const bool continues = i > 0 && knowledgeOf(steps[i]) == knowledgeOf(steps[i - 1]) &&
                               (steps[i].messages >= 0 || steps[i].reason == steps[i - 1].reason);
        if (continues)
            ++runs.last().last;
        else
            runs.append({i, i + 1});
    }
    return runs;
}

bool hasWeekBefore(const QList<ActivityStep>& steps) {
    return std::ranges::any_of(steps, [](const ActivityStep& step) { return step.weekBefore > 0; });
}

/// With so few messages in a step, chance decides the line's shape unless it is smoothed.
bool isWeekBeforeSparse(const QList<ActivityStep>& steps) {
    constexpr qint64 kSparseBelow = 25;
    return std::ranges::all_of(steps, [](const ActivityStep& step) { return step.weekBefore < kSparseBelow; });
}

/// The mean of the known steps around one that is known.
double meanWeekBefore(const QList<ActivityStep>& steps, qsizetype middle, qsizetype reach) {
    double sum = 0;
    int count = 0;
    for (qsizetype i = std::max<qsizetype>(0, middle - reach); i < std::min(steps.size(), middle + reach + 1); ++i) {
        if (steps[i].weekBefore < 0)
            continue;
        sum += static_cast<double>(steps[i].weekBefore);
        ++count;
    }
    return sum / std::max(count, 1);
}

/// A silence that lasts began with the last message. Any other began somewhere in the step before its first.
QString silenceText(const TopicActivity& activity) {
    const bool lasts = activity.lastMessageMs >= 0 && activity.lastMessageMs < activity.silentFromMs;
    const qint64 lengthMs = activity.silentToMs - (lasts ? activity.lastMessageMs : activity.silentFromMs);
    const QString length =
        format::duration(lengthMs < kMinuteMs ? lengthMs : models::series::roundedDown(lengthMs, kMinuteMs));
    return (lasts ? ActivityChart::tr("No messages for %1") : ActivityChart::tr("No messages for at least %1"))
        .arg(length);
}

QColor weekColor(const theme::Theme& t) {
    return theme::mix(t.ink2, t.panel, 0.8);
}

} // namespace

QRect ActivityChart::plot() const {
    const int line = QFontMetrics(theme::of(this).font(Face::Small)).height();
    const int top = theme::scaled(this, kHeadHeight) + line / 2;
    return {plotLeft(), top, plotRight() - plotLeft(), height() - top - line - kAxisDrop - theme::kGap - 4};
}

QRect ActivityChart::areaOf(const Steps& steps) const {
    return {xOf(steps.first), plot().top(), xOf(steps.last) - xOf(steps.first), plot().height()};
}

double ActivityChart::yOf(double messages) const {
    return plot().top() + plot().height() * (1 - messages / m_scale.top);
}

int ActivityChart::labelWidth() const {
    const QFont font = theme::of(this).font(Face::Small);
    int width = theme::scaled(this, 28);
    for (int i = 0; i * m_scale.step <= m_scale.top; ++i) {
        const QString label = charts::axisLabel(i * m_scale.step, m_scale, charts::Unit::Messages);
        width = std::max(width, theme::textWidth(font, label));
    }
    return width;
}

void ActivityChart::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    paintHead(painter);
    if (activity() == nullptr) {
        charts::paintHatching(&painter, t, plot(), true);
        paintNote(painter, plot(), m_emptyText);
    } else {
        if (hoveredStep() >= 0)
            painter.fillRect(areaOf({hoveredStep(), hoveredStep() + 1}), theme::mix(t.ink, t.panel, 0.06));
        if (!selection().isEmpty())
            painter.fillRect(areaOf(selection()), theme::mix(t.accent, t.panel, 0.13));
        paintScale(painter);
        paintBars(painter);
        if (hasWeekBefore(activity()->steps))
            paintWeekBefore(painter);
        paintKnowledge(painter);
        paintTimes(painter);
        if (amountOf(*activity(), allSteps(*activity())).isNone())
            paintNote(painter, plot(), tr("No messages in this period"));
        else
            paintSilence(painter);
        paintHandles(painter);
    }
    if (hasFocus())
        theme::drawFocusRing(&painter, rect().adjusted(4, 4, -4, -4), t);
}

void ActivityChart::paintHead(QPainter& painter) const {
    const theme::Theme& t = theme::of(this);
    const QFont small = t.font(Face::Small);
    QRect room(theme::kPad - 3, 0, plotRight() - theme::kPad + 3, theme::scaled(this, kHeadHeight));
    const auto paintText = [&](const QFont& font, const QColor& ink, const QString& text) {
        painter.setPen(ink);
        theme::drawLine(&painter, font, room, Qt::AlignLeft | Qt::AlignVCenter,
                        theme::elided(font, text, Qt::ElideRight, room.width()));
        room.setLeft(room.left() + theme::textWidth(font, text) + theme::kGap);
    };
    paintText(t.font(Face::Strong), t.ink, tr("Messages"));
    if (activity() == nullptr)
        return;
    paintText(small, t.ink2, tr("per %1").arg(format::duration(activity()->period.stepMs)));

    const auto& steps = activity()->steps;
    const QString legend = isWeekBeforeSparse(steps) ? tr("a week earlier, smoothed") : tr("a week earlier");
    const int legendWidth = kSampleWidth + 6 + theme::textWidth(small, legend);
    if (!hasWeekBefore(steps) || legendWidth > room.width())
        return;
    theme::drawLine(&painter, small, room, Qt::AlignRight | Qt::AlignVCenter, legend);
    const QPolygonF zigzag({QPointF(0, 3), QPointF(5, -1), QPointF(10, 2), QPointF(kSampleWidth, -2)});
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(weekColor(t), 1.2));
    painter.drawPolyline(zigzag.translated(room.right() - legendWidth, room.center().y() + 1));
    painter.restore();
}

void ActivityChart::paintScale(QPainter& painter) const {
    const theme::Theme& t = theme::of(this);
    const QFont font = t.font(Face::Small);
    const int line = QFontMetrics(font).height();
    painter.setPen(t.ink2);
    for (int i = 0; i * m_scale.step <= m_scale.top; ++i) {
        const int y = qRound(yOf(i * m_scale.step));
        painter.fillRect(plotLeft(), y, plot().width(), 1, t.line);
        theme::drawLine(&painter, font, QRect(0, y - line / 2, plotLeft() - theme::kGap, line),
                        Qt::AlignRight | Qt::AlignVCenter,
                        charts::axisLabel(i * m_scale.step, m_scale, charts::Unit::Messages));
    }
}

void ActivityChart::paintBars(QPainter& painter) const {
    const theme::Theme& t = theme::of(this);
    const auto& steps = activity()->steps;
    const int gap = plot().width() / steps.size() >= 3 ? 1 : 0;
    const int bottom = qRound(yOf(0));
    const QColor plain = theme::mix(t.accent, t.panel, t.highContrast ? 0.75 : 0.5);
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (steps[i].messages <= 0)
            continue;
        // A single message stays visible beside a burst.
        const int height = std::max(2, bottom - qRound(yOf(static_cast<double>(steps[i].messages))));
        painter.fillRect(xOf(i), bottom - height, std::max(1, xOf(i + 1) - xOf(i) - gap), height,
                         selection().contains(i) ? t.accent : plain);
    }
}

void ActivityChart::paintWeekBefore(QPainter& painter) const {
    const qsizetype reach = isWeekBeforeSparse(activity()->steps) ? kSmoothingReach : 0;
    QPainterPath path;
    bool continues = false;
    for (qsizetype i = 0; i < activity()->steps.size(); ++i) {
        const ActivityStep& step = activity()->steps[i];
        // The newest step is not over, so the line would drop there.
        const bool isDrawn = step.weekBefore >= 0 && step.toMs - step.fromMs == activity()->period.stepMs;
        const QPointF point((xOf(i) + xOf(i + 1)) / 2.0, yOf(meanWeekBefore(activity()->steps, i, reach)));
        if (isDrawn && continues)
            path.lineTo(point);
        else if (isDrawn)
            path.moveTo(point);
        continues = isDrawn;
    }
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.strokePath(path, QPen(weekColor(theme::of(this)), 1, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.restore();
}

void ActivityChart::paintKnowledge(QPainter& painter) const {
    const theme::Theme& t = theme::of(this);
    for (const Steps& run : runsOf(activity()->steps)) {
        const ActivityStep& step = activity()->steps[run.first];
        const QRect area = areaOf(run);
        if (knowledgeOf(step) != Knowledge::Unknown) {
            charts::paintAxisPart(&painter, t, area.left(), area.right() + 1, qRound(yOf(0)) + kAxisDrop,
                                  step.knowledge == Knowledge::Watched);
            continue;
        }
        charts::paintHatching(&painter, t, area, false);
        if (step.reason.isEmpty() || !paintNote(painter, area, tr("Unknown, because %1").arg(step.reason)))
            paintNote(painter, area, tr("Unknown"));
    }
}

bool ActivityChart::paintNote(QPainter& painter, const QRect& area, const QString& text) const {
    constexpr int kFlags = static_cast<int>(Qt::AlignCenter) | Qt::TextWordWrap;
    constexpr int kLinesMax = 3;
    const theme::Theme& t = theme::of(this);
    painter.setFont(t.font(Face::Small));
    const QRect room = area.adjusted(theme::kGap, 0, -theme::kGap, 0);
    const QRect box = painter.boundingRect(room, kFlags, text);
    if (text.isEmpty() || box.width() > room.width() ||
        box.height() > kLinesMax * painter.fontMetrics().lineSpacing() + 2)
        return false;
    painter.fillRect(box.adjusted(-5, -3, 5, 3), t.panel);
    painter.setPen(t.ink2);
    painter.drawText(room, kFlags, text);
    return true;
}

void ActivityChart::paintTimes(QPainter& painter) const {
    const theme::Theme& t = theme::of(this);
    const QFont font = t.font(Face::Small);
    const qint64 fromMs = activity()->steps.first().fromMs;
    const qint64 spanMs = activity()->steps.size() * activity()->period.stepMs;
    const auto ticks =
        charts::timeTicks(fromMs, fromMs + spanMs, plot().width(), theme::scaled(this, kTimeLabelDistance),
                          models::zone::at(fromMs + spanMs).offsetFromUtc() * 1000LL);
    painter.setPen(t.ink2);
    for (const qint64 timeMs : ticks.timesMs) {
        const QString label = charts::timeLabel(timeMs, ticks.stepMs);
        const int labelWidth = theme::textWidth(font, label) + 2;
        const int x = plotLeft() + static_cast<int>(plot().width() * (timeMs - fromMs) / spanMs);
        const QRect box(x - labelWidth / 2, qRound(yOf(0)) + kAxisDrop + 5, labelWidth, QFontMetrics(font).height());
        if (rect().contains(box))
            theme::drawLine(&painter, font, box, Qt::AlignCenter, label);
    }
}

void ActivityChart::paintSilence(QPainter& painter) const {
    const TopicActivity& shown = *activity();
    Steps silent = stepsIn(shown, {shown.silentFromMs, shown.silentToMs});
    if (!silent.isEmpty() && shown.steps[silent.last - 1].messages != 0) // The silence ends within this step.
        --silent.last;
    if (silent.isEmpty())
        return;
    const theme::Theme& t = theme::of(this);
    const QFont font = t.font(Face::SmallMedium);
    const QString text = silenceText(shown);
    const QRect gap = areaOf(silent).adjusted(1, 0, -3, 0);
    const QSize size(theme::textWidth(font, text) + 2, QFontMetrics(font).height());

    // The label is often wider than the gap. It goes where the bars below it are lowest.
    const auto placeAt = [&](int left) {
        QRect label(QPoint(std::max(plotLeft(), std::min(left, plotRight() - size.width())), 0), size);
        double highest = m_scale.top / 8;
        for (qsizetype i = 0; i < shown.steps.size(); ++i) {
            if (xOf(i + 1) > label.left() && xOf(i) <= label.right())
                highest = std::max<double>({highest, static_cast<double>(shown.steps[i].messages),
                                            static_cast<double>(shown.steps[i].weekBefore)});
        }
        label.moveTop(std::max(plot().top() - size.height() / 2, qRound(yOf(highest)) - size.height() - 12));
        return label;
    };
    const QRect label = std::ranges::max(
        {placeAt(gap.center().x() - size.width() / 2), placeAt(gap.right() - size.width()), placeAt(gap.left())}, {},
        [](const QRect& place) { return place.top(); });
    const QColor ink = t.toneInk(theme::Tone::Warn);
    painter.fillRect(label, t.panel);
    painter.setPen(ink);
    theme::drawLine(&painter, font, label, Qt::AlignCenter, text);
    const int y = label.bottom() + 4;
    painter.fillRect(gap.left(), y, gap.width(), 1, ink);
    painter.fillRect(gap.left(), y, 1, 5, ink);
    painter.fillRect(gap.right(), y, 1, 5, ink);
}

void ActivityChart::paintHandles(QPainter& painter) const {
    if (selection().isEmpty())
        return;
    const theme::Theme& t = theme::of(this);
    paintSelectionEdges(painter, plot().top(), plot().bottom() + 1);
    for (const qsizetype boundary : {selection().first, selection().last}) {
        const QRect handle(QPoint(xOf(boundary) - 1 - kHandle.width() / 2, plot().top() + 4), kHandle);
        theme::drawBox(&painter, handle, t.panel, t.accent, 3);
    }
}

} // namespace ui::topics
