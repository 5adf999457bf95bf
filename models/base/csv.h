#pragma once
// The one writer of rows for spreadsheets, as CSV (RFC 4180) or with tabs for the clipboard. A spreadsheet runs
// formulas and converts what looks like a number or a date, even in quotes. So such cells get an apostrophe before
// them, which an import removes again. Pure; any thread.

#include <QStringList>

namespace models {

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
