#include "app/sql/row_printer.h"

#include "embedded-broker/platform/descriptor.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/csv.h"
#include "models/base/format.h"
#include "models/masking/mask_column.h"
#include "models/serdes/decode.h"
#include "models/serdes/json_text.h"
#include "models/sql/table_query.h"

#include <cerrno>
#include <cstdio>

namespace app::sql {
namespace {

using models::sql::Value;

constexpr std::size_t kPendingBytesMax = 64 << 10;
constexpr qsizetype kHeldCharactersMax = 1 << 20;
constexpr qsizetype kPaddedWidthMax = 60; ///< A longer cell is printed whole, and pushes the rest of its row aside.

/// A timestamp is a local time, and a decimal has all digits of its scale.
QString textForPeople(const models::sql::Query& query, qsizetype column, const Value& value) {
    if (query.typeOf(column) == models::sql::ColumnType::Timestamp && value.kind == Value::Kind::Integer &&
        value.integer > 0)
        return models::format::dateTime(value.integer);
    QString text = cellOf(value).text;
    const int scale = query.scaleOf(column);
    if (scale == 0 || !(value.isNumber() || value.isLongNumber) ||
        std::ranges::any_of(text, [](QChar c) { return c.isLetter(); }))
        return text;
    if (!text.contains(u'.'))
        text += u'.';
    return text.leftJustified(text.indexOf(u'.') + 1 + scale, u'0');
}

} // namespace

RowPrinter::RowPrinter(std::string_view format, const QStringList& columns, const QString& maskedFields)
    : m_isJson(format == "json")
    , m_isCsv(format == "csv")
    , m_isTerminal(platform::isTerminal(platform::kStandardOutput))
    , m_isNumeric(columns.size(), true) {
    QStringList titles;
    for (const auto& name : columns) {
        models::serdes::appendJsonText(m_names.emplace_back(), name.toStdString());
        titles.append(m_isCsv ? name : models::serdes::safeText(name));
    }
    if (!maskedFields.isEmpty() && m_isCsv) {
        titles.append(models::masking::kMaskColumn);
        m_maskMark = ',' + models::spreadsheetLine({{maskedFields}}).toStdString();
    } else if (!maskedFields.isEmpty() && m_isJson) {
        m_maskMark = ",\"" + QString(models::masking::kMaskColumn).toStdString() + "\":";
        models::serdes::appendJsonText(m_maskMark, maskedFields.toStdString());
    }
    if (m_isCsv)
        m_pending = models::spreadsheetTitles(titles).toStdString() + '\n';
    else if (!m_isJson)
        m_held.append(titles);
}

int RowPrinter::add(const models::sql::Query& query) {
    using Kind = models::SpreadsheetCell::Kind;
    QStringList cells;
    QList<models::SpreadsheetCell> csv;
    for (qsizetype i = 0; i < m_isNumeric.size(); ++i) {
        const Value value = query.value(i);
        const bool isNumber = value.kind < Value::Kind::Text || value.isLongNumber;
        if (m_isJson) {
            m_pending.append(i == 0 ? "{" : ",").append(m_names[static_cast<std::size_t>(i)]).append(":");
            appendJson(m_pending, value);
        } else if (m_isCsv) {
            csv.append({value.kind == Value::Kind::Null ? QString() : cellOf(value).text,
                        isNumber ? Kind::Number : Kind::Text});
        } else {
            cells.append(models::serdes::safeText(m_isTerminal ? textForPeople(query, i, value) : cellOf(value).text));
            m_isNumeric[i] = m_isNumeric[i] && (isNumber || !m_widths.isEmpty());
            m_heldCharacters += cells.last().size() + 1;
        }
    }
    if (m_isJson || m_isCsv)
        m_pending += m_isJson ? m_maskMark + "}\n" : models::spreadsheetLine(csv).toStdString() + m_maskMark + '\n';
    else if (m_widths.isEmpty())
        m_held.append(cells);
    else
        addTableRow(cells);
    if (m_heldCharacters > kHeldCharactersMax)
        releaseTable();
    return m_pending.size() > kPendingBytesMax ? write() : 0;
}

int RowPrinter::finish() {
    releaseTable();
    return write();
}

void RowPrinter::addTableRow(const QStringList& cells) {
    QStringList padded;
    for (qsizetype i = 0; i < cells.size(); ++i)
        padded.append(m_isNumeric[i] ? cells[i].rightJustified(m_widths[i])
                                     : cells[i].leftJustified(i + 1 < cells.size() ? m_widths[i] : 0));
    m_pending += padded.join(u"  ").toStdString() + '\n';
}

void RowPrinter::releaseTable() {
    m_widths.resize(m_isNumeric.size());
    for (const auto& row : std::as_const(m_held))
        for (qsizetype i = 0; i < row.size(); ++i)
            m_widths[i] = std::max(m_widths[i], std::min(row[i].size(), kPaddedWidthMax));
    for (const auto& row : std::exchange(m_held, {}))
        addTableRow(row);
}

int RowPrinter::write() {
    if (m_isCsv && m_isTerminal) // Only a file or a pipe gets the exact text.
        m_pending = models::serdes::safeText(QByteArray::fromStdString(m_pending), true).toStdString();
    const bool isWritten =
        std::fwrite(m_pending.data(), 1, m_pending.size(), stdout) == m_pending.size() && std::fflush(stdout) == 0;
    m_pending.clear();
    return isWritten ? 0 : errno;
}

} // namespace app::sql
