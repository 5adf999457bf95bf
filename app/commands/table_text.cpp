#include "app/commands/table_text.h"

#include "app/common/text.h"
#include "embedded-broker/platform/terminal.h"
#include "models/serdes/decode.h"

namespace app::commands {
namespace {

using models::operations::Section;
using models::serdes::safeText;
using namespace Qt::StringLiterals;

/// A longer cell is printed whole but does not widen its column, or one huge value would pad every row.
constexpr qsizetype kAlignedWidthMax = 64;

/// The number of terminal columns, of which a Chinese character takes two and a combining accent none.
qsizetype displayWidth(const QString& text) {
    qsizetype width = 0;
    for (const uint character : text.toUcs4())
        width += platform::columnsOf(character);
    return width;
}

QString recordText(const models::PlainTable& table) {
    QList<QStringList> rows;
    const auto& cells = table.rows.first().cells;
    for (qsizetype i = 0; i < table.columns.size() && i < cells.size(); ++i) {
        if (table.columns[i].picture || table.columns[i].title.isEmpty()) // A field without a title is for programs.
            continue;
        // A value of several lines, such as a schema, continues below its first line.
        QString name = safeText(table.columns[i].title) + u':';
        for (const auto& line : cells[i].text.split(u'\n'))
            rows.append({std::exchange(name, {}), safeText(line)});
    }
    return alignedRows(rows, {});
}

bool fitsOn(const Screen& screen, const QString& text) {
    return std::ranges::all_of(text.split(u'\n'),
                               [&screen](const QString& line) { return displayWidth(line) <= screen.columns; });
}

/// Puts the last word of each heading on a line of its own.
QList<QStringList> withBrokenHeadings(QList<QStringList> rows) {
    QStringList firstWords;
    for (auto& heading : rows.first()) {
        const qsizetype space = heading.lastIndexOf(u' ');
        firstWords.append(heading.first(std::max<qsizetype>(0, space)));
        heading = heading.sliced(space + 1);
    }
    rows.prepend(firstWords);
    return rows;
}

QString listText(const models::PlainTable& table, const std::optional<Screen>& screen) {
    QList<qsizetype> shown;
    QList<bool> alignRight;
    QList<QStringList> rows(1);
    for (qsizetype i = 0; i < table.columns.size(); ++i) {
        const auto& column = table.columns[i];
        if (column.picture || !column.shownAtFirst)
            continue;
        shown.append(i);
        alignRight.append(column.numeric);
        rows.first().append(safeText(column.title.toUpper()));
    }
    for (const auto& row : table.rows) {
        auto& cells = rows.emplaceBack();
        for (const qsizetype i : std::as_const(shown))
            cells.append(safeText(row.cells.value(i).text));
    }
    QString text = alignedRows(rows, alignRight);
    if (screen && !fitsOn(*screen, text))
        if (QString narrower = alignedRows(withBrokenHeadings(rows), alignRight); fitsOn(*screen, narrower))
            return narrower;
    return text;
}

QString certaintyText(const Section& section) {
    const auto& certainty = section.certainty;
    if (certainty.kind == models::Certainty::Kind::AtLeast && !certainty.reason.isEmpty())
        return Text::tr("This may be incomplete: %1.").arg(certainty.reason);
    return explanation(certainty);
}

QString sectionText(const Section& section, const std::optional<Screen>& screen) {
    QString text;
    if (screen && !section.plots.isEmpty() && !section.table.rows.isEmpty())
        text = chartText(section, *screen);
    else if (!section.table.rows.isEmpty())
        text = section.isRecord ? recordText(section.table) : listText(section.table, screen);
    else if (!section.certainty.isExact()) // The section's own text would claim that there is nothing.
        text = Text::tr("Nothing was seen.") + u'\n';
    else
        text = safeText(section.emptyText.isEmpty() ? Text::tr("None.") : section.emptyText) + u'\n';
    if (!section.certainty.isExact() && section.plots.isEmpty()) // Each point of a plot says how exact it is.
        text += safeText(certaintyText(section)) + u'\n';
    return text;
}

} // namespace

QString alignedRows(const QList<QStringList>& rows, const QList<bool>& alignRight, const QString& indent) {
    QList<qsizetype> widths;
    for (const auto& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (qsizetype i = 0; i < row.size(); ++i)
            if (const qsizetype width = displayWidth(row[i]); width <= kAlignedWidthMax)
                widths[i] = std::max(widths[i], width);
    }
    QString text;
    for (const auto& row : rows) {
        QString line = indent;
        for (qsizetype i = 0; i < row.size(); ++i) {
            const QString padding(std::max<qsizetype>(0, widths[i] - displayWidth(row[i])), u' ');
            line += (alignRight.value(i) ? padding + row[i] : row[i] + padding) + u"  "_s;
        }
        while (line.endsWith(u' '))
            line.chop(1);
        text += line + u'\n';
    }
    return text;
}

bool isBareText(const models::operations::Section& section) {
    const auto& columns = section.table.columns;
    return section.isRecord && section.table.rows.size() == 1 && columns.size() == 1 &&
           (columns.first().id == u"text" || columns.first().title.isEmpty());
}

QString answerText(const models::operations::Answer& answer, const std::optional<Screen>& screen) {
    QStringList blocks;
    for (const auto& section : answer.sections) {
        const bool saysNothing = section.title.isEmpty() && section.table.rows.isEmpty() &&
                                 section.emptyText.isEmpty() && section.certainty.isExact();
        if (saysNothing && !blocks.isEmpty())
            continue;
        const bool namesItself =
            section.isRecord && section.table.columns.value(0).title == section.title && !isBareText(section);
        const bool hasTitle = answer.sections.size() > 1 && !section.title.isEmpty() && !namesItself;
        QString text = hasTitle ? safeText(section.title) + u'\n' : QString();
        if (isBareText(section)) {
            const QString content = safeText(section.table.rows.first().cells.first().text, true);
            text += content.endsWith(u'\n') ? content : QString(content + u'\n');
        } else {
            text += sectionText(section, screen);
        }
        blocks.append(text);
    }
    QString notes;
    for (const auto& note : answer.notes)
        notes += safeText(note) + u'\n';
    if (!notes.isEmpty())
        blocks.append(notes);
    return blocks.join(u'\n');
}

} // namespace app::commands
