#include "ui/sql/result_chart.h"

#include "models/base/format.h"
#include "models/serdes/decode.h"
#include "ui/theme/text_line.h"
#include "ui/theme/theme.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <cmath>

namespace ui::sql {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kSeriesMax = 6, kNameCharactersMax = 40;
constexpr int kChartHeight = 190, kBarWidthMax = 56, kAxisDigits = 6;
constexpr qsizetype kPlotsInRowMax = 3;
/// Series share an axis if their largest amounts differ by at most this factor.
constexpr double kSharedAxisRatioMax = 5;

double amountOf(const models::PlainCell& cell) {
    const double amount = cell.json.toDouble(cell.text.toDouble()); // A long decimal is only a text.
    return std::isfinite(amount) ? amount : 0;
}

QString axisText(double value) {
    return QLocale().toString(value, 'g', 2 * kAxisDigits);
}

} // namespace

bool isAmount(const models::Column& column) {
    return column.numeric && !QStringList{u"partition"_s, u"offset"_s, u"timestamp"_s, u"key"_s}.contains(column.id);
}

ResultChart::ResultChart(QWidget* parent)
    : QWidget(parent) {
    setFixedHeight(kChartHeight);
    setAccessibleName(tr("Chart of the result"));
}

QList<qsizetype> ResultChart::seriesOf(const QList<models::Column>& columns) {
    QList<qsizetype> series;
    for (qsizetype i = 0; i < columns.size(); ++i)
        if (isAmount(columns[i]))
            series.append(i);
    if (series.size() > 1)
        series.removeOne(0);
    return series.mid(0, kSeriesMax);
}

QList<QList<qsizetype>> ResultChart::groupByScale(const models::PlainTable& table, const QList<qsizetype>& series) {
    QHash<qsizetype, double> largest;
    for (const auto& row : table.rows)
        for (const qsizetype column : series)
            largest[column] = std::max(largest[column], std::abs(amountOf(row.cells[column])));
    QList<QList<qsizetype>> groups;
    for (const qsizetype column : series) {
        const auto isAlike = [&](qsizetype other) {
            const double own = largest.value(column), theirs = largest.value(other);
            return std::max(own, theirs) <= kSharedAxisRatioMax * std::min(own, theirs);
        };
        const auto group =
            std::ranges::find_if(groups, [&](const auto& members) { return std::ranges::all_of(members, isAlike); });
        if (group != groups.end())
            group->append(column);
        else
            groups.append(QList<qsizetype>{column});
    }
    return groups;
}

void ResultChart::setRows(const models::PlainTable& table) {
    m_table = table;
    m_table.rows = table.rows.mid(0, kRowsMax);
    m_allRows = table.rows.size();
    m_series = seriesOf(table.columns);
    if (table.rows.size() == 1 && isAmount(table.columns.first()) && !m_series.contains(0)) // One row needs no name.
        m_series = (QList<qsizetype>{0} + m_series).mid(0, kSeriesMax);
    m_plots.clear();
    for (const auto& group : groupByScale(m_table, m_series))
        m_plots.append(plotOf(group));
    setFixedHeight(m_plots.size() > kPlotsInRowMax ? kChartHeight * 3 / 2 : kChartHeight);
    update();
}

ResultChart::Plot ResultChart::plotOf(const QList<qsizetype>& series) const {
    Plot plot{series};
    bool isWhole = true;
    for (const auto& row : m_table.rows)
        for (const qsizetype column : series) {
            const double amount = amountOf(row.cells[column]);
            plot.low = std::min(plot.low, amount);
            plot.high = std::max(plot.high, amount);
            isWhole = isWhole && amount == std::floor(amount);
        }
    // There are about four lines, at 1, 2 or 5 times a power of ten.
    const double rough = std::max(plot.high / 4 - plot.low / 4, isWhole ? 1 : 1e-9);
    const double power = std::pow(10, std::floor(std::log10(rough)));
    plot.step = 10 * power;
    for (const int factor : {5, 2, 1})
        if (rough <= factor * power)
            plot.step = factor * power;
    plot.low = std::floor(plot.low / plot.step) * plot.step;
    plot.high = std::max(std::ceil(plot.high / plot.step) * plot.step, plot.low + plot.step);
    return plot;
}

QRect ResultChart::areaOf(qsizetype plot) const {
    const int rows = m_plots.size() > kPlotsInRowMax ? 2 : 1;
    const auto columns = static_cast<int>((m_plots.size() + rows - 1) / rows);
    const auto index = static_cast<int>(plot);
    const int top =
        m_allRows > m_table.rows.size() ? QFontMetrics(theme::of(this).font(theme::Face::Small)).height() : 0;
    const QSize size(width() / columns, (height() - top) / rows);
    return {QPoint(index % columns * size.width(), top + index / columns * size.height()), size};
}

QRect ResultChart::barsOf(qsizetype plot) const {
    const QFont font = theme::of(this).font(theme::Face::Small);
    const int axis = std::max(theme::textWidth(font, axisText(m_plots[plot].low)),
                              theme::textWidth(font, axisText(m_plots[plot].high) + u".5"_s));
    const int line = QFontMetrics(font).height() + theme::kGap;
    return areaOf(plot).adjusted(theme::kPad + axis + theme::kGap, line + theme::kGap, -theme::kPad,
                                 -line - theme::kGap);
}

QColor ResultChart::colorOf(qsizetype column) const {
    return theme::of(this).series.at(static_cast<std::size_t>(m_series.indexOf(column)));
}

QString ResultChart::nameOf(qsizetype row) const {
    // What the rows are grouped by comes before their amounts. Of a message, the key says the most.
    QStringList parts;
    for (qsizetype i = 0; i < m_table.columns.size() && parts.size() < 2; ++i) {
        const auto& id = m_table.columns[i].id;
        const QString text = models::serdes::safeText(m_table.rows[row].cells[i].text.left(kNameCharactersMax));
        if (id == u"key")
            return text;
        if (!m_series.contains(i) && (parts.isEmpty() || i < m_series.value(0)))
            parts << text;
    }
    return parts.isEmpty() ? QString::number(row + 1) : parts.join(u" · ");
}

void ResultChart::paintLegend(QPainter& painter, qsizetype plot) const {
    const theme::Theme& theme = theme::of(this);
    const QFont font = theme.font(theme::Face::Small);
    QRect place = areaOf(plot).adjusted(theme::kPad, 0, 0, 0);
    place.setHeight(QFontMetrics(font).height());
    painter.setPen(theme.ink2);
    for (const qsizetype column : m_plots[plot].series) {
        if (place.width() < 2 * theme::kPad)
            break;
        painter.fillRect(place.left(), place.center().y() - theme::kGap / 2 + 1, theme::kGap, theme::kGap,
                         colorOf(column));
        place.setLeft(place.left() + theme::kGap * 3 / 2);
        const QString title = models::serdes::safeText(m_table.columns[column].title.left(kNameCharactersMax));
        theme::drawLine(&painter, font, place, Qt::AlignLeft | Qt::AlignVCenter,
                        theme::elided(font, title, Qt::ElideRight, place.width()));
        place.setLeft(place.left() + theme::textWidth(font, title) + theme::kPad);
    }
}

void ResultChart::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    if (m_allRows > m_table.rows.size()) {
        const QFont font = theme::of(this).font(theme::Face::Small);
        painter.setPen(theme::of(this).warn);
        theme::drawLine(&painter, font, QRect(theme::kPad, 0, width() - theme::kPad, QFontMetrics(font).height()),
                        Qt::AlignLeft | Qt::AlignVCenter,
                        tr("The first %1 of %2 rows")
                            .arg(models::format::count(m_table.rows.size()), models::format::count(m_allRows)));
    }
    for (qsizetype plot = 0; plot < m_plots.size(); ++plot) {
        paintLegend(painter, plot);
        paintPlot(painter, plot);
    }
}

void ResultChart::paintPlot(QPainter& painter, qsizetype plot) const {
    const theme::Theme& theme = theme::of(this);
    const QFont font = theme.font(theme::Face::Small);
    const int line = QFontMetrics(font).height();
    const Plot& shown = m_plots[plot];
    const QRect area = areaOf(plot), box = barsOf(plot);
    const double range = shown.high - shown.low;
    if (!std::isfinite(range) || box.width() <= 0)
        return;
    const auto yOf = [&](double value) { return box.bottom() - (value - shown.low) / range * box.height(); };
    painter.setPen(theme.ink2);
    for (int i = 0; i <= qRound(range / shown.step); ++i) {
        const double value = (std::round(shown.low / shown.step) + i) * shown.step;
        const int y = qRound(yOf(value));
        painter.fillRect(box.left(), y, box.width(), 1, value == 0 ? theme.line2 : theme.line);
        theme::drawLine(&painter, font, QRect(0, y - line / 2, box.left() - theme::kGap, line),
                        Qt::AlignRight | Qt::AlignVCenter, axisText(value));
    }
    const auto rows = static_cast<double>(std::max<qsizetype>(1, m_table.rows.size()));
    const auto series = static_cast<double>(shown.series.size());
    const double slot = box.width() / rows, bar = std::min<double>(slot * 0.8 / series, kBarWidthMax);
    const double nameWidth = std::max<double>(slot - theme::kGap, 10 * line);
    double namedUpTo = area.left();
    for (qsizetype row = 0; row < m_table.rows.size(); ++row) {
        const double middle = box.left() + slot * (static_cast<double>(row) + 0.5);
        for (qsizetype i = 0; i < shown.series.size(); ++i) {
            const double y = yOf(amountOf(m_table.rows[row].cells[shown.series[i]]));
            painter.fillRect(QRectF(middle + bar * (static_cast<double>(i) - series / 2), std::min(y, yOf(0)), bar,
                                    std::abs(y - yOf(0))),
                             colorOf(shown.series[i]));
        }
        // A name that would touch the one before it is left to the tooltip.
        const QString name = theme::elided(font, nameOf(row), Qt::ElideMiddle, static_cast<int>(nameWidth));
        const int wide = theme::textWidth(font, name) + 1;
        const QRectF place(middle - wide / 2.0, box.bottom() + theme::kGap / 2.0, wide, line);
        if (place.left() < namedUpTo || place.right() > area.right())
            continue;
        theme::drawLine(&painter, font, place, Qt::AlignLeft | Qt::AlignVCenter, name);
        namedUpTo = place.right() + (wide < slot ? theme::kGap / 2 : theme::kPad); // Its bar sets a short name apart.
    }
}

bool ResultChart::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QStringList lines;
    for (qsizetype plot = 0; plot < m_plots.size(); ++plot) {
        const QRect box = barsOf(plot);
        if (!box.isValid() || !box.contains(help->pos()) || m_table.rows.isEmpty())
            continue;
        const qsizetype row = (help->x() - box.left()) * m_table.rows.size() / box.width();
        lines << u"<b>%1</b>"_s.arg(nameOf(row).toHtmlEscaped());
        for (const qsizetype column : std::as_const(m_series))
            lines << QString(m_table.columns[column].title + u": "_s + m_table.rows[row].cells[column].text)
                         .toHtmlEscaped();
    }
    QToolTip::showText(help->globalPos(), lines.join(u"<br>"), this);
    return true;
}

} // namespace ui::sql
