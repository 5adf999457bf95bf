#include "models/state/schema_text.h"

namespace models::state {
namespace {

/// Objects and arrays up to this size stay on one line, as the fields of an Avro record usually do.
constexpr qsizetype kOneLineMax = 72;
constexpr qsizetype kIndentMax = 40;

/// Returns the position after the string that starts at `quote`.
qsizetype endOfJsonString(const QByteArray& json, qsizetype quote) {
    qsizetype i = quote + 1;
    while (i < json.size() && json[i] != '"')
        i += json[i] == '\\' ? 2 : 1;
    return std::min(i + 1, json.size());
}

QByteArray withoutWhiteSpace(const QByteArray& json) {
    QByteArray out;
    for (qsizetype i = 0; i < json.size();) {
        const qsizetype end = json[i] == '"' ? endOfJsonString(json, i) : i + 1;
        if (!QByteArrayView(" \t\r\n").contains(json[i]))
            out += QByteArrayView(json).sliced(i, end - i);
        i = end;
    }
    return out;
}

bool fitsOneLine(const QByteArray& json, qsizetype open) {
    int depth = 0;
    for (qsizetype i = open; i < json.size() && i - open < kOneLineMax;) {
        const char c = json[i];
        depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
        if (depth == 0)
            return true;
        i = c == '"' ? endOfJsonString(json, i) : i + 1;
    }
    return false;
}

QByteArray indentedJson(const QByteArray& json) {
    QByteArray out;
    QList<bool> isBroken; // For each open bracket, whether its members have lines of their own.
    const auto breakLine = [&] { out += '\n' + QByteArray(std::min(2 * isBroken.size(), kIndentMax), ' '); };
    for (qsizetype i = 0; i < json.size();) {
        const char c = json[i];
        const qsizetype end = c == '"' ? endOfJsonString(json, i) : i + 1;
        if ((c == '}' || c == ']') && !isBroken.isEmpty() && isBroken.takeLast())
            breakLine();
        out += QByteArrayView(json).sliced(i, end - i);
        const bool opens = c == '{' || c == '[';
        if (opens)
            isBroken.append(!fitsOneLine(json, i));
        if ((opens || c == ',') && !isBroken.isEmpty() && isBroken.last())
            breakLine();
        else if (c == ',' || c == ':')
            out += ' ';
        i = end;
    }
    return out;
}

} // namespace

registry::SchemaDraft compactSchema(registry::SchemaDraft schema) {
    if (schema.type == u"PROTOBUF")
        schema.text = schema.text.replace("\r\n", "\n").trimmed().append('\n');
    else
        schema.text = withoutWhiteSpace(schema.text);
    return schema;
}

QString readableSchema(const registry::SchemaDraft& schema) {
    const QByteArray text = compactSchema(schema).text;
    return QString::fromUtf8(schema.type == u"PROTOBUF" ? text : indentedJson(text).append('\n'));
}

} // namespace models::state
