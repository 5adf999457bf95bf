#include "models/applications/avro_text.h"
#include "models/applications/java_settings.h"
#include "models/applications/text.h"
#include "models/applications/topic_source.h"

#include <QSet>

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

QString pythonText(const QString& text) {
    const char32_t quote = text.contains(u'"') && !text.contains(u'\'') ? U'\'' : U'"';
    std::u32string quoted(1, quote);
    for (const char32_t each : text.toStdU32String()) {
        if (each == quote || each == U'\\')
            quoted += U'\\';
        if (QChar::isPrint(each))
            quoted += each;
        else
            quoted += u"\\U%1"_s.arg(static_cast<uint>(each), 8, 16, QChar(u'0')).toStdU32String();
    }
    return QString::fromStdU32String(quoted + quote);
}

/// For the types that JSON has. Spark derives those of Avro from the reader's schema.
QString sparkType(const FieldType& type) {
    using Kind = FieldType::Kind;
    switch (type.kind) {
    case Kind::Bool:
        return u"BOOLEAN"_s;
    case Kind::Int:
        return u"INT"_s;
    case Kind::Long:
        return u"BIGINT"_s;
    case Kind::Float:
        return u"FLOAT"_s;
    case Kind::Double:
        return u"DOUBLE"_s;
    case Kind::List:
        return u"ARRAY<%1>"_s.arg(sparkType(type.children.front()));
    case Kind::Map:
        return u"MAP<STRING, %1>"_s.arg(sparkType(type.children.front()));
    case Kind::Record: {
        QStringList fields;
        for (const auto& field : type.children)
            fields.append(quotedIdentifier(field.name) + u": "_s + sparkType(field));
        return u"STRUCT<%1>"_s.arg(fields.join(u", "));
    }
    default:
        return u"STRING"_s;
    }
}

bool hasNamesThatDifferInCase(const FieldType& type) {
    QSet<QString> names;
    for (const auto& field : type.children)
        names.insert(field.name.toLower());
    return names.size() < std::ssize(type.children);
}

class SparkWriter {
public:
    SparkWriter(const TopicShape& shape, const client::ClientConfig& config)
        : m_shape(shape)
        , m_java(javaSettingsOf(config, {}))
        , m_notes(shape.notes + m_java.notes) {}

    QString write() {
        const QString reader = readerCode(), value = valueCode();
        m_notes.prepend(Text::tr("Needs %1.").arg(m_packages.join(u", ")));
        if (!m_variables.isEmpty())
            m_notes.append(Text::tr("Set these environment variables: %1.").arg(m_variables.join(u", ")));
        QString text = commentLines(u"#"_s, m_notes);
        if (!m_variables.isEmpty())
            text += (reader.contains(u"json.dumps") ? u"import json\n"_s : QString()) + u"import os\n\n"_s;
        text += u"from pyspark.sql import SparkSession\nfrom pyspark.sql import functions as F\n"_s + m_import +
                u"\nspark = SparkSession.builder.getOrCreate()\n"_s;
        if (m_shape.type.contains(hasNamesThatDifferInCase))
            text += u"spark.conf.set(\"spark.sql.caseSensitive\", \"true\")\n"_s;
        return text + reader + u'\n' + value + u'\n' + rowsCode() +
               u"\nif __name__ == \"__main__\":\n"
               "    rows.writeStream.format(\"console\").start().awaitTermination()\n"_s;
    }

private:
    QString readerCode() {
        QString code = u"messages = (\n    spark.readStream.format(\"kafka\")\n"_s;
        for (const auto& setting : m_java.kafka) {
            QString value = pythonText(setting.value);
            if (!setting.variable.isEmpty()) {
                m_variables.append(setting.variable);
                const QString secret = u"os.environ[\"%1\"]"_s.arg(setting.variable);
                value = !setting.quotesSecret ? secret
                                              : u"%1\n            + json.dumps(%2, ensure_ascii=False) + %3"_s.arg(
                                                    value, secret, pythonText(setting.valueEnd));
            }
            code += u"    .option(\"kafka.%1\", %2)\n"_s.arg(setting.name, value);
        }
        return code + u"    .option(\"subscribe\", %1)\n    .option(\"startingOffsets\", \"earliest\")\n"
                      "    .load()\n)\n"_s.arg(pythonText(m_shape.topic));
    }

    [[nodiscard]] QString bodyCode() const {
        return m_shape.framingBytes == 0 ? u"F.col(\"value\")"_s
                                         : u"F.expr(\"substring(value, %1)\")"_s.arg(m_shape.framingBytes + 1);
    }

    [[nodiscard]] QString jsonCode() const {
        const bool inEnvelope = m_shape.format == TopicShape::Format::ConnectJson;
        QString code = u"fields = [\n"_s;
        for (const auto& field : m_shape.type.children)
            code += u"    "_s + pythonText(quotedIdentifier(field.name) + u": "_s + sparkType(field)) + u',' +
                    (field.logicalType.isEmpty() ? QString()
                                                 : u"  # "_s + serdes::safeText(field.logicalType.simplified())) +
                    u'\n';
        code += inEnvelope ? u"]\nschema = \"STRUCT<payload: STRUCT<\" + \", \".join(fields) + \">>\"\n"_s
                           : u"]\nschema = \"STRUCT<\" + \", \".join(fields) + \">\"\n"_s;
        return code + u"value = F.from_json(%1.cast(\"string\"), schema, {\"mode\": \"FAILFAST\"})%2\n"_s.arg(
                          bodyCode(), inEnvelope ? u"[\"payload\"]"_s : QString());
    }

    /// Spark knows no registry. With any schema but the writer's, it returns wrong rows instead of an error.
    QString avroCode() {
        m_packages.append(u"spark-avro"_s);
        m_import = u"from pyspark.sql.avro.functions import from_avro\n"_s;
        QString code =
            u"reader_schema = %1\nwriter_schemas = {\n"_s.arg(pythonText(readerSchemaText(m_shape.type, true)));
        for (const auto& [id, schema] : m_shape.writerSchemas.asKeyValueRange())
            code += u"    %1: %2,\n"_s.arg(QString::number(id), pythonText(schema));
        return code + u"}\n"
                      "schema_id = F.conv(F.hex(F.expr(\"substring(value, 2, 4)\")), 16, 10).cast(\"long\")\n"
                      "value = F.raise_error(F.concat(F.lit(\"Add this schema ID to writer_schemas: \"), "
                      "schema_id.cast(\"string\")))\n"
                      "for number, schema in writer_schemas.items():\n"
                      "    decoded = from_avro(%1, schema, {\"avroSchema\": reader_schema})\n"
                      "    value = F.when(schema_id == number, decoded).otherwise(value)\n"_s.arg(bodyCode());
    }

    QString protobufCode() {
        const QString file = m_shape.topic + u".desc"_s;
        m_packages.append(u"spark-protobuf"_s);
        m_import = u"from pyspark.sql.protobuf.functions import from_protobuf\n"_s;
        m_notes.append(Text::tr("Compile the topic's schema first: %1")
                           .arg(u"protoc --include_imports --descriptor_set_out=%1 FILE.proto"_s.arg(file)));
        return u"value = from_protobuf(%1, %2, %3)\n"_s.arg(bodyCode(), pythonText(m_shape.protobufMessage),
                                                            pythonText(file));
    }

    QString valueCode() {
        using Format = TopicShape::Format;
        switch (m_shape.format) {
        case Format::Text:
            return u"value = F.col(\"value\").cast(\"string\")\n"_s;
        case Format::Bytes:
            return u"value = F.col(\"value\")\n"_s;
        case Format::Avro:
            return avroCode();
        case Format::Protobuf:
            return protobufCode();
        default:
            return jsonCode();
        }
    }

    [[nodiscard]] QString rowsCode() const {
        QString code = u"rows = messages.where(F.col(\"value\").isNotNull()).select(\n    value.alias(\"value\"),\n"_s;
        QStringList columns{pythonText(u"value.*"_s)};
        for (const auto& name : {u"key"_s, u"partition"_s, u"offset"_s, u"timestamp"_s}) {
            columns.append(pythonText(m_shape.metadataColumn(name)));
            code += u"    F.col(\"%1\")%2.alias(%3),\n"_s.arg(
                name, name == u"key" && m_shape.hasTextKeys ? u".cast(\"string\")"_s : QString(), columns.last());
        }
        const bool hasFields =
            m_shape.format != TopicShape::Format::Text && m_shape.format != TopicShape::Format::Bytes;
        return code + (hasFields ? u").select(%1)\n"_s.arg(columns.join(u", ")) : u")\n"_s);
    }

    const TopicShape& m_shape;
    const JavaSettings m_java;
    QStringList m_notes;
    QStringList m_packages{u"spark-sql-kafka-0-10"_s};
    QStringList m_variables;
    QString m_import;
};

} // namespace

QString sparkSource(const TopicShape& shape, const client::ClientConfig& config) {
    return SparkWriter(shape, config).write();
}

} // namespace models::applications
