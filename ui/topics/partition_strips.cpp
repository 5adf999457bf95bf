#include "ui/topics/partition_strips.h"

#include "models/base/format.h"
#include "ui/charts/chart_scene.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"

#include <QPainter>
#include <cmath>

namespace ui::topics {

namespace format = models::format;
using theme::Face;

namespace {

constexpr int kRowHeight = 22;
constexpr int kStripGap = 6;
constexpr int kBottomMargin = 6;
constexpr int kShareBarWidthMin = 20;
constexpr int kFiguresMargin = 13;

/// The others are as dark as their mean, so that their colors can be compared with those of one partition.
double levelOf(const Strip& strip, qsizetype step) {
    return static_cast<double>(strip.messages.value(step, -1)) / strip.partitionCount;
}

} // namespace

PartitionStrips::PartitionStrips(QWidget* parent)
    : StepPlot(parent) {
    setAccessibleName(tr("Messages by partition"));
}

void PartitionStrips::setStrips(const QList<Strip>& strips) {
    if (m_strips == strips)
        return;
    if (std::exchange(m_strips, strips).size() != strips.size())
        updateGeometry();
    QStringList sentences;
    for (const Strip& strip : strips) {
        const QString name = strip.partition < 0 ? strip.name() : tr("Partition %1").arg(strip.partition);
        sentences << tr("%1: %2.").arg(name, strip.amount.title());
    }
    setAccessibleDescription(sentences.join(u' '));
    update();
}

int PartitionStrips::labelWidth() const {
    int width = 0;
    for (const Strip& strip : m_strips)
        width = std::max(width, theme::textWidth(theme::of(this).font(Face::Small), strip.name()));
    return width;
}

QSize PartitionStrips::sizeHint() const {
    return {theme::scaled(this, 240),
            static_cast<int>(m_strips.size()) * theme::scaled(this, kRowHeight) + kBottomMargin};
}

QStringList PartitionStrips::describe(qsizetype step, int y) const {
    const Strip strip = m_strips.value(y / theme::scaled(this, kRowHeight), m_strips.value(m_strips.size() - 1));
    const Steps one{step, step + 1};
    const auto& whole = activity()->steps[step];
    const Amount amount{strip.messages.value(step, -1), whole.messages >= 0 && !whole.isExact};
    QStringList lines{timeText(*activity(), one)};
    if (strip.partition >= 0)
        lines << tr("Partition %1").arg(strip.partition) << amount.title();
    else
        lines << strip.name() << amount.title() << tr("The color shows the mean of these partitions.");
    return amount.isExact() ? lines : lines + doubtsOf(*activity(), one);
}

void PartitionStrips::paintEvent(QPaintEvent*) {
    if (activity() == nullptr)
        return;
    double highest = 0;
    for (const Strip& strip : std::as_const(m_strips)) {
        for (qsizetype step = 0; step < strip.messages.size(); ++step)
            highest = std::max(highest, levelOf(strip, step));
    }
    QPainter painter(this);
    for (int row = 0; row < m_strips.size(); ++row)
        paintStrip(painter, m_strips[row], row * theme::scaled(this, kRowHeight), highest);
    paintSelectionEdges(painter, 0, height() - kBottomMargin);
}

void PartitionStrips::paintStrip(QPainter& painter, const Strip& strip, int top, double highest) const {
    constexpr double kPalest = 0.07;
    constexpr double kContrast = 0.75; ///< Below 1, ordinary steps differ visibly even beside a burst.
    const theme::Theme& t = theme::of(this);
    const int rowHeight = theme::scaled(this, kRowHeight);
    painter.setPen(strip.isSkewed ? t.ink : t.ink2);
    theme::drawLine(&painter, t.font(strip.isSkewed ? Face::SmallStrong : Face::Small),
                    QRect(0, top, plotLeft() - theme::kGap, rowHeight), Qt::AlignRight | Qt::AlignVCenter,
                    strip.name());
    for (qsizetype step = 0; step < activity()->steps.size(); ++step) {
        const QRect cell(xOf(step), top + kStripGap / 2, xOf(step + 1) - xOf(step), rowHeight - kStripGap);
        const double level = levelOf(strip, step);
        if (level < 0) {
            charts::paintHatching(&painter, t, cell, false);
        } else if (level > 0) {
            const double darkness = kPalest + (1 - kPalest) * std::pow(level / highest, kContrast);
            painter.fillRect(cell, theme::mix(t.accent, t.panel, darkness));
        } else {
            painter.fillRect(cell.left(), cell.center().y(), cell.width(), 1, theme::mix(t.line, t.panel, 0.55));
        }
    }
}

StripFigures::StripFigures(QWidget* parent)
    : QWidget(parent)
    , m_titles{tr("Messages"), tr("Share"), tr("Last")} {
    setLayoutDirection(Qt::LeftToRight);
    setAccessibleName(tr("Shares of the partitions"));
    widgets::setAccessibleRole(this, QAccessible::StaticText);
}

void StripFigures::setStrips(const TopicActivity& activity, const QList<Strip>& strips, qint64 nowMs) {
    const Strip* busiest = busiestOf(strips);
    QList<Row> rows;
    QStringList sentences;
    for (const Strip& strip : strips) {
        Row row{.messages = strip.amount.shortText(),
                .share = strip.share < 0 ? format::count(-1) : format::percent(strip.share),
                .last = lastMessageText(activity, strip.lastMessageMs, nowMs),
                .isSkewed = strip.isSkewed};
        if (strip.partition >= 0 && busiest != nullptr && busiest->share > 0)
            row.barPercent = std::min(100, qCeil(100 * strip.share / busiest->share));
        rows.append(row);
        sentences << tr("%1: %2, last message: %3.").arg(strip.name(), row.share, row.last);
    }
    if (std::exchange(m_rows, rows) == rows)
        return;
    setAccessibleDescription(sentences.join(u' '));
    if (sizeHint().width() > width())
        updateGeometry();
    update();
}

void StripFigures::setNarrow(bool isNarrow) {
    if (std::exchange(m_isNarrow, isNarrow) == isNarrow)
        return;
    updateGeometry();
    update();
}

int StripFigures::widthOf(QString Row::* column) const {
    const theme::Theme& t = theme::of(this);
    int width = theme::textWidth(t.font(Face::Small), m_titles.*column);
    if (column == &Row::last) // The other columns stay in place while the ages change.
        width = std::max(width, theme::textWidth(t.font(Face::Small), format::age(59 * models::series::kMinuteMs)));
    for (const Row& row : m_rows)
        width = std::max(width, theme::textWidth(t.font(row.isSkewed ? Face::SmallStrong : Face::Small), row.*column));
    return width + 1;
}

QSize StripFigures::sizeHint() const {
    if (m_isNarrow)
        return {widthOf(&Row::share) + kFiguresMargin, 0};
    return {widthOf(&Row::messages) + kShareBarWidthMin + widthOf(&Row::share) + widthOf(&Row::last) + 3 * theme::kGap +
                2 * kFiguresMargin,
            0};
}

void StripFigures::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    const int rowHeight = theme::scaled(this, kRowHeight);
    const int lastRight = width() - kFiguresMargin;
    const int shareRight = m_isNarrow ? lastRight : lastRight - widthOf(&Row::last) - theme::kGap;
    const int messagesRight = kFiguresMargin + widthOf(&Row::messages);
    const int barLeft = messagesRight + theme::kGap;
    const int barWidth = shareRight - widthOf(&Row::share) - theme::kGap - barLeft;
    const auto paintRow = [&](const Row& row, int top, int height, const QColor& ink) {
        const auto paintCell = [&](const QString& text, int right, bool isStrong, const QColor& color) {
            painter.setPen(color);
            theme::drawLine(&painter, t.font(isStrong ? Face::SmallStrong : Face::Small), QRect(0, top, right, height),
                            Qt::AlignRight | Qt::AlignVCenter, text);
        };
        paintCell(row.share, shareRight, row.isSkewed, ink);
        if (m_isNarrow)
            return;
        paintCell(row.messages, messagesRight, row.isSkewed, ink);
        paintCell(row.last, lastRight, false, t.ink2);
        if (row.barPercent > 0) {
            const QRectF bar(barLeft, top + height / 2.0 - 2, std::max(4, barWidth * row.barPercent / 100), 4);
            theme::drawBox(&painter, bar, row.isSkewed ? t.toneInk(theme::Tone::Warn) : t.line2, {}, 2);
        }
    };
    int top = height() - kBottomMargin - static_cast<int>(m_rows.size()) * rowHeight;
    paintRow(m_titles, 0, top, t.ink2);
    for (const Row& row : std::as_const(m_rows)) {
        paintRow(row, top, rowHeight, t.ink);
        top += rowHeight;
    }
}

} // namespace ui::topics
