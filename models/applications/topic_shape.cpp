#include "models/applications/topic_shape.h"

#include "models/applications/avro_text.h"
#include "models/applications/text.h"
#include "models/changes/cluster_reads.h"
#include "models/client/failure_headers.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/avro_schema.h"
#include "models/serdes/outline.h"
#include "models/serdes/text_encoding.h"

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

using ShapeFormat = TopicShape::Format;

constexpr qsizetype kSchemaIdBytes = 5;

struct SampledValue {
    ShapeFormat format = ShapeFormat::Bytes;
    RegisteredSchema registered = {};
    QString message = {};
    qsizetype framingBytes = 0;
    QString problem = {}; ///< Why it is read as bytes.
};

ShapeFormat formatOfSchema(const serdes::Schema& schema) {
    return schema.kind() == serdes::SchemaKind::Avro       ? ShapeFormat::Avro
           : schema.kind() == serdes::SchemaKind::Protobuf ? ShapeFormat::Protobuf
                                                           : ShapeFormat::FramedJson;
}

/// Protobuf's message indexes are their count and then each index, as zigzag varints.
qsizetype protobufFramingBytes(const QByteArray& value) {
    qsizetype at = kSchemaIdBytes;
    for (int left = 1 + (at < value.size() ? static_cast<uchar>(value[at]) / 2 : 0); left > 0 && at < value.size();
         ++at)
        left -= static_cast<uchar>(value[at]) < 0x80 ? 1 : 0;
    return at;
}

SampledValue classifyValue(const client::Record& record, const serdes::Decoder& decoder) {
    const messages::PartOf value(record, false);
    const std::string_view bytes = value.part().bytes;
    serdes::JsonValue ignored;
    serdes::ValueSink sink(&ignored);
    const auto outcome = decoder.tell(value.part(), sink, serdes::SchemaSource::Wait::Yes, nullptr);
    const bool hasId = bytes.size() >= kSchemaIdBytes && bytes.front() == '\0';
    if (hasId && outcome.schema && outcome.id.kind == serdes::SchemaId::Kind::Number) {
        const ShapeFormat format = formatOfSchema(*outcome.schema);
        if (format == ShapeFormat::Protobuf)
            return {format,
                    {outcome.id.number, outcome.schema},
                    outcome.variant.empty() ? outcome.schema->name() : QString::fromUtf8(outcome.variant),
                    protobufFramingBytes(*record.value)};
        return {format, {outcome.id.number, outcome.schema}, {}, kSchemaIdBytes};
    }
    if (outcome.format == serdes::Format::Json || outcome.format == serdes::Format::Connect) {
        if (hasId)
            return {.format = ShapeFormat::FramedJson, .framingBytes = kSchemaIdBytes};
        if (serdes::jsonBegin(bytes) >= 0 && bytes.front() != '\1')
            return {outcome.format == serdes::Format::Connect ? ShapeFormat::ConnectJson : ShapeFormat::Json};
    }
    if (serdes::isUtf8(bytes) && !bytes.contains('\0') && !outcome.schema)
        return {ShapeFormat::Text};
    return {.problem = outcome.problem};
}

void takeAvro(const QList<RegisteredSchema>& schemas, const RegisteredSchema& newest, TopicShape& shape,
              QStringList& omitted) {
    for (const auto& each : schemas)
        if (const auto* avro = dynamic_cast<const serdes::AvroSchema*>(each.schema.get());
            avro != nullptr && !shape.writerSchemas.contains(each.id))
            shape.writerSchemas.insert(each.id, writerSchemaText(*avro));
    if (const auto* avro = dynamic_cast<const serdes::AvroSchema*>(newest.schema.get()))
        shape.type = typeOfAvro(*avro, omitted);
}

/// The rules of the topic, and of the topics that its dead letters name.
QList<masking::Rule> rulesOfSample(const QString& topic, const QList<client::Record>& sample,
                                   const masking::Masks& masks) {
    QSet<QString> topics{topic};
    for (const auto& record : sample)
        for (const auto& header : record.headers)
            if (header.value && client::namesFailedTopic(header.name.toStdString()))
                topics.insert(QString::fromUtf8(*header.value));
    QList<masking::Rule> rules;
    for (const auto& each : std::as_const(topics))
        rules += masks.rulesFor(each);
    return rules;
}

/// `values` are in the order of their timestamps.
FieldType typeOfSampledJson(const QByteArrayList& values, const TopicShape& shape, const masking::Masks& masks,
                            const QList<masking::Rule>& rules) {
    const auto isMasked = [&](const QStringList& path) {
        return !masks.problem.isEmpty() || std::ranges::any_of(rules, [&path](const masking::Rule& rule) {
            return masking::covers(rule.field, QStringList{u"value"_s} + path);
        });
    };
    FieldType type;
    for (auto value = values.crbegin(); value != values.crend(); ++value) {
        serdes::JsonValue json;
        if (!serdes::readJson(value->sliced(shape.framingBytes), &json))
            continue;
        if (const auto* schema = json.find("schema"); shape.format == ShapeFormat::ConnectJson && schema != nullptr)
            return typeOfConnectSchema(*schema);
        widenToFit(type, json, isMasked);
    }
    // Debezium's two row images have one type, but a sample may show only one of them.
    if (type.field(u"before") != nullptr && type.field(u"after") != nullptr && type.field(u"op") != nullptr) {
        auto& before = *std::ranges::find(type.children, u"before"_s, &FieldType::name);
        auto& after = *std::ranges::find(type.children, u"after"_s, &FieldType::name);
        auto& unseen = after.kind == FieldType::Kind::Unknown ? after : before;
        if (const auto& seen = &unseen == &after ? before : after; unseen.kind == FieldType::Kind::Unknown)
            unseen = {seen.kind, unseen.name, seen.children};
    }
    return type;
}

} // namespace

bool TopicShape::isDebezium() const {
    const auto* after = type.field(u"after");
    return after != nullptr && after->kind == FieldType::Kind::Record && type.field(u"before") != nullptr &&
           type.field(u"op") != nullptr && type.field(u"source") != nullptr;
}

QString TopicShape::metadataColumn(const QString& name) const {
    QString column = u"kafka_"_s + name;
    while (type.contains([&column](const FieldType& each) { return each.name.toLower() == column; }))
        column.prepend(u'_');
    return column;
}

TopicShape shapeOf(const QString& topic, const QList<client::Record>& sample, const serdes::Decoder& decoder,
                   const QList<RegisteredSchema>& registered, const masking::Masks& masks) {
    TopicShape shape{topic};
    const auto rules = rulesOfSample(topic, sample, masks);
    auto records = sample;
    std::ranges::stable_sort(records, {}, &client::Record::timestampMs);
    QMap<ShapeFormat, QByteArrayList> values;
    QMap<ShapeFormat, SampledValue> newest;
    QList<RegisteredSchema> schemas = registered;
    qsizetype count = 0;
    for (const auto& record : std::as_const(records)) {
        if (record.key && (!serdes::isUtf8(record.key->toStdString()) || record.key->contains('\0')))
            shape.hasTextKeys = false;
        if (!record.value)
            continue;
        const SampledValue value = classifyValue(record, decoder);
        values[value.format].append(*record.value);
        newest.insert(value.format, value);
        schemas.append(value.registered);
        ++count;
    }

    SampledValue chosen{ShapeFormat::Text};
    if (count > 0) {
        chosen = newest.value(std::max_element(values.cbegin(), values.cend(), [](const auto& a, const auto& b) {
                                  return a.size() < b.size();
                              }).key());
    } else if (!registered.isEmpty()) {
        const auto& schema = *registered.last().schema;
        chosen = {formatOfSchema(schema), registered.last(), schema.name(),
                  kSchemaIdBytes + (schema.kind() == serdes::SchemaKind::Protobuf ? 1 : 0)};
    } else {
        shape.notes.append(Text::tr("The topic has no values and no schema, so values are read as text."));
    }
    // The subject's latest version may have fields that no message has yet.
    if (!registered.isEmpty() && chosen.registered.schema &&
        std::ranges::count(registered, chosen.registered.id, &RegisteredSchema::id) > 0 &&
        formatOfSchema(*registered.last().schema) == chosen.format)
        chosen.registered = registered.last();
    shape.format = chosen.format;
    shape.framingBytes = chosen.framingBytes;
    shape.protobufMessage = chosen.message;

    QStringList omitted;
    const bool isJson = shape.format >= ShapeFormat::Json && shape.format <= ShapeFormat::FramedJson;
    if (shape.format == ShapeFormat::Avro)
        takeAvro(schemas, chosen.registered, shape, omitted);
    else if (isJson && chosen.registered.schema)
        shape.type = typeOfJsonSchema(serdes::outlineOf(*chosen.registered.schema, 0));
    if (isJson && shape.type.kind != FieldType::Kind::Record) {
        shape.type = typeOfSampledJson(values.value(shape.format), shape, masks, rules);
        if (shape.format != ShapeFormat::ConnectJson && shape.type.kind == FieldType::Kind::Record)
            shape.notes.append(Text::tr("The fields come from the newest %Ln message(s). Older ones may have others.",
                                        nullptr, static_cast<int>(values.value(shape.format).size())));
    }
    dropUnwritableNames(shape.type, omitted);
    if ((isJson || shape.format == ShapeFormat::Avro) && shape.type.kind != FieldType::Kind::Record) {
        shape.notes.append(Text::tr("The values have no fixed fields, or they are masked, so each is one column."));
        shape.format = shape.framingBytes > 0 ? ShapeFormat::Bytes : ShapeFormat::Text;
        shape.type = {};
    } else if (shape.format == ShapeFormat::Bytes) {
        shape.notes.append((Text::tr("The values are read as bytes.") + u' ' + chosen.problem).trimmed());
    } else if (const auto others = static_cast<int>(count - values.value(shape.format).size());
               others > 0 && shape.format != ShapeFormat::Text) {
        shape.notes.append(Text::tr("%Ln recent message(s) in another format will fail to decode.", nullptr, others));
    }
    if (!omitted.isEmpty())
        shape.notes.append(Text::tr("Fields that SQL cannot express, such as unions and recursive types, are left "
                                    "out: %1.")
                               .arg(changes::someOf(omitted)));
    if (masks.appliesTo(topic) || !rules.isEmpty())
        shape.notes.append(Text::tr("Samsa masks fields of this topic. This source reads the original values."));
    return shape;
}

} // namespace models::applications
