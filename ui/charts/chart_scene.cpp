#include "ui/charts/chart_scene.h"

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
    for (const bool isWatched : {false, true}) {
        for (const auto& stretch : isWatched ? scene.watched : scene.reconstructed) {
            const QRect area = areaOf(plot, stretch).toAlignedRect();
            if (scene.hasTimeAxis)
                paintAxisPart(painter, t, area.left(), area.left() + area.width(),
                              plot.plotRect().bottom() + kWatchedLineDrop, isWatched);
        }
    }
    // The line of the others has no reconstructed part, and its absence must not look like zero.
    constexpr int kFootHeight = 10;
    for (const auto& line : scene.coverage) {
        for (const auto& stretch : line.isOthers ? without(scene.reconstructed, line.drawn) : QList<Stretch>()) {
            const QRect area = areaOf(plot, stretch).toRect();
            paintHatching(painter, t, area.adjusted(0, area.height() - kFootHeight, 0, 0));
        }
    }
    for (const auto& stretch : scene.unknown) {
        const QRectF area = areaOf(plot, stretch.time);
        QRectF plate = plateOf(t, stretch.label);
        paintHatching(painter, t, area.toRect());
        plate.moveCenter(area.center());
        if (plate.width() + theme::kGap <= area.width())
            paintPlate(painter, t, plate, stretch.label, t.ink2);
    }
}

void paintOwnMarks(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    const theme::Theme& t = theme::of(&plot);
    QPen pen(theme::mix(t.ink3, t.panel, 0.7), 1);
    pen.setDashPattern({3, 3});
    painter->setPen(pen);
    constexpr int kLineDistanceMin = 12;
    double lastX = -kLineDistanceMin;
    for (const auto& mark : scene.ownMarks) {
        const double x = std::floor(plot.xOf(mark.timeMs)) + 0.5;
        if (x - lastX < kLineDistanceMin)
            continue;
        lastX = x;
        painter->drawLine(QPointF(x, plot.yOf(scene.scale.top)), QPointF(x, plot.yOf(0)));
    }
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
    if (!scene.emptyText.isEmpty()) {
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

} // namespace

int ChartScene::headroom() const {
    return (marks.isEmpty() ? 0 : kLabelRowHeight) + (pausedText.isEmpty() ? 0 : kLabelRowHeight);
}

bool ChartScene::looksLike(const ChartScene& other, const QSize& size) const {
    const auto frameOf = [](const ChartScene& scene) {
        return std::tie(scene.time, scene.unit, scene.scale, scene.unknown, scene.emptyText, scene.pausedText,
                        scene.note, scene.isNoteTrouble, scene.doubts);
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
    const auto isSameStretch = [&](const Stretch& a, const Stretch& b) {
        return std::abs(a.fromMs - b.fromMs) <= pixelMs && std::abs(a.toMs - b.toMs) <= pixelMs;
    };
    const auto isSameCoverage = [&](const LineCoverage& a, const LineCoverage& b) {
        return a.doubts == b.doubts && std::ranges::equal(a.reconstructed, b.reconstructed, isSameStretch);
    };
    return frameOf(*this) == frameOf(other) && names == other.names && areSameMarks(marks, other.marks) &&
           areSameMarks(ownMarks, other.ownMarks) && std::ranges::equal(coverage, other.coverage, isSameCoverage) &&
           std::ranges::equal(lines, other.lines, isSameLine);
}

QRect dottedAxisRect(const ChartPlot& plot, const ChartScene& scene) {
    constexpr int kReach = 5;
    if (!scene.hasTimeAxis || scene.reconstructed.isEmpty())
        return {};
    const QRect area = areaOf(plot, {scene.reconstructed.first().fromMs, scene.reconstructed.last().toMs}).toRect();
    return {area.left(), plot.plotRect().bottom() + kWatchedLineDrop - kReach + 1, area.width(), 2 * kReach};
}

bool areSameMarks(const QList<models::series::Mark>& a, const QList<models::series::Mark>& b) {
    const auto shownOf = [](const models::series::Mark& mark) {
        return std::tie(mark.timeMs, mark.text, mark.severity);
    };
    return std::ranges::equal(a, b, {}, shownOf, shownOf);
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

void paintHatching(QPainter* painter, const theme::Theme& t, const QRect& area, bool isFaint) {
    QColor ink = t.ink3;
    ink.setAlphaF(isFaint ? 0.25F : 0.35F); // Lines stay whole beneath it.
    painter->fillRect(area, QBrush(ink, Qt::BDiagPattern));
}

void paintAxisPart(QPainter* painter, const theme::Theme& t, int left, int right, int y, bool isWatched) {
    constexpr int kDotDistance = 4;
    if (isWatched) {
        painter->fillRect(left, y, right - left, 2, t.ink2);
        return;
    }
    for (int x = left; x < right; x += kDotDistance)
        painter->fillRect(x, y, std::min(2, right - x), 2, t.ink3);
}

void paintScene(QPainter* painter, const ChartPlot& plot, const ChartScene& scene) {
    paintStretches(painter, plot, scene);
    painter->setRenderHint(QPainter::Antialiasing);
    paintOwnMarks(painter, plot, scene);
    paintMarks(painter, plot, scene);
    paintTexts(painter, plot, scene);
}

} // namespace ui::charts
