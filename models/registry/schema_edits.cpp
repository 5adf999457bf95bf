#include "models/registry/schema_edits.h"

#include "models/registry/text.h"
#include "models/serdes/json_value.h"

#include <QRegularExpression>

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;

int charactersBefore(const QByteArray& text, qsizetype byte) {
    return static_cast<int>(QString::fromUtf8(text.left(byte)).size());
}

auto cannotAddField(const QString& why) {
    return fail(ErrorCode::Invalid, Text::tr("add a field"), why);
}

auto nameIsTaken(const QString& name) {
    return cannotAddField(Text::tr("The schema already has a field %1.").arg(name));
}

/// Puts `member` on a line of its own at the end of a JSON array or object.
SchemaEdit appendMember(const QByteArray& text, const serdes::JsonValue& group, const QString& member) {
    const QByteArray line = text.mid(text.lastIndexOf('\n', group.begin) + 1);
    const QString indent(std::ranges::find_if(line, [](char each) { return each != ' '; }) - line.begin() + 2, u' ');
    const bool isFirst = group.children.empty();
    const int position = charactersBefore(text, isFirst ? group.begin + 1 : group.children.back().end);
    return {position, position, (isFirst ? u"\n"_s : u",\n"_s) + indent + member};
}

Result<SchemaEdit> addJsonMember(const SchemaDraft& schema, const QString& name, const QString& type) {
    serdes::JsonValue root;
    const bool isAvro = schema.type == u"AVRO";
    const auto* members = serdes::readJson(schema.text, &root) ? root.find(isAvro ? "fields" : "properties") : nullptr;
    if (members == nullptr || !members->isGroup())
        return cannotAddField(isAvro ? Text::tr("The schema must be a valid record with “fields”.")
                                     : Text::tr("The schema must be a valid object with “properties”."));
    for (const auto& each : members->children) {
        const auto* avroName = isAvro ? each.find("name") : nullptr;
        if ((avroName != nullptr ? avroName->text : each.name) == name.toStdString())
            return nameIsTaken(name);
    }
    const QString member = isAvro ? u"{\"name\": \"%1\", \"type\": [\"null\", \"%2\"], \"default\": null}"_s
                                  : u"\"%1\": {\"type\": \"%2\"}"_s;
    return appendMember(schema.text, *members, member.arg(name, type));
}

/// The new field's number is above all that the message mentions, including the reserved ones.
Result<SchemaEdit> addProtobufField(const QString& text, const QString& name, const QString& type) {
    static const QRegularExpression token(uR"((?s)//[^\n]*|/\*.*?\*/|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[\w.]+|\S)"_s);
    static const QRegularExpression hasNoLabels(uR"(syntax\s*=\s*["']proto3|edition\s*=)"_s);
    int depth = 0, highest = 0;
    bool isInMessage = false, isInOptions = false;
    QString previous;
    for (const auto& match : token.globalMatch(text)) {
        const QString word = match.captured();
        isInMessage = isInMessage || (depth == 0 && word == u"message");
        isInOptions = word == u"[" || (isInOptions && word != u"]");
        depth += int{word == u"{"} - int{word == u"}"};
        if (isInMessage && depth == 1 && word == u"=" && previous == name)
            return nameIsTaken(name);
        if (isInMessage && !isInOptions)
            highest = std::max(highest, word.toInt(nullptr, 0));
        if (isInMessage && depth == 0 && word == u"}") {
            const int position = static_cast<int>(match.capturedStart());
            const QString lead = text.at(position - 1) == u'\n' ? u"  "_s : u"\n  "_s;
            const QString label = text.contains(hasNoLabels) ? QString() : u"optional "_s;
            return SchemaEdit{position, position, u"%1%2%3 %4 = %5;\n"_s.arg(lead, label, type, name).arg(highest + 1)};
        }
        previous = word;
    }
    return cannotAddField(Text::tr("The schema must have a complete message."));
}

} // namespace

QStringList simpleTypesOf(const QString& schemaType) {
    if (schemaType == u"AVRO")
        return u"string int long double boolean bytes"_s.split(u' ');
    return (schemaType == u"JSON" ? u"string integer number boolean"_s : u"string int32 int64 double bool bytes"_s)
        .split(u' ');
}

Result<SchemaEdit> addOptionalField(const SchemaDraft& schema, const QString& name, const QString& type) {
    static const QRegularExpression identifier(u"^[A-Za-z_][A-Za-z0-9_]*$"_s);
    if (!identifier.match(name).hasMatch())
        return cannotAddField(Text::tr("Enter a name of letters, digits and _ that does not begin with a digit."));
    return schema.type == u"PROTOBUF" ? addProtobufField(QString::fromUtf8(schema.text), name, type)
                                      : addJsonMember(schema, name, type);
}

std::optional<SchemaEdit> makeOptional(const QByteArray& text, const serdes::TreeField& field) {
    if (field.typeBegin < 0)
        return std::nullopt;
    const QByteArray declared = text.mid(field.typeBegin, field.typeEnd - field.typeBegin);
    serdes::JsonValue type;
    if (!serdes::readJson(declared, &type))
        return std::nullopt;
    QByteArrayList branches{"\"null\""}; // A default must have the first type of its union.
    for (const auto& each : type.kind == serdes::JsonValue::Kind::Array ? type.children : std::vector{type})
        if (each.text != "null")
            branches.append(declared.mid(each.begin, each.end - each.begin));
    return SchemaEdit{charactersBefore(text, field.typeBegin), charactersBefore(text, field.typeEnd),
                      u"[%1], \"default\": null"_s.arg(QString::fromUtf8(branches.join(", ")))};
}

} // namespace models::registry
