#pragma once
// Writes the rows of a query to standard output.

#include "models/sql/query.h"

namespace app::sql {

class RowPrinter {
public:
    /// `format` is "table", "json" or "csv". In JSON and CSV, `maskedFields` fills one more column unless it is empty.
    RowPrinter(std::string_view format, const QStringList& columns, const QString& maskedFields);
    /// Both return errno if standard output has refused something, or else 0.
    int add(const models::sql::Query& query);
    int finish();

private:
    void addTableRow(const QStringList& cells);
    void releaseTable();
    int write();

    const bool m_isJson, m_isCsv;
    const bool m_isTerminal;
    std::vector<std::string> m_names; ///< As JSON.
    std::string m_maskMark;           ///< The end of each row.
    std::string m_pending;
    QList<QStringList> m_held; ///< The first rows of a table, which decide the widths of its columns.
    qsizetype m_heldCharacters = 0;
    QList<qsizetype> m_widths;
    QList<bool> m_isNumeric;
};

} // namespace app::sql
