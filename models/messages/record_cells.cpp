#include "models/messages/record_cells.h"

#include "models/base/csv.h"
#include "models/base/file_writer.h"
#include "models/base/moment.h"
#include "models/messages/envelope_path.h"
#include "models/messages/json_lines.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/value_text.h"
#include "models/serdes/wrapped_fields.h"

#include <QCoreApplication>

namespace models::messages {

using namespace Qt::StringLiterals;

namespace {

using serdes::JsonValue;

struct CellText {
    Q_DECLARE_TR_FUNCTIONS(Export)
};

QString jsonOf(const JsonValue& value, serdes::JsonWriter::Style style = serdes::JsonWriter::Style::Line) {
    std::string json;
    serdes::appendJson(json, value, style);
    return QString::fromStdString(json);
}

Cell cellOf(const JsonValue& value) {
    switch (value.kind) {
    case JsonValue::Kind::Null:
        return {Cell::Kind::Null};
    case JsonValue::Kind::Bool:
        return {Cell::Kind::Bool, value.truth ? u"true"_s : u"false"_s};
    case JsonValue::Kind::Number:
        return {Cell::Kind::Number, QString::fromStdString(value.text)};
    case JsonValue::Kind::Text:
        return {Cell::Kind::Text, QString::fromStdString(value.text)};
    default:
        return {Cell::Kind::Json, jsonOf(value)};
    }
}

JsonValue valueOf(const Cell& cell) {
    JsonValue value;
    if (cell.kind == Cell::Kind::Text || cell.kind == Cell::Kind::Unknown)
        return JsonValue::string(cell.text.toStdString());
    return serdes::readJson(cell.text.toUtf8(), &value) ? value : JsonValue();
}

JsonValue headerValue(const std::optional<QByteArray>& bytes) {
    if (!bytes)
        return {};
    const JsonValue value = serdes::headerValue({bytes->constData(), static_cast<std::size_t>(bytes->size())});
    return serdes::isUtf8(value.text) ? value : JsonValue::string("base64:" + bytes->toBase64().toStdString());
}

void removeField(JsonValue& root, const FieldPath& path) {
    const JsonValue* parent = &root;
    for (qsizetype i = 1; parent != nullptr && i < path.size() - 1; ++i)
        parent = RecordCells::child(*parent, path[i]);
    if (parent == nullptr || parent->kind != JsonValue::Kind::Object) // Removing an element would renumber the others.
        return;
    auto& members = const_cast<JsonValue*>(parent)->children;
    if (const auto* member = RecordCells::child(*parent, path.last()))
        members.erase(members.begin() + (member - members.data()));
}

SpreadsheetCell forSpreadsheet(const Cell& cell) {
    if (cell.kind == Cell::Kind::Null)
        return {u"null"_s};
    if (cell.kind == Cell::Kind::Number)
        return {cell.text, SpreadsheetCell::Kind::Number};
    // Tabs and line breaks stay, inside quotes. Other control characters become visible escapes.
    QStringList parts = cell.text.split(u'\t');
    for (auto& part : parts)
        part = serdes::safeText(part, true);
    return {parts.join(u'\t')};
}

QString titleLine(const QList<Column>& columns, QChar separator) {
    QList<SpreadsheetCell> cells;
    for (const auto& column : columns)
        cells << forSpreadsheet({Cell::Kind::Text, column.title});
    return spreadsheetLine(cells, separator);
}

QString rowLine(const RowSet& rows, qsizetype row, const QList<Column>& columns, QChar separator) {
    RecordCells record(rows.records[row], rows.topicOf(row));
    QList<SpreadsheetCell> cells;
    for (const auto& column : columns)
        cells << forSpreadsheet(record.at(column));
    return spreadsheetLine(cells, separator);
}

QString objectLine(const RowSet& rows, qsizetype row, const QList<Column>& columns) {
    RecordCells record(rows.records[row], rows.topicOf(row));
    JsonValue object = JsonValue::object({});
    for (const auto& column : columns)
        if (const Cell cell = record.at(column); cell.kind != Cell::Kind::Missing)
            object.children.push_back(valueOf(cell).named(column.title.toStdString()));
    return jsonOf(object);
}

} // namespace

const JsonValue* RecordCells::child(const JsonValue& group, const QString& name) {
    if (group.kind == JsonValue::Kind::Array) {
        bool isIndex = false;
        const auto index = name.toULongLong(&isIndex);
        return isIndex && index < group.children.size() ? &group.children[index] : nullptr;
    }
    if (const auto* member = serdes::memberOf(group, name.toStdString()))
        return member;
    if (!name.contains(u'\\'))
        return nullptr;
    for (const auto& member : group.children) { // The tree shows some characters as escapes.
        const QString raw = QString::fromStdString(member.name);
        if (serdes::safeText(raw) == name ||
            serdes::safeText(QString(raw).replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s)) == name)
            return &member;
    }
    return nullptr;
}

const std::optional<JsonValue>& RecordCells::decoded(bool ofKey) {
    auto& result = m_parts[ofKey ? 0 : 1];
    const auto& bytes = ofKey ? m_record.key : m_record.value;
    if (std::exchange(m_isDecoded[ofKey ? 0 : 1], true))
        return result;
    result.emplace();
    if (!bytes)
        return result;
    static const serdes::Decoder plain;
    const auto& chosen = ofKey ? m_topic.decoders.key : m_topic.decoders.value;
    serdes::ValueSink sink(&*result);
    const auto outcome =
        (chosen ? *chosen : plain).tell(PartOf(m_record, ofKey).part(), sink, serdes::SchemaSource::Wait::Yes, nullptr);
    if (outcome.isTold())
        return result;
    const QByteArray rest = bytes->mid(outcome.begin);
    result.emplace();
    if (outcome.format == serdes::Format::Json && serdes::readJson(rest, &*result))
        return result;
    if (const std::string text = rest.toStdString(); outcome.format != serdes::Format::Hex && serdes::isUtf8(text))
        result = JsonValue::string(text);
    else
        result.reset();
    return result;
}

const JsonValue& RecordCells::unfolded(bool ofKey) {
    auto& result = m_unfolded[ofKey ? 0 : 1];
    if (!result) {
        result = decoded(ofKey).value_or(JsonValue());
        serdes::FieldOpener().unfold(*result);
    }
    return *result;
}

Cell RecordCells::field(const Column& column) {
    const FieldPath& path = column.path;
    if (path.value(0) == u"headers") {
        for (auto header = m_record.headers.crbegin(); header != m_record.headers.crend(); ++header)
            if (serdes::safeText(header->name) == path.value(1))
                return cellOf(headerValue(header->value));
        return {};
    }
    const bool ofKey = path.value(0) == u"key";
    const auto& root = decoded(ofKey);
    if (!root && path.size() > 1)
        return {Cell::Kind::Unknown, u"?"_s};
    if (!root) {
        // Base64 would look harmless and still hold every field, also those of columns that were left out.
        const QByteArray& bytes = ofKey ? *m_record.key : *m_record.value;
        return ofKey ? Cell{Cell::Kind::Text, u"0x"_s + QString::fromLatin1(bytes.toHex())}
                     : Cell{Cell::Kind::Unknown, CellText::tr("(%n byte(s) that could not be decoded)", nullptr,
                                                              static_cast<int>(bytes.size()))};
    }
    if (!column.without.isEmpty()) {
        // A wrapped field is written as it is, unless a column that was left out lies inside it.
        const bool reachesInside = std::ranges::any_of(column.without, [&](const FieldPath& other) {
            const JsonValue* node = &*root;
            qsizetype depth = 1;
            for (; node != nullptr && node->isGroup() && depth < other.size(); ++depth)
                node = child(*node, other[depth]);
            return node != nullptr && depth < other.size() && other[0] == path[0];
        });
        JsonValue rest = reachesInside ? unfolded(ofKey) : *root;
        for (const auto& other : column.without)
            if (other.size() > 1 && other[0] == path[0])
                removeField(rest, other);
        return cellOf(rest);
    }
    const FieldPath inMessage = pathIn(path, [&root](const QString& name) { return child(*root, name) != nullptr; });
    const auto follow = [&inMessage](const JsonValue* node) {
        for (qsizetype i = 1; node != nullptr && i < inMessage.size(); ++i)
            node = child(*node, inMessage[i]);
        return node;
    };
    const JsonValue* node = follow(&*root);
    if (node == nullptr)
        node = follow(&unfolded(ofKey));
    return node != nullptr ? cellOf(*node) : Cell();
}

Cell RecordCells::at(const Column& column) {
    const auto number = [](qint64 value) { return Cell{Cell::Kind::Number, QString::number(value)}; };
    switch (column.kind) {
    case Column::Kind::Topic:
        return {Cell::Kind::Text, m_topic.name};
    case Column::Kind::Time:
        return m_record.timestampMs < 0 ? Cell() : Cell{Cell::Kind::Text, momentText(m_record.timestampMs)};
    case Column::Kind::Partition:
        return number(m_record.partition);
    case Column::Kind::Offset:
        return number(m_record.offset);
    case Column::Kind::Transaction: {
        const QString id = QLatin1String(idOf(m_topic.transactionOf(m_record)));
        return id.isEmpty() ? Cell() : Cell{Cell::Kind::Text, id};
    }
    default:
        break;
    }
    if (isWithheld(m_record))
        return {Cell::Kind::Unknown, CellText::tr("(withheld)")};
    if (column.kind == Column::Kind::Size)
        return number(m_record.sizeBytes());
    if (column.kind == Column::Kind::Field)
        return field(column);
    JsonValue headers = JsonValue::object({});
    for (const auto& header : m_record.headers)
        headers.children.push_back(headerValue(header.value).named(QString::fromUtf8(header.name).toStdString()));
    return headers.children.empty() ? Cell() : cellOf(headers);
}

QString RecordCells::toJson() {
    JsonValue message = JsonValue::object({});
    const auto add = [&](const char* name, const Column& column) {
        if (const Cell cell = at(column); cell.kind != Cell::Kind::Missing)
            message.children.push_back(valueOf(cell).named(name));
    };
    add("topic", {Column::Kind::Topic});
    add("partition", {Column::Kind::Partition});
    add("offset", {Column::Kind::Offset});
    add("time", {Column::Kind::Time});
    add("key", {.path = {u"key"_s}});
    add("headers", {Column::Kind::Headers});
    add("value", {.path = {u"value"_s}});
    if (m_record.mask && !m_record.mask->fields.isEmpty())
        message.children.push_back(
            JsonValue::string(m_record.mask->fields.join(u", "_s).toStdString()).named("masked"));
    return jsonOf(message, serdes::JsonWriter::Style::Lines);
}

static QList<Column> withTransactionColumn(const RowSet& rows, QList<Column> columns) {
    if (countUnsettled(rows.records, rows.sources, rows.topics) > 0)
        columns.append({Column::Kind::Transaction, u"transaction"_s});
    return columns;
}

QString rowsAsText(const RowSet& rows, const QList<Column>& columns) {
    const QList<Column> all = withTransactionColumn(rows, columns);
    if (rows.records.size() == 1)
        return rowLine(rows, 0, all, u'\t');
    QString text = titleLine(all, u'\t') + u'\n';
    for (qsizetype row = 0; row < rows.records.size(); ++row)
        text += rowLine(rows, row, all, u'\t') + u'\n';
    return text;
}

Result<qint64> exportColumns(const RowSet& rows, const QList<Column>& chosen, const QString& path, TableFormat format,
                             JobControl& control) {
    const QList<Column> columns = withTransactionColumn(rows, chosen);
    FileWriter file(path);
    const bool isCsv = format == TableFormat::Spreadsheet;
    // Excel reads a file without a byte order mark in the system's legacy encoding.
    if (isCsv)
        TRY(file.write(titleLine(columns, u',').toUtf8().prepend("\xEF\xBB\xBF").append("\r\n")));
    for (qsizetype row = 0; row < rows.records.size(); ++row) {
        if (control.cancelled())
            return JobControl::cancelledError();
        TRY(file.write(isCsv ? rowLine(rows, row, columns, u',').toUtf8().append("\r\n")
                             : objectLine(rows, row, columns).toUtf8().append('\n')));
        control.setProgress(row + 1, rows.records.size());
    }
    TRY(file.commit());
    return rows.records.size();
}

} // namespace models::messages
