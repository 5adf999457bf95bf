#include "app/commands/chart_text.h"

#include "app/common/text.h"
#include "embedded-broker/platform/screen.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/time_zone.h"

#include <cmath>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kScaleWidth = 8, kBarWidthMax = 4;
constexpr QChar kApproximateMark = u'~';

struct ChartBar {
    double value = -1; ///< It is negative if it is unknown.
    bool isExact = true;
};

struct ChartGlyphs {
    QStringView eighths; ///< From an empty cell to a full one.
    QChar unknown, axis, corner, baseline;
};
constexpr ChartGlyphs kUnicodeGlyphs{u" ▁▂▃▄▅▆▇█", u'░', u'│', u'└', u'─'};
constexpr ChartGlyphs kAsciiGlyphs{u" ...:::##", u'?', u'|', u'+', u'-'};

class TerminalChart {
public:
    TerminalChart(const models::PlainTable& table, const Screen& screen)
        : m_table(table)
        , m_glyphs(screen.hasUnicode ? kUnicodeGlyphs : kAsciiGlyphs)
        , m_room(std::max<qsizetype>(10, screen.columns - kScaleWidth - 3))
        , m_stepsPerBar((table.rows.size() + m_room - 1) / m_room)
        , m_barWidth(std::clamp<qsizetype>(m_room / table.rows.size(), 1, kBarWidthMax)) {}

    QString plotText(const models::operations::Plot& plot, int height) {
        const qsizetype column = columnOf(plot.column);
        const auto bars = barsOf(column, plot.isLevel);
        const double top = std::ranges::max(bars, {}, &ChartBar::value).value;
        QString text = m_table.columns.value(column).title;
        if (!plot.isLevel && m_table.rows.size() > 1)
            text = Text::tr("%1 per %2").arg(text, models::format::duration(m_stepsPerBar * (timeAt(1) - timeAt(0))));
        text += u'\n';
        for (int row = height - 1; row >= 0; --row) {
            const QString scale = row == height - 1 && top > 0 ? models::format::countShort(top) : QString();
            QString line = scale.rightJustified(kScaleWidth) + u' ' + m_glyphs.axis;
            for (const auto& bar : bars) {
                // Rounding up keeps the smallest count visible.
                const int eighths = bar.value > 0 ? static_cast<int>(std::ceil(bar.value / top * height * 8)) : 0;
                const QChar glyph = m_glyphs.eighths[std::clamp(eighths - row * 8, 0, 8)];
                line += QString(m_barWidth, bar.value < 0 ? m_glyphs.unknown : glyph);
            }
            text += trimmedLine(line);
        }
        text += u"0"_s.rightJustified(kScaleWidth) + u' ' + m_glyphs.corner;
        for (const auto& bar : bars) {
            const bool isApproximate = bar.value >= 0 && !bar.isExact;
            text += QString(m_barWidth, isApproximate ? kApproximateMark : m_glyphs.baseline);
            m_hasApproximate = m_hasApproximate || isApproximate;
            m_hasUnknown = m_hasUnknown || bar.value < 0;
        }
        return text + u'\n';
    }

    /// Each label begins below the bar that it names.
    [[nodiscard]] QString timesText() const {
        const bool withSeconds = m_table.rows.size() > 1 && timeAt(1) - timeAt(0) < 60'000;
        QString line;
        QDate lastDay;
        for (qsizetype row = 0; row < m_table.rows.size(); row += m_stepsPerBar) {
            const qsizetype position = row / m_stepsPerBar * m_barWidth;
            if (row > 0 && position < line.size() + 5)
                continue;
            const QDate day = models::zone::at(timeAt(row)).date();
            const QString label = day != lastDay ? models::format::dayAndClock(timeAt(row), withSeconds)
                                                 : models::format::clock(timeAt(row), false).left(withSeconds ? 8 : 5);
            if (position + label.size() <= m_room) {
                line = line.leftJustified(position) + label;
                lastDay = day;
            }
        }
        return indented(line);
    }

    /// Explains the marks of the plots that have been drawn.
    [[nodiscard]] QString legendText() const {
        QStringList marks;
        if (m_hasUnknown)
            marks.append(Text::tr("%1 unknown").arg(m_glyphs.unknown));
        if (m_hasApproximate)
            marks.append(Text::tr("%1 approximate").arg(kApproximateMark));
        return marks.isEmpty() ? QString() : indented(marks.join(u"   "));
    }

private:
    static QString trimmedLine(QString line) {
        while (line.endsWith(u' '))
            line.chop(1);
        return line + u'\n';
    }
    static QString indented(const QString& line) { return trimmedLine(QString(kScaleWidth + 2, u' ') + line); }

    [[nodiscard]] qsizetype columnOf(const QString& id) const {
        return std::ranges::find(m_table.columns, id, &models::Column::id) - m_table.columns.begin();
    }
    [[nodiscard]] qint64 timeAt(qsizetype row) const {
        return static_cast<qint64>(m_table.rows[row].cells.value(0).number.value_or(0));
    }

    [[nodiscard]] QList<ChartBar> barsOf(qsizetype column, bool isLevel) const {
        const qsizetype exactColumn = columnOf(u"exact"_s);
        QList<ChartBar> bars;
        for (qsizetype first = 0; first < m_table.rows.size(); first += m_stepsPerBar) {
            ChartBar bar{.value = 0};
            bool hasUnknown = false;
            for (const auto& row : m_table.rows.mid(first, m_stepsPerBar)) {
                const double value = row.cells.value(column).number.value_or(-1);
                bar.value = isLevel ? std::max(bar.value, value) : bar.value + std::max(0.0, value);
                bar.isExact = bar.isExact && value >= 0 && row.cells.value(exactColumn).json.toBool(true);
                hasUnknown = hasUnknown || value < 0;
            }
            bars.append(hasUnknown && bar.value == 0 ? ChartBar() : bar);
        }
        return bars;
    }

    const models::PlainTable& m_table;
    const ChartGlyphs m_glyphs;
    const qsizetype m_room;
    const qsizetype m_stepsPerBar;
    const qsizetype m_barWidth;
    bool m_hasUnknown = false;
    bool m_hasApproximate = false;
};

} // namespace

std::optional<Screen> outputScreen() {
    if (!platform::isTerminal(platform::kStandardOutput))
        return std::nullopt;
    return Screen{platform::screenColumns().value_or(Screen().columns), platform::screenShowsUnicode()};
}

QString chartText(const models::operations::Section& section, const Screen& screen) {
    if (section.table.rows.isEmpty())
        return {};
    TerminalChart chart(section.table, screen);
    QString text;
    for (const auto& plot : section.plots)
        text += chart.plotText(plot, section.plots.size() == 1 ? 8 : 4);
    text += chart.timesText() + chart.legendText();
    if (!screen.hasUnicode) // Numbers and their units are separated by special spaces.
        std::ranges::replace_if(
            text, [](QChar each) { return each.category() == QChar::Separator_Space; }, QChar(u' '));
    return text;
}

} // namespace app::commands
