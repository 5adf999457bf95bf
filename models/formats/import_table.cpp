#include "models/formats/import_table.h"

#include "models/base/csv.h"
#include "models/formats/import_header.h"
#include "models/formats/import_tools.h"
#include "models/formats/json_object_text.h"
#include "models/formats/text.h"
#include "models/masking/mask_column.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>
#include <algorithm>
#include <tuple>

namespace models::formats {

namespace {

using ColumnRole = ImportColumn::Role;

constexpr std::size_t kRowsSeen = 100;
constexpr std::size_t kTitleRowsMax = 10;

ColumnRole roleOfColumn(const QString& column) {
    static const auto roles = [] {
        using enum ImportColumn::Role;
        const std::pair<ColumnRole, const char*> lists[] = {{Key, "key"},
                                                            {Value, "value payload message content"},
                                                            {Headers, "headers"},
                                                            {Time, "time timestamp ts"},
                                                            {Partition, "partition partitionid"},
                                                            {Offset, "offset"},
                                                            {KeyEncoding, "keyencoding"},
                                                            {ValueEncoding, "valueencoding"},
                                                            {Ignored, "topic timestamptype maskedfields"}};
        QHash<QString, ColumnRole> all;
        for (const auto& [role, names] : lists)
            for (const auto& name : QString::fromLatin1(names).split(u' '))
                all.insert(name, role);
        return all;
    }();
    return roles.value(QString(column).remove(u' ').remove(u'_').toLower(), ColumnRole::Other);
}

qsizetype countRole(const QList<ImportColumn>& columns, ColumnRole role) {
    return std::ranges::count(columns, role, &ImportColumn::role);
}

/// Columns without a name are called by their position, and a repeated name gets a number: name, name_2.
QList<ImportColumn> columnsOf(const QStringList& header) {
    QSet<QString> written, used;
    for (const auto& cell : header)
        written.insert(cell.trimmed());
    QHash<QString, int> repeats;
    QList<ImportColumn> columns;
    for (const auto& cell : header) {
        const bool unnamed = cell.trimmed().isEmpty();
        const QString base =
            unnamed ? QString::number(columns.size() + 1) : cell.sliced(hasSpreadsheetMark(cell) ? 1 : 0).trimmed();
        QString name = base;
        while (used.contains(name) || ((unnamed || name != base) && written.contains(name)))
            name = base + u'_' + QString::number(++repeats[base] + 1);
        used.insert(name);
        columns.append({name, roleOfColumn(base), unnamed});
    }
    // Ordinary tables have a column of this name, too.
    const bool isExport = countRole(columns, ColumnRole::Offset) + countRole(columns, ColumnRole::ValueEncoding) > 0;
    for (auto& column : columns)
        if (isExport && column.name.compare(u"transaction", Qt::CaseInsensitive) == 0)
            column.role = ColumnRole::Transaction;
    return columns;
}

/// Whether every named column is a different part of a message, and one of them is the value.
bool holdsMessages(const QList<ImportColumn>& columns) {
    return countRole(columns, ColumnRole::Value) == 1 && std::ranges::all_of(columns, [&](const ImportColumn& column) {
               return column.unnamed || column.role == ColumnRole::Ignored ||
                      (column.role != ColumnRole::Other && countRole(columns, column.role) == 1);
           });
}

bool hasPlainNames(const QStringList& cells) {
    static const QRegularExpression plain(QStringLiteral(R"(^\s*[\w.$@#-]*\s*$)"),
                                          QRegularExpression::UseUnicodePropertiesOption);
    return std::ranges::all_of(cells, [](const QString& cell) { return plain.match(cell).hasMatch(); });
}

/// "s,kg,°C" or "[s],[kg]", as instruments write below the names.
bool namesUnits(const TableRow& row) {
    static const QRegularExpression unit(QStringLiteral(
        R"(^\s*(?:[(\[][^\d\s][^,]{0,11}[)\]]|[-%]|°[CF]|[kmcµ]?[gmsAVW]|min|[kMG]?(?:Hz|Pa|B)|k?m/[sh]|k?Wh|EUR|USD)?\s*$)"));
    return row.filled() > 1 &&
           std::ranges::all_of(row.cells, [](const QString& cell) { return unit.match(cell).hasMatch(); }) &&
           std::ranges::any_of(row.cells, [](const QString& cell) { return cell.trimmed().size() > 1; });
}

/// How well one separator explains the beginning of the file.
struct TableCandidate {
    char separator = ',';
    TableRow first; ///< the first row below any titles
    std::size_t index = 0;
    qsizetype below = 0;   ///< rows below `first`
    qsizetype fitting = 0; ///< those with as many cells as `first`
    qsizetype split = 0;   ///< those with several cells
    bool header = false;
    bool messages = false;
    bool hasOtherTimes = false; ///< Its column of times holds something that is no timestamp, such as 14:00:05.
    [[nodiscard]] bool consistent() const { return fitting * 10 >= below * 9; }
    [[nodiscard]] auto rank() const {
        return std::tuple(messages, header && consistent(), header, consistent(), -static_cast<int>(index),
                          first.cells.size());
    }
};

std::vector<TableRow> firstRows(std::string_view seen, char separator) {
    std::vector<TableRow> rows;
    while (!seen.empty() && rows.size() < kRowsSeen)
        rows.push_back(takeRow(seen, separator));
    return rows;
}

std::optional<TableCandidate> tableCandidate(std::string_view seen, char separator) {
    const auto rows = firstRows(seen, separator);
    for (std::size_t i = 0; i < std::min(rows.size(), kTitleRowsMax); ++i) {
        const auto& row = rows[i];
        if (row.filler || row.cells.size() < 2 || row.cells.first() == QLatin1String("sep="))
            continue;
        TableCandidate found{separator, row, i};
        std::optional<std::size_t> next;
        bool wider = false;
        for (std::size_t j = i + 1; j < rows.size(); ++j) {
            if (rows[j].filler)
                continue;
            next = next.value_or(j);
            ++found.below;
            found.fitting += rows[j].cells.size() == row.cells.size() ? 1 : 0;
            found.split += rows[j].cells.size() > 1 ? 1 : 0;
            wider = wider || rows[j].filled() > 1;
        }
        found.header = mayBeHeader(row.cells, next ? &rows[*next].cells : nullptr);
        // Spreadsheets pad a title with separators. A title may also contain one, or be set off by a blank row.
        const bool padded = row.filled() == 1 && !row.cells.first().isEmpty() && wider;
        const bool sentence =
            !found.consistent() && (row.spaced() || !found.header || row.cells.first().startsWith(u'#'));
        const bool setOff = next && *next > i + 1 && rows[i + 1].filled() == 0 && *next + 1 < rows.size() &&
                            !rows[*next + 1].filler && !hasPlainNames(row.cells) &&
                            mayBeHeader(rows[*next].cells, &rows[*next + 1].cells);
        const auto columns = columnsOf(row.cells);
        found.messages = !padded && holdsMessages(columns);
        // A log with the columns "time" and "message" is no export. With a key, a bad timestamp is an error.
        const auto timeColumn = std::ranges::find(columns, ColumnRole::Time, &ImportColumn::role) - columns.begin();
        const QString time = next ? rows[*next].cells.value(timeColumn).trimmed() : QString();
        found.hasOtherTimes = columns.size() == 2 && !time.isEmpty() && !timestampOf(time);
        if (found.messages || !(padded || sentence || setOff))
            return found;
    }
    return std::nullopt;
}

ImportFormat tableFormat(const TableRow& header, std::size_t index, char separator, bool valuesOnly) {
    ImportFormat format;
    format.framing = Framing::Rows;
    format.columns = columnsOf(header.cells);
    format.content =
        !valuesOnly && holdsMessages(format.columns) ? ImportFormat::Content::Own : ImportFormat::Content::Cells;
    format.separator = separator;
    format.headerRow = static_cast<int>(index) + 1;
    format.spaced = header.spaced();
    format.name = separator == ';'    ? Text::tr("semicolon-separated values")
                  : separator == '\t' ? Text::tr("tab-separated values")
                  : separator == '|'  ? Text::tr("pipe-separated values")
                                      : Text::tr("comma-separated values");
    return format;
}

QString noHeader(std::size_t index, char separator) {
    return Text::tr(
               "this looks like a table, but row %1 could be data that does not name its columns. If it does name "
               "them, read the file as a table with a header row (--header-row). If the lines are keys and values, "
               "put the line key%2value above them (or use samsa produce --key-separator)")
        .arg(QString::number(index + 1), separator == '\t' ? QStringLiteral("<Tab>") : QString(QLatin1Char(separator)));
}

/// Whether the row at `index` is certain enough to be taken for the header without the user's word.
bool provesHeader(const std::vector<TableRow>& rows, std::size_t index, bool named) {
    QList<QStringList> below;
    for (std::size_t i = index + 1; i < rows.size(); ++i)
        if (!rows[i].filler && rows[i].cells != rows[index].cells) // Joined files repeat their header.
            below.append(rows[i].cells);
    return mayBeHeader(rows[index].cells, below.isEmpty() ? nullptr : &below.first()) &&
           differsFromData(rows[index].cells, below, named);
}

/// A file that is named as a table, but in which no separator divides the rows.
Detection singleColumn(std::string_view seen, const ImportOptions& options) {
    for (const char separator : kTableSeparators) {
        const auto rows = firstRows(seen, separator);
        const auto first = std::ranges::find(rows, false, &TableRow::filler);
        if (first == rows.end() ||
            std::ranges::any_of(rows, [](const TableRow& row) { return row.cells.size() > 1 || row.badQuotes; }))
            continue;
        const auto index = static_cast<std::size_t>(first - rows.begin());
        if (first->cells.first().contains(QRegularExpression(QStringLiteral(R"([,;\t|])"))))
            break;
        if (!options.hasHeader && !provesHeader(rows, index, true))
            return std::unexpected(noHeader(index, separator));
        return tableFormat(*first, index, separator, options.valuesOnly);
    }
    return std::unexpected(
        Text::tr("no line names the columns of this table, or its rows do not have as many cells as that line"));
}

/// The reason to refuse a table of exported messages that cannot be restored. Empty for other tables.
QString whyUnreadableExport(const QList<ImportColumn>& columns) {
    if (holdsMessages(columns) || countRole(columns, ColumnRole::Partition) == 0 ||
        countRole(columns, ColumnRole::Offset) == 0 || countRole(columns, ColumnRole::Value) == 0)
        return {};
    const auto has = [&columns](const char* name) {
        return std::ranges::count(columns, QString::fromLatin1(name), &ImportColumn::name) > 0;
    };
    if (has("partitionID") && has("valueSize"))
        return Text::tr(
            "this is Redpanda Console's CSV, which has no headers and changes commas in values to semicolons. Save the "
            "messages as JSON with “Include raw data” instead");
    const auto unknown = std::ranges::find_if(columns, [&](const ImportColumn& column) {
        return !column.unnamed && column.role != ColumnRole::Ignored &&
               (column.role == ColumnRole::Other || countRole(columns, column.role) > 1);
    });
    return Text::tr("this looks like exported messages, but Samsa cannot place the column “%1”. Remove the column, or "
                    "send each row as a JSON object by reading it as a value (--values)")
        .arg(unknown->name.left(60));
}

QByteArray rowAsJson(const QStringList& cells, const QList<ImportColumn>& columns) {
    JsonObjectText json;
    for (qsizetype i = 0; i < columns.size(); ++i) {
        const QStringView cell = i < cells.size() ? QStringView(cells[i]) : QStringView();
        if (columns[i].name != masking::kMaskColumn && (!columns[i].unnamed || !cell.isEmpty()))
            json.add(columns[i].name, cell);
    }
    return std::move(json).finish();
}

/// Reads JSON, or "name=value; name=value" as Samsa exports it.
std::expected<QList<client::Header>, QString> headersOfCell(const QString& cell, bool own) {
    if (!own && (cell.startsWith(u'{') || cell.startsWith(u'[')))
        return parseToolHeaders(viewOfBytes(cell.toUtf8()), JsonShape::OtherTool);
    if (cell.startsWith(u"[{\""))
        return TRY(parseJsonMessage(viewOfBytes(R"({"value":null,"headers":)" + cell.toUtf8() + '}'))).record.headers;
    QList<client::Header> headers;
    for (const auto& header : cell.split(QStringLiteral("; "), Qt::SkipEmptyParts)) {
        const auto equals = header.indexOf(u'=');
        if (!own && equals < 0 && header.contains(u':'))
            return std::unexpected(Text::tr("Headers must be JSON, or NAME=VALUE separated by semicolons."));
        headers.append({header.left(equals < 0 ? header.size() : equals).toUtf8(),
                        equals < 0 ? std::nullopt : std::optional(header.sliced(equals + 1).toUtf8())});
    }
    return headers;
}

/// Removes the apostrophes that kept cells as text in a spreadsheet, and returns whether there were any.
bool removeSpreadsheetMarks(QStringList& cells, const QList<ImportColumn>& columns) {
    const auto isVerbatim = [&](ColumnRole role) {
        if (role != ColumnRole::Key && role != ColumnRole::Value)
            return false;
        const auto encoding =
            std::ranges::find(columns, role == ColumnRole::Key ? ColumnRole::KeyEncoding : ColumnRole::ValueEncoding,
                              &ImportColumn::role);
        return cells.value(encoding - columns.begin()).trimmed() == u"text";
    };
    bool hadMarks = false;
    for (qsizetype i = 0; i < cells.size(); ++i)
        if (hasSpreadsheetMark(cells[i]) && !isVerbatim(columns[i].role)) {
            cells[i].remove(0, 1);
            hadMarks = true;
        }
    return hadMarks;
}

std::expected<std::optional<QByteArray>, QString> bytesOfCell(const QString& text, const QString& encoding,
                                                              const char* name) {
    if (encoding == QLatin1String("null"))
        return std::nullopt;
    if (encoding == QLatin1String("base64")) {
        if (auto decoded = bytesOfBase64(text.toLatin1()))
            return decoded;
        return std::unexpected(Text::tr("“%1” is not base64.").arg(QLatin1String(name)));
    }
    if (!encoding.isEmpty() && encoding != QLatin1String("text"))
        return std::unexpected(Text::tr("Unknown encoding “%1” for “%2”. Use base64, or leave it out.")
                                   .arg(encoding.left(60), QLatin1String(name)));
    return text.toUtf8();
}

std::shared_ptr<const client::MaskNote> maskNoteOfRow(const QStringList& cells, const QList<ImportColumn>& columns) {
    const auto column =
        std::ranges::find_if(columns, [](const ImportColumn& each) { return each.name == masking::kMaskColumn; });
    const QString cell = column == columns.end() ? QString() : cells.value(column - columns.begin());
    return cell.isEmpty()
               ? nullptr
               : std::make_shared<const client::MaskNote>(client::MaskNote{cell.split(QStringLiteral(", "))});
}

MessageRead messageOfCells(const QStringList& cells, const QList<ImportColumn>& columns, QStringList& caveats,
                           ExportNotes& notes) {
    QHash<ColumnRole, QString> given;
    for (qsizetype i = 0; i < columns.size(); ++i) {
        if (i > 0 && columns[i].unnamed && !cells.value(i).isEmpty()) // the first one is pandas' index
            return std::unexpected(
                Text::tr("Cell %1 is in a column without a name. Put a value that contains the separator in quotes.")
                    .arg(i + 1));
        given.insert(columns[i].role, cells.value(i));
    }
    notes.transaction = TRY(transactionStateOf(given.value(ColumnRole::Transaction).trimmed()));
    const bool own = given.contains(ColumnRole::ValueEncoding);
    notes.hasStoredBytes = own;
    client::Record record;
    record.partition = -1;
    record.mask = maskNoteOfRow(cells, columns);
    record.value =
        TRY(bytesOfCell(given.value(ColumnRole::Value), given.value(ColumnRole::ValueEncoding).trimmed(), "value"));
    if (own ? given.contains(ColumnRole::Key) : !given.value(ColumnRole::Key).isEmpty())
        record.key =
            TRY(bytesOfCell(given.value(ColumnRole::Key), given.value(ColumnRole::KeyEncoding).trimmed(), "key"));
    if (const QString time = given.value(ColumnRole::Time).trimmed(); !time.isEmpty())
        record.timestampMs = TRY(timestampOf(time));
    if (const QString partition = given.value(ColumnRole::Partition).trimmed(); !partition.isEmpty()) {
        bool good = false;
        record.partition = partition.toInt(&good);
        if (!good || record.partition < 0)
            return std::unexpected(Text::tr("“partition” must be a whole number."));
    }
    record.headers = TRY(headersOfCell(given.value(ColumnRole::Headers), own));
    if (!own && given.contains(ColumnRole::Offset)) { // another tool's export
        TRY(checkNothingReplaced(record));
        if (record.value && (record.value->isEmpty() || *record.value == "null"))
            caveats.append(Text::tr(
                "A table cannot mark tombstones. Values that are empty or “null” are sent as text and delete no key."));
    }
    return record;
}

} // namespace

std::optional<Detection> detectTable(std::string_view seen, bool named, const ImportOptions& options) {
    const bool valuesOnly = options.valuesOnly;
    std::optional<TableCandidate> best;
    for (const char separator : kTableSeparators)
        if (auto found = tableCandidate(seen, separator); found && (!best || found->rank() > best->rank()))
            best = std::move(found);
    if (!best)
        return named ? std::optional(singleColumn(seen, options)) : std::nullopt;
    auto format = tableFormat(best->first, best->index, best->separator, valuesOnly || best->hasOtherTimes);
    if (const QString why = valuesOnly ? QString() : whyUnreadableExport(format.columns); !why.isEmpty())
        return Detection(std::unexpect, why);
    if (!named && !best->messages) {
        // Prose has commas, too, and logs have one before the milliseconds.
        static const QRegularExpression logTime(QStringLiteral(R"(\d:\d\d,\d{3}[\s\]])"));
        const bool punctuation = best->separator == ',' || best->separator == ';';
        const bool plain = best->header && hasPlainNames(best->first.cells);
        const bool prose = punctuation && !plain &&
                           ((best->first.spaced() && (best->first.cells.size() < 3 || !best->header)) ||
                            best->first.cells.join(u',').contains(logTime));
        const bool regular = best->consistent() || (plain && 2 * best->split > best->below);
        if (prose || !regular || (best->below == 0 && (punctuation || best->index > 0)))
            return std::nullopt;
        if (best->below == 0)
            return Detection(std::unexpect, noHeader(best->index, best->separator));
    }
    if (!options.hasHeader && !best->messages && !provesHeader(firstRows(seen, best->separator), best->index, named))
        return Detection(std::unexpect, noHeader(best->index, best->separator));
    return format;
}

MessageRead messageOfRow(const ImportUnit& unit, const ImportFormat& format, QStringList& caveats, ExportNotes& notes) {
    auto text = unit.text;
    auto row = takeRow(text, format.separator);
    if (unit.number == format.headerRow && countsColumns(row.cells))
        caveats.append(Text::tr("Row %1 is taken as the header, although it has numbers.").arg(format.headerRow));
    if (unit.number == format.headerRow || row.filler ||
        (unit.number < format.headerRow && unit.text.starts_with("sep=")))
        return std::nullopt;
    if (unit.number < format.headerRow) {
        caveats.append(
            Text::tr("Row %1 is taken as the header, and the text above it is not sent.").arg(format.headerRow));
        return std::nullopt;
    }
    if (row.badQuotes)
        return std::unexpected(Text::tr("A cell begins with a quote but does not end with one. Put the whole cell in "
                                        "quotes, and double the quotes inside it."));
    for (QString& cell : row.cells)
        if (format.spaced)
            cell = cell.trimmed();
    while (row.cells.size() > format.columns.size() && row.cells.last().trimmed().isEmpty())
        row.cells.removeLast();
    const auto missing = format.columns.mid(row.cells.size());
    const bool messages = format.content == ImportFormat::Content::Own;
    if (row.cells.size() > format.columns.size() || (messages && countRole(missing, ColumnRole::Value) > 0))
        return std::unexpected(
            Text::tr("Wrong number of cells: found %1, expected %2.").arg(row.cells.size()).arg(format.columns.size()));
    if (!std::ranges::all_of(missing, &ImportColumn::unnamed))
        caveats.append(Text::tr("Some rows have fewer cells than the header. The missing cells are taken as empty."));
    if (removeSpreadsheetMarks(row.cells, format.columns) && countRole(format.columns, ColumnRole::ValueEncoding) == 0)
        caveats.append(Text::tr("An apostrophe before a number or a formula, as in '01067, only keeps it as text in a "
                                "spreadsheet. It is not sent."));
    if (messages)
        return messageOfCells(row.cells, format.columns, caveats, notes);
    if (countRole(format.columns, ColumnRole::Key) > 0 && countRole(format.columns, ColumnRole::Value) > 0 &&
        !holdsMessages(format.columns))
        caveats.append(Text::tr(
            "The table has other columns besides those of a message, so each whole row is sent as a JSON object."));
    if (row.cells.first().trimmed().compare(QLatin1String("total"), Qt::CaseInsensitive) == 0)
        caveats.append(Text::tr("A row begins with “Total”. It is sent like the others."));
    if (unit.number == format.headerRow + 1 && namesUnits(row))
        caveats.append(Text::tr("The row below the header looks like units. It is sent like the others."));
    client::Record record;
    record.partition = -1;
    record.value = rowAsJson(row.cells, format.columns);
    record.mask = maskNoteOfRow(row.cells, format.columns);
    return record;
}

} // namespace models::formats
