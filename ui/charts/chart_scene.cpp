#include "ui/charts/chart_scene.h"

#include "models/base/format.h"
#include "ui/charts/mark_labels.h"
#include "ui/charts/text.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/pill.h"

#include <QPainter>

namespace ui::charts {
namespace {

constexpr int kLabelRowHeight = 24;
constexpr int kPillPadding = 18;
constexpr int kWatchedLineDrop = 3; ///< The time axis lies below zero, so that it does not hide a line there.

theme::Tone toneOfSeverity(int severity) {
    if (severity >= 2)
        return theme::Tone::Bad;
    if (severity == 1)
        return theme::Tone::Warn;
    return severity < 0 ? theme::Tone::Good : theme::Tone::Neutral;
}

QRectF areaOf(const ChartPlot& plot, const Stretch& time) {
    const QRectF all = plot.plotRect();
    const double top = plot.yOf(plot.scale().top);
    return QRectF(QPointF(plot.xOf(time.fromMs), top), QPointF(plot.xOf(time.toMs), plot.yOf(0))).intersected(all);
}

/// Paints one line of small text on the panel's color, so that it stays readable over lines and hatching.
void paintPlate(QPainter* painter, const theme::Theme& t, const QRectF& box, const QString& text, const QColor& ink) {
    painter->fillRect(box.adjusted(-3, 0, 3, 0), t.panel);
    painter->setPen(ink);
    theme::drawLine(painter, t.font(theme::Face::Small), box, Qt::AlignCenter, text);
}

QRectF plateOf(const theme::Theme& t, const QString& text) {
    const QFont font = t.font(theme::Face::Small);
    return QRect(0, 0, theme::textWidth(font, text) + 1, QFontMetrics(font).height());
}

void paintStretches(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    const theme::Theme& t = theme::of(&plot);
    for (const auto& stretch : scene.watched) {
        const QRect area = areaOf(plot, stretch).toRect();
        painter->fillRect(area.left(), plot.plotRect().bottom() + kWatchedLineDrop, area.width(), 1, t.ink2);
    }
    for (const auto& stretch : scene.unknown) {
        const QRectF area = areaOf(plot, stretch.time);
        painter->fillRect(area.toRect(), QBrush(theme::mix(t.ink3, t.panel, 0.35), Qt::BDiagPattern));
        QRectF plate = plateOf(t, stretch.label);
        plate.moveCenter(area.center());
        if (plate.width() + theme::kGap <= area.width())
            paintPlate(painter, t, plate, stretch.label, t.ink2);
    }
}

/// An arrow shows where a line leaves the scale, and its highest value stands beside the arrow.
void paintCutPeaks(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    const theme::Theme& t = theme::of(&plot);
    const QRectF all = plot.plotRect();
    const double y = plot.yOf(scene.scale.top);
    QList<std::pair<ChartPoint, QColor>> peaks;
    for (const auto& line : scene.lines)
        for (const auto& peak : peaksAbove(line.points, scene.scale.top))
            peaks.append({peak, lineColour(t, line.colour)});
    std::ranges::sort(peaks, std::greater(), [](const auto& peak) { return peak.first.value; });
    QRegion taken;
    for (const auto& [peak, colour] : std::as_const(peaks)) {
        const double x = std::clamp(plot.xOf(peak.timeMs), all.left(), all.right());
        painter->setPen(Qt::NoPen);
        painter->setBrush(colour);
        painter->drawPolygon(QPolygonF({QPointF(x - 4, y), QPointF(x + 4, y), QPointF(x, y - 6)}));
        const QString text =
            Text::tr("%1, mean of %2").arg(valueText(peak.value, scene.unit), models::format::duration(scene.stepMs));
        QRectF plate = plateOf(t, text).translated(x + 10, y + 2);
        if (plate.right() > all.right())
            plate.moveRight(x - 10);
        if (taken.intersects(plate.toRect()))
            continue;
        taken += plate.toRect();
        paintPlate(painter, t, plate, text, t.ink2);
    }
}

QList<MarkLabel> labelsOfMarks(const ChartPlot& plot, const ChartScene& scene) {
    const QFont font = theme::of(&plot).font(theme::Face::SmallMedium);
    const int countWidth = theme::textWidth(font, QStringLiteral(" +99"));
    QList<MarkSpot> spots;
    for (const auto& mark : scene.marks)
        spots.append({static_cast<int>(plot.xOf(mark.timeMs)),
                      theme::textWidth(font, mark.text) + countWidth + kPillPadding, mark.severity});
    return placeMarkLabels(spots, plot.plotRect().left(), plot.plotRect().right());
}

void paintMarks(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    const theme::Theme& t = theme::of(&plot);
    const QRect all = plot.plotRect();
    for (const auto& label : labelsOfMarks(plot, scene)) {
        const auto& named = scene.marks[label.marks.first()];
        const theme::Tone tone = toneOfSeverity(named.severity);
        QList<int> drawn;
        for (const qsizetype index : label.marks) {
            const auto& mark = scene.marks[index];
            const auto x = static_cast<int>(plot.xOf(mark.timeMs));
            if (std::ranges::any_of(drawn, [x](int other) { return std::abs(other - x) < 3; }))
                continue;
            drawn.append(x);
            const QColor ink = t.toneInk(toneOfSeverity(mark.severity));
            QPen pen(mark.severity >= 2 ? ink : theme::mix(ink, t.panel, 0.5), 1);
            pen.setDashPattern({3, 3});
            painter->setPen(pen);
            painter->drawLine(QPointF(x + 0.5, all.top() + kLabelRowHeight), QPointF(x + 0.5, all.bottom()));
        }
        // The label is a flag, and only the line of the mark that it names is its pole.
        const QString text = label.marks.size() == 1
                                 ? named.text
                                 : QStringLiteral("%1 +%2").arg(named.text, QString::number(label.marks.size() - 1));
        const QFont font = t.font(theme::Face::SmallMedium);
        const int pole = drawn.first();
        QRect flag(pole, all.top(), std::min(label.right - label.left, theme::textWidth(font, text) + kPillPadding),
                   kLabelRowHeight - 4);
        if (label.left < pole)
            flag.moveRight(pole);
        painter->fillRect(flag, t.toneBg(tone));
        painter->fillRect(pole, all.top(), 1, kLabelRowHeight, t.toneInk(tone));
        painter->setPen(t.toneInk(tone));
        theme::drawLine(painter, font, flag, Qt::AlignCenter,
                        theme::elided(font, text, Qt::ElideMiddle, flag.width() - theme::kGap));
    }
}

void paintTexts(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    const theme::Theme& t = theme::of(&plot);
    const QRect all = plot.plotRect();
    const QFont font = t.font(theme::Face::Small);
    if (scene.known.isEmpty()) {
        constexpr int kFlags = static_cast<int>(Qt::AlignCenter) | Qt::TextWordWrap;
        painter->setFont(font);
        painter->fillRect(painter->boundingRect(all, kFlags, scene.emptyText).adjusted(-10, -4, 10, 4), t.panel);
        painter->setPen(t.ink2);
        painter->drawText(all, kFlags, scene.emptyText);
    }
    if (!scene.note.isEmpty()) {
        const QString text = theme::elided(font, scene.note, Qt::ElideRight, all.width() - 2 * theme::kGap);
        QRectF plate = plateOf(t, text);
        plate.moveBottomLeft(all.bottomLeft() + QPoint(theme::kGap, -4));
        paintPlate(painter, t, plate, text, scene.isNoteTrouble ? t.toneInk(theme::Tone::Warn) : t.ink2);
    }
    if (!scene.pausedText.isEmpty()) {
        const int top = all.top() + scene.headroom() - kLabelRowHeight;
        widgets::drawPill(painter, QRect(all.left(), top, all.width(), kLabelRowHeight - 2), scene.pausedText,
                          theme::Tone::Info, t);
    }
}

struct CursorRow {
    QString text;
    QString value = {};
    QColor colour = {};
};

/// Lists the marks of the label that lies over `x`.
QList<CursorRow> markRowsAt(const ChartPlot& plot, const ChartScene& scene, double x, qint64 nowMs) {
    constexpr qsizetype kMarksListedMax = 5;
    constexpr int kReachPx = 4;
    const auto labels = labelsOfMarks(plot, scene);
    const auto label = std::ranges::find_if(labels, [&](const MarkLabel& one) {
        const auto isNear = [&](qsizetype index) {
            return std::abs(plot.xOf(scene.marks[index].timeMs) - x) <= kReachPx;
        };
        return (x >= one.left && x <= one.right) || std::ranges::any_of(one.marks, isNear);
    });
    if (label == labels.end())
        return {};
    auto indexes = label->marks;
    std::ranges::sort(indexes);
    QList<CursorRow> rows;
    for (const qsizetype index : indexes.mid(0, kMarksListedMax))
        rows.append({scene.marks[index].text, momentLabel(scene.marks[index].timeMs, nowMs)});
    if (indexes.size() > kMarksListedMax)
        rows.append({Text::tr("and %1 more").arg(indexes.size() - kMarksListedMax)});
    return rows;
}

void paintCursorBox(QPainter* painter, const ChartPlot& plot, const QList<CursorRow>& rows, const QPoint& corner) {
    constexpr int kPadding = 10;
    constexpr int kSwatchRoom = 16;
    const theme::Theme& t = theme::of(&plot);
    const QFont font = t.font(theme::Face::Small);
    const int lineHeight = QFontMetrics(font).height() + 3;
    const auto roomBesideText = [&font](const CursorRow& row) {
        return (row.colour.isValid() ? kSwatchRoom : 0) +
               (row.value.isEmpty() ? 0 : theme::kPad + theme::textWidth(font, row.value));
    };
    int width = 0;
    for (const auto& row : rows)
        width = std::max(width, theme::textWidth(font, row.text) + roomBesideText(row) + 1);
    width = std::min(width + 2 * kPadding, plot.width() - 4);
    QRect box(corner.x() + kPadding, corner.y(), width, static_cast<int>(rows.size()) * lineHeight + 12);
    if (box.right() > plot.width() - 2)
        box.moveRight(corner.x() - kPadding);
    box.moveLeft(std::max(box.left(), 2));
    box.moveTop(std::max(0, std::min(box.top(), plot.height() - box.height())));
    theme::drawBox(painter, box, t.raised, t.line2, theme::kControlRadius);
    QRect line(box.left() + kPadding, box.top() + 6, width - 2 * kPadding, lineHeight);
    for (const auto& row : rows) {
        if (row.colour.isValid())
            theme::drawBox(painter, QRectF(line.left(), line.center().y() - 1, 10, 3), row.colour, {}, 1.5);
        painter->setPen(t.ink2);
        theme::drawLine(painter, font, line.adjusted(row.colour.isValid() ? kSwatchRoom : 0, 0, 0, 0),
                        Qt::AlignVCenter | Qt::AlignLeft,
                        theme::elided(font, row.text, Qt::ElideRight, line.width() - roomBesideText(row)));
        painter->setPen(t.ink);
        theme::drawLine(painter, font, line, Qt::AlignVCenter | Qt::AlignRight, row.value);
        line.translate(0, lineHeight);
    }
}

} // namespace

int ChartScene::headroom() const {
    return (marks.isEmpty() ? 0 : kLabelRowHeight) + (pausedText.isEmpty() ? 0 : kLabelRowHeight);
}

bool ChartScene::looksLike(const ChartScene& other, const QSize& size) const {
    const auto frameOf = [](const ChartScene& scene) {
        return std::tie(scene.time, scene.unit, scene.scale, scene.unknown, scene.emptyText, scene.pausedText,
                        scene.note, scene.isNoteTrouble);
    };
    const qint64 pixelMs = (time.toMs - time.fromMs) / std::max(1, size.width());
    const double pixelValue = scale.top / std::max(1, size.height());
    const auto isSamePoint = [&](const ChartPoint& a, const ChartPoint& b) {
        const bool areGaps = std::isnan(a.value) && std::isnan(b.value);
        return std::abs(a.timeMs - b.timeMs) <= pixelMs && (areGaps || std::abs(a.value - b.value) < pixelValue);
    };
    const auto isSameLine = [&](const ChartPlot::Line& a, const ChartPlot::Line& b) {
        return a.colour == b.colour && std::ranges::equal(a.points, b.points, isSamePoint);
    };
    return frameOf(*this) == frameOf(other) && names == other.names && areSameMarks(marks, other.marks) &&
           std::ranges::equal(lines, other.lines, isSameLine);
}

bool areSameMarks(const QList<models::metrics::Mark>& a, const QList<models::metrics::Mark>& b) {
    const auto shownOf = [](const models::metrics::Mark& mark) {
        return std::tie(mark.timeMs, mark.text, mark.severity);
    };
    return std::ranges::equal(a, b, {}, shownOf, shownOf);
}

void paintScene(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    paintStretches(painter, plot, scene);
    painter->setRenderHint(QPainter::Antialiasing);
    paintMarks(painter, plot, scene);
    paintCutPeaks(painter, plot, scene);
    paintTexts(painter, plot, scene);
}

void paintCursor(QPainter* painter, const ChartPlot& plot, const ChartScene& scene, qint64 timeMs, qint64 nowMs,
                 bool listsValues) {
    if (scene.known.isEmpty() || !scene.time.contains(timeMs))
        return;
    const theme::Theme& t = theme::of(&plot);
    const QRect all = plot.plotRect();
    const double x = std::floor(plot.xOf(timeMs)) + 0.5;
    painter->setPen(QPen(t.ink3, 1));
    painter->drawLine(QPointF(x, all.top()), QPointF(x, all.bottom()));

    const auto unknown =
        std::ranges::find_if(scene.unknown, [timeMs](const auto& one) { return one.time.contains(timeMs); });
    const bool isKnown = unknown == scene.unknown.end();
    const QString moment = momentLabel(timeMs, nowMs);
    QList<CursorRow> rows{{moment}};
    if (isKnown)
        rows.first().text = Text::tr("%1, mean of %2").arg(moment, models::format::duration(scene.stepMs));
    else
        rows.append({unknown->reason});
    for (qsizetype i = 0; isKnown && i < scene.lines.size(); ++i) {
        const double value = drawnValueAt(scene.lines[i].points, timeMs);
        const QColor colour = lineColour(t, scene.lines[i].colour);
        if (listsValues)
            rows.append({scene.names.value(i), valueText(value, scene.unit), colour});
        if (std::isnan(value))
            continue;
        painter->setPen(QPen(t.panel, 1.5));
        painter->setBrush(colour);
        painter->drawEllipse(QPointF(x, plot.yOf(std::min(value, scene.scale.top))), 3.5, 3.5);
    }
    paintCursorBox(painter, plot, rows + markRowsAt(plot, scene, x, nowMs),
                   QPoint(static_cast<int>(x), all.top() + scene.headroom() + 4));
}

} // namespace ui::charts
