#pragma once
// The one reader and writer of rows for spreadsheets, as CSV (RFC 4180) or with tabs for the clipboard. A spreadsheet
// runs formulas and converts what looks like a number or a date, even in quotes. So such cells get an apostrophe before
// them, which an import removes again. Pure; any thread.

#include <QSet>
#include <QStringList>
#include <array>
#include <string_view>

namespace models {

inline constexpr std::array kTableSeparators{',', ';', '\t', '|'};

struct TableRow {
    QStringList cells;
    QSet<qsizetype> indented; ///< The cells that have spaces before their opening quote.
    bool badQuotes = false;   ///< A quoted cell is not closed, or text follows its closing quote.
    bool filler = false;      ///< It is blank, or a rule or a fence of Markdown.
    /// The number of cells that are not blank.
    [[nodiscard]] qsizetype filled() const;
    /// Whether a space follows each separator, as in prose.
    [[nodiscard]] bool spaced() const;
};

/// Removes the first row from `text`. A quote is special only if nothing but spaces precede it in its cell.
TableRow takeRow(std::string_view& text, char separator);

struct SpreadsheetCell {
    enum class Kind {
        Text,     ///< It stays text: 01067, +4917, 1E5, 3-4 and =A1 get the apostrophe. 1234 and ISO dates do not.
        Number,   ///< It gets the apostrophe only if a spreadsheet would round it or run it. It may have a unit.
        Verbatim, ///< It never gets one. This is for files that only programs read.
    };
    QString text = {};
    Kind kind = Kind::Text;
};

/// One row without its line break. `separator` is a comma or a tab.
QString spreadsheetLine(const QList<SpreadsheetCell>& cells, QChar separator = u',');
/// A row of texts, such as the titles.
QString spreadsheetTitles(const QStringList& titles, QChar separator = u',');
/// Whether `cell` begins with an apostrophe that only keeps the rest of it as text.
bool hasSpreadsheetMark(const QString& cell);

} // namespace models
