#include "models/ksql/row_stream.h"

#include "models/ksql/statement.h"
#include "models/ksql/text.h"
#include "models/operations/answer.h"
#include "models/serdes/json_value.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace models::ksql {

using namespace Qt::StringLiterals;
using serdes::JsonValue;

namespace {

constexpr qsizetype kRowBytesMax = 64 << 20;

QString textOf(const JsonValue* value) {
    return value != nullptr ? QString::fromStdString(value->text) : QString();
}

/// Reads "`ID` BIGINT KEY, `LINES` ARRAY<STRUCT<`SKU` STRING, `PRICE` DECIMAL(9, 2)>>".
QList<Column> columnsOf(const QString& schema) {
    static const QRegularExpression numeric(u"^(INT|BIGINT|DOUBLE|DECIMAL)"_s);
    QList<Column> columns;
    qsizetype begin = 0;
    qsizetype nameEnd = 0;
    int depth = 0;
    bool inName = false;
    for (qsizetype at = 0; at <= schema.size(); ++at) {
        const QChar character = at < schema.size() ? schema[at] : u',';
        if (character == u'`') {
            inName = !inName;
            nameEnd = depth == 0 ? at + 1 : nameEnd;
        } else if (inName) {
            continue;
        } else if (character == u'<' || character == u'(') {
            ++depth;
        } else if (character == u'>' || character == u')') {
            --depth;
        } else if (character == u',' && depth == 0 && nameEnd > begin) {
            const QString name = unquoted(schema.sliced(begin, nameEnd - begin).trimmed());
            const QString type = schema.sliced(nameEnd, at - nameEnd).trimmed();
            columns.append({name, name, type.contains(numeric), type});
            begin = at + 1;
        }
    }
    return columns;
}

PlainCell numberCell(const QString& digits) {
    constexpr qsizetype kDigitsOfDouble = 16; // That includes the point.
    bool isWhole = false;
    const qint64 whole = digits.toLongLong(&isWhole);
    const double number = digits.toDouble();
    const bool fits = digits.size() <= kDigitsOfDouble || digits.contains(u'E') ||
                      QString::number(number, 'g', QLocale::FloatingPointShortest) == digits;
    return {.text = digits, .number = number, .json = isWhole ? QJsonValue(whole) : fits ? number : QJsonValue(digits)};
}

PlainCell cellOf(const JsonValue& value) {
    switch (value.kind) {
    case JsonValue::Kind::Null:
        return {.text = u"null"_s, .state = CellState::Quiet, .json = QJsonValue::Null};
    case JsonValue::Kind::Bool:
        return {.text = value.truth ? u"true"_s : u"false"_s, .json = value.truth};
    case JsonValue::Kind::Number:
        return numberCell(textOf(&value));
    case JsonValue::Kind::Text:
        return {textOf(&value)};
    case JsonValue::Kind::Object:
    case JsonValue::Kind::Array:
        break;
    }
    std::string json;
    serdes::appendJson(json, value);
    return {.text = QString::fromStdString(json),
            .json = QJsonDocument::fromJson('[' + QByteArray::fromStdString(json) + ']').array().at(0)};
}

} // namespace

bool RowStream::corrupt(const QString& why) {
    m_error = Error{ErrorCode::Corrupt, {}, why};
    return false;
}

bool RowStream::feed(QByteArrayView bytes) {
    for (const char byte : bytes) {
        if (m_depth == 0 && byte != '{') {
            if (!std::string_view("[], \t\r\n").contains(byte))
                return corrupt(Text::tr("the response is not that of a ksqlDB server"));
            continue;
        }
        m_object.append(byte);
        if (m_escaped) {
            m_escaped = false;
        } else if (m_inString) {
            m_escaped = byte == '\\';
            m_inString = byte != '"';
        } else if (byte == '"') {
            m_inString = true;
        } else if (byte == '{') {
            ++m_depth;
        } else if (byte == '}' && --m_depth == 0 && !take(std::exchange(m_object, {}))) {
            return false;
        }
    }
    return m_object.size() <= kRowBytesMax || corrupt(Text::tr("a row is larger than 64 MB"));
}

bool RowStream::take(const QByteArray& object) {
    JsonValue json;
    if (!serdes::readJson(object, &json))
        return corrupt(Text::tr("the server sent a row that is not JSON"));
    const auto member = [&json](const char* name) {
        const auto* found = json.find(name);
        return found != nullptr && found->kind != JsonValue::Kind::Null ? found : nullptr;
    };
    if (const auto* error = member("errorMessage")) {
        m_error = Error{ErrorCode::Refused, {}, textOf(error->isGroup() ? error->find("message") : error)};
        return false;
    }
    if (const auto* header = member("header"); header != nullptr && m_columns == 0) {
        auto columns = columnsOf(textOf(header->find("schema")));
        columns.append({.id = kDeletedColumn, .title = Text::tr("Deleted"), .shownAtFirst = false});
        m_columns = columns.size();
        m_sink.columns(columns);
        return true;
    }
    const auto* row = member("row");
    if (row == nullptr) // A final message, or a token that Samsa has no use for.
        return true;
    const auto* values = row->find("columns");
    if (values == nullptr || std::ssize(values->children) != m_columns - 1)
        return corrupt(Text::tr("the server sent a row that does not match its columns"));
    const auto* tombstone = row->find("tombstone");
    const bool isDeleted = tombstone != nullptr && tombstone->truth;
    PlainRow made{QString::number(++m_rows), {}};
    for (const auto& value : values->children) {
        made.cells.append(cellOf(value));
        if (isDeleted && value.kind == JsonValue::Kind::Null)
            made.cells.last().text = Text::tr("deleted");
    }
    made.cells.append(operations::flagCell(isDeleted));
    return m_sink.row(std::move(made));
}

} // namespace models::ksql
