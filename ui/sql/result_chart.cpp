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

void ResultChart::setRows(const models::PlainTable& table) {
    m_table = table;
    m_table.rows = table.rows.mid(0, kRowsMax);
    m_allRows = table.rows.size();
    m_series = seriesOf(table.columns);
    if (table.rows.size() == 1 && isAmount(table.columns.first()) && !m_series.contains(0)) // One row needs no name.
        m_series = (QList<qsizetype>{0} + m_series).mid(0, kSeriesMax);
    m_low = m_high = 0;
    bool isWhole = true;
    for (const auto& row : std::as_const(m_table.rows))
        for (const qsizetype column : std::as_const(m_series)) {
            const double amount = amountOf(row.cells[column]);
            m_low = std::min(m_low, amount);
            m_high = std::max(m_high, amount);
            isWhole = isWhole && amount == std::floor(amount);
        }
    // There are about four lines, at 1, 2 or 5 times a power of ten.
    const double rough = std::max(m_high / 4 - m_low / 4, isWhole ? 1 : 1e-9);
    const double power = std::pow(10, std::floor(std::log10(rough)));
    m_step = power * (rough <= power ? 1 : rough <= 2 * power ? 2 : rough <= 5 * power ? 5 : 10);
    m_low = std::floor(m_low / m_step) * m_step;
    m_high = std::max(std::ceil(m_high / m_step) * m_step, m_low + m_step);
    update();
}

QRect ResultChart::plot() const {
    const QFont font = theme::of(this).font(theme::Face::Small);
    const int axis =
        std::max(theme::textWidth(font, axisText(m_low)), theme::textWidth(font, axisText(m_high) + u".5"_s));
    const int line = QFontMetrics(font).height() + theme::kGap;
    return rect().adjusted(theme::kPad + axis + theme::kGap, line + theme::kGap, -theme::kPad, -line - theme::kGap);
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

void ResultChart::paintLegend(QPainter& painter) const {
    const theme::Theme& theme = theme::of(this);
    const QFont font = theme.font(theme::Face::Small);
    QRect place(theme::kPad, 0, width() - 2 * theme::kPad, QFontMetrics(font).height());
    const auto put = [&](const QString& text, const QColor& ink) {
        painter.setPen(ink);
        theme::drawLine(&painter, font, place, Qt::AlignLeft | Qt::AlignVCenter, text);
        place.setLeft(place.left() + theme::textWidth(font, text) + theme::kPad);
    };
    if (m_allRows > m_table.rows.size())
        put(tr("The first %1 of %2 rows")
                .arg(models::format::count(m_table.rows.size()), models::format::count(m_allRows)),
            theme.warn);
    for (qsizetype i = 0; i < m_series.size(); ++i) {
        painter.fillRect(place.left(), place.center().y() - theme::kGap / 2 + 1, theme::kGap, theme::kGap,
                         theme.series.at(static_cast<std::size_t>(i)));
        place.setLeft(place.left() + theme::kGap * 3 / 2);
        put(models::serdes::safeText(m_table.columns[m_series[i]].title.left(kNameCharactersMax)), theme.ink2);
    }
}

void ResultChart::paintEvent(QPaintEvent* /*event*/) {
    const theme::Theme& theme = theme::of(this);
    const QFont font = theme.font(theme::Face::Small);
    const int line = QFontMetrics(font).height();
    const QRect box = plot();
    if (!std::isfinite(m_high - m_low) || box.width() <= 0)
        return;
    const auto yOf = [&](double value) { return box.bottom() - (value - m_low) / (m_high - m_low) * box.height(); };
    QPainter painter(this);
    paintLegend(painter);
    painter.setPen(theme.ink2);
    for (int i = 0; i <= qRound((m_high - m_low) / m_step); ++i) {
        const double value = (std::round(m_low / m_step) + i) * m_step;
        const int y = qRound(yOf(value));
        painter.fillRect(box.left(), y, box.width(), 1, value == 0 ? theme.line2 : theme.line);
        theme::drawLine(&painter, font, QRect(0, y - line / 2, box.left() - theme::kGap, line),
                        Qt::AlignRight | Qt::AlignVCenter, axisText(value));
    }
    const auto rows = static_cast<double>(std::max<qsizetype>(1, m_table.rows.size()));
    const auto series = static_cast<double>(m_series.size());
    const double slot = box.width() / rows, bar = std::min<double>(slot * 0.8 / series, kBarWidthMax);
    const double nameWidth = std::max<double>(slot - theme::kGap, 10 * line);
    double namedUpTo = 0;
    for (qsizetype row = 0; row < m_table.rows.size(); ++row) {
        const double middle = box.left() + slot * (static_cast<double>(row) + 0.5);
        for (qsizetype i = 0; i < m_series.size(); ++i) {
            const double y = yOf(amountOf(m_table.rows[row].cells[m_series[i]]));
            painter.fillRect(QRectF(middle + bar * (static_cast<double>(i) - series / 2), std::min(y, yOf(0)), bar,
                                    std::abs(y - yOf(0))),
                             theme.series.at(static_cast<std::size_t>(i)));
        }
        // A name that would touch the one before it is left to the tooltip.
        const QString name = theme::elided(font, nameOf(row), Qt::ElideMiddle, static_cast<int>(nameWidth));
        const int wide = theme::textWidth(font, name) + 1;
        const QRectF place(middle - wide / 2.0, box.bottom() + theme::kGap / 2.0, wide, line);
        if (place.left() < namedUpTo || place.right() > width())
            continue;
        theme::drawLine(&painter, font, place, Qt::AlignLeft | Qt::AlignVCenter, name);
        namedUpTo = place.right() + theme::kPad;
    }
}

bool ResultChart::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QStringList lines;
    if (const QRect box = plot(); box.contains(help->pos()) && !m_table.rows.isEmpty()) {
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
