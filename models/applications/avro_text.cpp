#include "models/applications/avro_text.h"

#include "models/serdes/avro_schema.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

QJsonObject namedAvroType(const QString& kind, const QString& name) {
    QJsonObject type{{u"type"_s, kind}, {u"name"_s, name}};
    if (!name.contains(u'.')) // It would inherit the namespace of the record around it.
        type.insert(u"namespace"_s, u""_s);
    return type;
}

QJsonValue writerType(const serdes::AvroSchema& schema, int index, QSet<int>& defined) {
    using Avro = serdes::AvroType::Kind;
    static constexpr const char* kNames[] = {"null",   "boolean", "int",  "long",  "float", "double", "bytes",
                                             "string", "record",  "enum", "array", "map",   "union",  "fixed"};
    const auto& type = schema.all()[static_cast<std::size_t>(index)];
    const QString kind = QLatin1String(kNames[static_cast<int>(type.kind)]);
    QJsonArray parts;
    if (type.kind == Avro::Union) {
        for (const int branch : type.branches)
            parts.append(writerType(schema, branch, defined));
        return parts;
    }
    if (type.kind == Avro::Array || type.kind == Avro::Map)
        return QJsonObject{
            {u"type"_s, kind},
            {type.kind == Avro::Map ? u"values"_s : u"items"_s, writerType(schema, type.items, defined)}};
    if (type.name.empty())
        return kind;
    if (defined.contains(index))
        return QString::fromStdString(type.name);
    defined.insert(index);
    for (const auto& [name, field] : type.fields)
        parts.append(
            QJsonObject{{u"name"_s, QString::fromStdString(name)}, {u"type"_s, writerType(schema, field, defined)}});
    for (const auto& symbol : type.symbols)
        parts.append(QString::fromStdString(symbol));
    auto named = namedAvroType(kind, QString::fromStdString(type.name));
    if (type.kind == Avro::Fixed)
        named.insert(u"size"_s, type.size);
    else
        named.insert(type.kind == Avro::Enum ? u"symbols"_s : u"fields"_s, parts);
    return named;
}

QJsonValue readerType(const FieldType& type, bool withMicros, QSet<QString>& defined) {
    using Kind = FieldType::Kind;
    const auto optional = [&](const FieldType& inner) {
        return QJsonArray{u"null"_s, readerType(inner, withMicros, defined)};
    };
    const auto logical = [](const QString& kind, const QString& meaning) {
        return QJsonObject{{u"type"_s, kind}, {u"logicalType"_s, meaning}};
    };
    if (defined.contains(type.avroName))
        return type.avroName;
    if (!type.avroName.isEmpty())
        defined.insert(type.avroName);
    QJsonObject made;
    switch (type.kind) {
    case Kind::Bool:
        return u"boolean"_s;
    case Kind::Int:
        return u"int"_s;
    case Kind::Long:
        return u"long"_s;
    case Kind::Float:
        return u"float"_s;
    case Kind::Double:
        return u"double"_s;
    case Kind::Date:
        return logical(u"int"_s, u"date"_s);
    case Kind::Timestamp:
        return logical(u"long"_s, u"timestamp-millis"_s);
    case Kind::MicroTimestamp:
        return withMicros ? QJsonValue(logical(u"long"_s, u"timestamp-micros"_s)) : QJsonValue(u"long"_s);
    case Kind::List:
        return QJsonObject{{u"type"_s, u"array"_s}, {u"items"_s, optional(type.children.front())}};
    case Kind::Map:
        return QJsonObject{{u"type"_s, u"map"_s}, {u"values"_s, optional(type.children.front())}};
    case Kind::Record: {
        QJsonArray fields;
        for (const auto& field : type.children)
            fields.append(
                QJsonObject{{u"name"_s, field.name}, {u"type"_s, optional(field)}, {u"default"_s, QJsonValue()}});
        made = namedAvroType(u"record"_s, type.avroName);
        made.insert(u"fields"_s, fields);
        return made;
    }
    case Kind::Bytes:
    case Kind::Decimal:
        made = type.fixedSize < 0 ? QJsonObject{{u"type"_s, u"bytes"_s}} : namedAvroType(u"fixed"_s, type.avroName);
        if (type.fixedSize >= 0)
            made.insert(u"size"_s, type.fixedSize);
        if (type.kind == Kind::Decimal) {
            made.insert(u"logicalType"_s, u"decimal"_s);
            made.insert(u"precision"_s, type.precision);
            made.insert(u"scale"_s, type.scale);
        }
        return made;
    default:
        if (type.symbols.isEmpty())
            return u"string"_s;
        made = namedAvroType(u"enum"_s, type.avroName);
        made.insert(u"symbols"_s, QJsonArray::fromStringList(type.symbols));
        return made;
    }
}

QString compactJson(const QJsonValue& value) {
    // A document must be an array or an object, and a schema need not be either.
    return QString::fromUtf8(QJsonDocument(QJsonArray{value, 0}).toJson(QJsonDocument::Compact)).sliced(1).chopped(3);
}

} // namespace

QString writerSchemaText(const serdes::AvroSchema& schema) {
    QSet<int> defined;
    return compactJson(writerType(schema, schema.root(), defined));
}

QString readerSchemaText(const FieldType& type, bool withMicros) {
    QSet<QString> defined;
    return compactJson(readerType(type, withMicros, defined));
}

} // namespace models::applications
