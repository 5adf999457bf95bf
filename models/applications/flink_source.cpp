#include "models/applications/avro_text.h"
#include "models/applications/java_settings.h"
#include "models/applications/text.h"
#include "models/applications/topic_source.h"

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

QString sqlText(QString text) {
    return u'\'' + text.replace(u'\'', u"''"_s) + u'\'';
}

QString flinkType(const FieldType& type) {
    using Kind = FieldType::Kind;
    switch (type.kind) {
    case Kind::Bool:
        return u"BOOLEAN"_s;
    case Kind::Int:
        return u"INT"_s;
    case Kind::Long:
    case Kind::MicroTimestamp:
        return u"BIGINT"_s;
    case Kind::Float:
        return u"FLOAT"_s;
    case Kind::Double:
        return u"DOUBLE"_s;
    case Kind::Decimal:
        return u"DECIMAL(%1, %2)"_s.arg(type.precision).arg(type.scale);
    case Kind::Bytes:
        return type.fixedSize > 0 ? u"VARBINARY(%1)"_s.arg(type.fixedSize) : u"BYTES"_s;
    case Kind::Date:
        return u"DATE"_s;
    case Kind::Timestamp:
        return u"TIMESTAMP(3)"_s;
    case Kind::List:
        return u"ARRAY<%1>"_s.arg(flinkType(type.children.front()));
    case Kind::Map:
        return u"MAP<STRING NOT NULL, %1>"_s.arg(flinkType(type.children.front()));
    case Kind::Record: {
        QStringList fields;
        for (const auto& field : type.children)
            fields.append(quotedIdentifier(field.name) + u' ' + flinkType(field));
        return u"ROW<%1>"_s.arg(fields.join(u", "));
    }
    default:
        return u"STRING"_s;
    }
}

/// One field of the JSON text in the column `json`. Objects and arrays stay JSON text.
QString flinkJsonField(const FieldType& field) {
    using Kind = FieldType::Kind;
    const QString name = QString(field.name).replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s);
    const QString arguments = u"(`json`, %1)"_s.arg(sqlText(u"$[\"%1\"]"_s.arg(name)));
    const QString scalar = u"JSON_VALUE"_s + arguments;
    QString group = u"JSON_QUERY"_s + arguments;
    if (field.kind == Kind::Any || field.kind == Kind::Unknown)
        return u"COALESCE(%1, %2)"_s.arg(scalar, group);
    if (field.kind >= Kind::Record)
        return group;
    return field.kind == Kind::Text ? scalar : u"CAST(%1 AS %2)"_s.arg(scalar, flinkType(field));
}

class FlinkWriter {
public:
    FlinkWriter(const TopicShape& shape, const client::ClientConfig& config)
        : m_shape(shape)
        , m_java(javaSettingsOf(config, u"org.apache.flink.kafka.shaded."_s))
        , m_notes(shape.notes + m_java.notes) {}

    QString write() {
        const QString key = m_shape.metadataColumn(u"key"_s);
        addOption(u"connector"_s, u"kafka"_s);
        addOption(u"topic"_s, m_shape.topic);
        addSettings(u"properties."_s, m_java.kafka);
        addOption(u"scan.startup.mode"_s, u"earliest-offset"_s);
        addOption(u"key.format"_s, u"raw"_s);
        addOption(u"key.fields"_s, key);
        addOption(u"value.fields-include"_s, u"EXCEPT_KEY"_s);
        addValue();
        addMetadata(u"key"_s, m_shape.hasTextKeys ? u"STRING"_s : u"BYTES"_s);
        addMetadata(u"partition"_s, u"INT METADATA FROM 'partition' VIRTUAL"_s);
        addMetadata(u"offset"_s, u"BIGINT METADATA FROM 'offset' VIRTUAL"_s);
        addMetadata(u"timestamp"_s, u"TIMESTAMP_LTZ(3) METADATA FROM 'timestamp' VIRTUAL"_s);

        m_notes.prepend(Text::tr("Needs %1.").arg(m_jars.join(u", ")));
        if (!m_variables.isEmpty())
            m_notes.append(
                Text::tr("Replace these placeholders before you run this: %1.").arg(m_variables.join(u", ")));
        if (m_options.join(u' ').contains(u".shaded."))
            m_notes.append(Text::tr("With flink-connector-kafka instead, remove org.apache.flink.kafka.shaded. from "
                                    "the class names."));
        const QString table = quotedIdentifier(m_selected.isEmpty() ? m_shape.topic : m_shape.topic + u"_raw"_s);
        QString text = commentLines(u"--"_s, m_notes) + u"CREATE TABLE %1 (\n%2\n) WITH (\n%3\n);\n"_s.arg(
                                                            table, m_columns.join(u",\n"), m_options.join(u",\n"));
        if (!m_selected.isEmpty())
            text += u"\nCREATE VIEW %1 AS SELECT\n  %2\nFROM %3%4;\n"_s.arg(
                quotedIdentifier(m_shape.topic), m_selected.join(u",\n  "), table, m_condition);
        return text;
    }

private:
    void addOption(const QString& name, const QString& value) {
        m_options.append(u"  %1 = %2"_s.arg(sqlText(name), sqlText(value)));
    }

    void addSettings(const QString& prefix, const QList<JavaSetting>& settings) {
        for (const auto& setting : settings) {
            QString secret;
            if (!setting.variable.isEmpty()) {
                m_variables.append(setting.variable); // The comment names it bare, so that no secret lands there.
                secret = (setting.quotesSecret ? u"\"${%1}\""_s : u"${%1}"_s).arg(setting.variable);
            }
            addOption(prefix + setting.name, setting.value + secret + setting.valueEnd);
        }
    }

    void addColumn(const FieldType& field) {
        const QString meaning =
            field.kind == FieldType::Kind::MicroTimestamp ? u"timestamp-micros"_s : field.logicalType;
        m_columns.append(u"  "_s + quotedIdentifier(field.name) + u' ' + flinkType(field) +
                         (meaning.isEmpty() ? QString() : u" COMMENT "_s + sqlText(serdes::safeText(meaning))));
    }

    void addMetadata(const QString& name, const QString& type) {
        const QString column = quotedIdentifier(m_shape.metadataColumn(name));
        m_columns.append(u"  "_s + column + u' ' + type);
        if (!m_selected.isEmpty())
            m_selected.append(column);
    }

    void addFields(const FieldType& record, const QString& format) {
        addOption(u"value.format"_s, format);
        for (const auto& field : record.children)
            addColumn(field);
    }

    void addRaw(FieldType::Kind kind) {
        addOption(u"value.format"_s, u"raw"_s);
        addColumn({kind, u"value"_s});
    }

    void addChanges(const QString& format) {
        addFields(*m_shape.type.field(u"after"), format);
        m_notes.append(
            Text::tr("Updates and deletes need the whole old row. In PostgreSQL, set REPLICA IDENTITY FULL."));
    }

    void addAvro() {
        // Flink derives a schema from the columns, in which enums and fixed types have no place.
        const bool needsSchema =
            m_shape.type.contains([](const FieldType& each) { return !each.symbols.isEmpty() || each.fixedSize >= 0; });
        const bool asChanges = m_shape.isDebezium() && !needsSchema;
        const QString format = asChanges ? u"debezium-avro-confluent"_s : u"avro-confluent"_s;
        m_jars.append(u"flink-sql-avro-confluent-registry"_s);
        if (asChanges)
            addChanges(format);
        else
            addFields(m_shape.type, format);
        addSettings(u"value.%1."_s.arg(format), m_java.registry);
        if (needsSchema)
            addOption(u"value.avro-confluent.schema"_s, readerSchemaText(m_shape.type, false));
    }

    /// Flink's JSON format cannot skip the schema's ID. In ISO-8859-1 each byte is one character, so SQL can.
    void addFramedJson() {
        addRaw(FieldType::Kind::Text);
        addOption(u"value.raw.charset"_s, u"ISO-8859-1"_s);
        m_columns.append(u"  `json` AS DECODE(ENCODE(SUBSTRING(`value` FROM %1), 'ISO-8859-1'), 'UTF-8')"_s.arg(
            m_shape.framingBytes + 1));
        for (const auto& field : m_shape.type.children)
            m_selected.append(flinkJsonField(field) + u" AS "_s + quotedIdentifier(field.name));
        m_condition = u" WHERE `value` IS NOT NULL"_s;
    }

    void addConnectJson() {
        if (m_shape.isDebezium()) {
            addChanges(u"debezium-json"_s);
            addOption(u"value.debezium-json.schema-include"_s, u"true"_s);
            return;
        }
        addOption(u"value.format"_s, u"json"_s);
        addColumn({FieldType::Kind::Record, u"payload"_s, m_shape.type.children});
        for (const auto& field : m_shape.type.children)
            m_selected.append(u"`payload`.%1 AS %1"_s.arg(quotedIdentifier(field.name)));
    }

    void addValue() {
        using Format = TopicShape::Format;
        switch (m_shape.format) {
        case Format::Text:
            return addRaw(FieldType::Kind::Text);
        case Format::Protobuf:
            m_notes.append(
                Text::tr("Flink's Protobuf format cannot read a schema registry's framing, so the values are "
                         "bytes. Each is a %1 after its first %2 bytes.")
                    .arg(m_shape.protobufMessage, QString::number(m_shape.framingBytes)));
            [[fallthrough]];
        case Format::Bytes:
            return addRaw(FieldType::Kind::Bytes);
        case Format::Json:
            return m_shape.isDebezium() ? addChanges(u"debezium-json"_s) : addFields(m_shape.type, u"json"_s);
        case Format::ConnectJson:
            return addConnectJson();
        case Format::FramedJson:
            return addFramedJson();
        case Format::Avro:
            return addAvro();
        }
    }

    const TopicShape& m_shape;
    const JavaSettings m_java;
    QStringList m_notes;
    QStringList m_jars{u"flink-sql-connector-kafka"_s};
    QStringList m_variables;
    QStringList m_columns;
    QStringList m_options;
    QStringList m_selected; ///< The columns of the view. If there are none, the table is all that is needed.
    QString m_condition;
};

} // namespace

QString flinkSource(const TopicShape& shape, const client::ClientConfig& config) {
    return FlinkWriter(shape, config).write();
}

} // namespace models::applications
