// The cursor of a chart, and the box beside it.
#include "models/base/format.h"
#include "ui/charts/chart_scene.h"
#include "ui/charts/text.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QPainter>
#include <QTextLayout>

namespace ui::charts {
namespace {

constexpr int kReachPx = 4; ///< The cursor names the marks that are this close.
constexpr int kCursorSentenceWidth = 240;

struct CursorRow {
    QString text;
    QString value = {};
    QColor colour = {};
};

/// Lists the marks of the label that lies over `x`.
QList<CursorRow> markRowsAt(const ChartPlot& plot, const ChartScene& scene, double x, qint64 nowMs) {
    constexpr qsizetype kMarksListedMax = 5;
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

QList<CursorRow> ownMarkRowsAt(const ChartPlot& plot, const ChartScene& scene, double x, qint64 nowMs) {
    constexpr qsizetype kOwnMarksListedMax = 3;
    QList<CursorRow> rows;
    for (const auto& mark : scene.ownMarks)
        if (std::abs(plot.xOf(mark.timeMs) - x) <= kReachPx && !mark.text.isEmpty())
            rows.append({mark.text, momentLabel(mark.timeMs, nowMs)});
    return rows.mid(0, kOwnMarksListedMax);
}

/// Says how the lines are known at that moment, unless all were watched.
QStringList sentencesAt(const ChartScene& scene, qint64 timeMs) {
    QStringList sentences;
    QMap<std::pair<bool, QString>, QStringList> namesByDoubt;
    const auto hasOrigin = [&](Origin origin) {
        return std::ranges::any_of(scene.coverage, [&](const auto& line) { return line.originAt(timeMs) == origin; });
    };
    const bool isReconstructed = hasOrigin(Origin::Reconstructed) || hasOrigin(Origin::Approximate);
    if (isReconstructed)
        sentences.append(Text::tr("Reconstructed by message timestamp."));
    for (qsizetype i = 0; i < scene.coverage.size(); ++i) {
        const auto& line = scene.coverage[i];
        const bool isUnknown = line.originAt(timeMs) == Origin::Unknown;
        if (const QString reason = line.reasonAt(timeMs); !reason.isEmpty())
            namesByDoubt[{isUnknown, reason}].append(scene.names.value(i));
        else if (line.isOthers && isUnknown && isReconstructed)
            sentences.append(Text::tr("The others are known only while Samsa watches."));
    }
    for (const auto& [doubt, names] : namesByDoubt.asKeyValueRange()) {
        const auto& [isUnknown, reason] = doubt;
        if (names.size() == scene.coverage.size())
            sentences.append(
                (isUnknown ? Text::tr("Unknown, because %1.") : Text::tr("Approximate, because %1.")).arg(reason));
        else
            sentences.append(
                (isUnknown ? Text::tr("%1: unknown, because %2.") : Text::tr("%1: approximate, because %2."))
                    .arg(names.join(u", "), reason));
    }
    for (const auto& stretch : scene.unknown)
        if (sentences.isEmpty() && stretch.time.contains(timeMs) && !stretch.sentence.isEmpty())
            sentences.append(stretch.sentence);
    return sentences;
}

QList<CursorRow> rowsOfSentences(const ChartPlot& plot, const QStringList& sentences) {
    QList<CursorRow> rows;
    for (const QString& sentence : sentences) {
        QTextLayout layout(sentence, theme::of(&plot).font(theme::Face::Small));
        layout.beginLayout();
        for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
            line.setLineWidth(theme::scaled(&plot, kCursorSentenceWidth));
            rows.append({sentence.mid(line.textStart(), line.textLength()).trimmed()});
        }
        layout.endLayout();
    }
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

void paintCursor(QPainter* painter, const ChartPlot& plot, const ChartScene& scene, qint64 timeMs, qint64 nowMs,
                 bool listsValues, bool saysHowKnown) {
    if ((scene.known.isEmpty() && scene.unknown.isEmpty()) || !scene.time.contains(timeMs))
        return;
    const theme::Theme& t = theme::of(&plot);
    const QRect all = plot.plotRect();
    const double x = std::floor(plot.xOf(timeMs)) + 0.5;
    painter->setPen(QPen(t.ink3, 1));
    painter->drawLine(QPointF(x, all.top()), QPointF(x, all.bottom()));

    const auto isIn = [timeMs](const Stretch& stretch) { return stretch.contains(timeMs); };
    const bool isKnown = std::ranges::any_of(scene.known, isIn);
    const QString moment = momentLabel(timeMs, nowMs);
    QList<CursorRow> rows{{moment}};
    if (isKnown && std::ranges::none_of(scene.reconstructed, isIn)) // A reconstructed step may span several columns.
        rows.first().text = Text::tr("%1, mean of %2").arg(moment, models::format::duration(scene.stepMs));
    for (qsizetype i = 0; isKnown && i < scene.lines.size(); ++i) {
        const double value = drawnValueAt(scene.lines[i].points, timeMs);
        const QColor colour = lineColour(t, scene.lines[i].colour);
        if (listsValues)
            rows.append(
                {scene.names.value(i), valueText(value, scene.unit, scene.coverage[i].originAt(timeMs)), colour});
        if (std::isnan(value))
            continue;
        painter->setPen(QPen(t.panel, 1.5));
        painter->setBrush(colour);
        painter->drawEllipse(QPointF(x, plot.yOf(value)), 3.5, 3.5);
    }
    paintCursorBox(painter, plot,
                   rows + ownMarkRowsAt(plot, scene, x, nowMs) + markRowsAt(plot, scene, x, nowMs) +
                       rowsOfSentences(plot, saysHowKnown ? sentencesAt(scene, timeMs) : QStringList()),
                   QPoint(static_cast<int>(x), all.top() + scene.headroom() + 4));
}

} // namespace ui::charts
