#include "models/compose/draft.h"

#include "models/compose/editing.h"
#include "models/messages/message_export.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/editable.h"

#include <QJsonArray>
#include <QRandomGenerator>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

constexpr qsizetype kEditedBytesMax = 1 << 20; ///< A larger part takes too long to write out for an editor.

/// In the order of PartFormat.
const QStringList& formatIds() {
    static const QStringList ids{u"null"_s, u"text"_s, u"base64"_s, u"schema"_s, u"edited"_s};
    return ids;
}

QString idOfFormat(PartFormat format) {
    return formatIds().at(static_cast<qsizetype>(format));
}

PartFormat formatOfId(const QJsonValue& id, PartFormat otherwise) {
    const qsizetype index = formatIds().indexOf(id.toString());
    return index < 0 ? otherwise : static_cast<PartFormat>(index);
}

QJsonObject partToJson(const DraftPart& part) {
    QJsonObject json{{u"format"_s, idOfFormat(part.format)}, {u"text"_s, part.text}};
    if (part.schema != sending::SchemaChoice())
        json.insert(u"schema", sending::toJson(part.schema));
    if (!part.field.isEmpty())
        json.insert(u"field", part.field);
    if (!part.original.isEmpty())
        json.insert(u"original", QString::fromLatin1(part.original.toBase64()));
    if (part.reading != serdes::Choice())
        json.insert(u"reading", part.reading.toJson());
    return json;
}

DraftPart partFromJson(const QJsonObject& json, PartFormat otherwise) {
    return {formatOfId(json[u"format"], otherwise),
            json[u"text"].toString(),
            sending::schemaChoiceFromJson(json[u"schema"].toObject()),
            json[u"field"].toString(),
            QByteArray::fromBase64(json[u"original"].toString().toLatin1()),
            serdes::Choice::fromJson(json[u"reading"].toObject())};
}

/// Text, if an editor would show it and leave it unchanged; otherwise base64.
DraftPart plainPartOf(const std::optional<QByteArray>& bytes, bool allowsLines) {
    if (!bytes)
        return {PartFormat::Null};
    const QString text = QString::fromUtf8(*bytes);
    const bool isEditable = text.toUtf8() == *bytes && std::ranges::none_of(text, [allowsLines](QChar c) {
                                if (c == u'\n' || c == u'\t')
                                    return !allowsLines;
                                return c == QChar::Nbsp || c.isNonCharacter() || c.category() == QChar::Other_Control ||
                                       c.category() == QChar::Separator_Line ||
                                       c.category() == QChar::Separator_Paragraph;
                            });
    return isEditable ? DraftPart{PartFormat::Text, escapePlaceholders(text)}
                      : DraftPart{PartFormat::Base64, QString::fromLatin1(bytes->toBase64())};
}

DraftPart partOfRecord(const client::Record& record, bool ofKey, const std::shared_ptr<const serdes::Decoder>& decoder,
                       QString* why) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes || bytes->isEmpty() || bytes->size() > kEditedBytesMax)
        return plainPartOf(bytes, true);
    const serdes::Decoder automatic;
    const auto& reader = decoder ? *decoder : automatic;
    const messages::PartOf part(record, ofKey);
    const auto editable = serdes::Editable::open(reader, part.part(), serdes::SchemaSource::Wait::Yes);
    if (why != nullptr)
        *why = editable.why();
    // JSON without a schema is edited as it is written.
    const bool isPlainJson =
        editable.format() == serdes::Format::Json && editable.value().begin == 0 && !serdes::framingOf(part.part()).id;
    if (!editable.hasFields() || (isPlainJson && plainPartOf(bytes, true).format == PartFormat::Text))
        return plainPartOf(bytes, true);
    return {.format = PartFormat::Edited,
            .text = escapePlaceholders(editable.text()),
            .original = *bytes,
            .reading = reader.choice()};
}

} // namespace

QJsonObject Draft::toJson() const {
    QJsonArray headerList;
    for (const auto& header : headers)
        headerList.append(
            QJsonObject{{u"name"_s, header.name}, {u"text"_s, header.text}, {u"format"_s, idOfFormat(header.format)}});
    QJsonObject json{{u"topic"_s, topic},
                     {u"partition"_s, partition},
                     {u"timestamp"_s, timestampMs},
                     {u"key"_s, partToJson(key)},
                     {u"value"_s, partToJson(value)},
                     {u"headers"_s, headerList},
                     {u"count"_s, count},
                     {u"rate"_s, rate},
                     {u"seed"_s, qint64{seed}},
                     {u"skip"_s, skip}};
    if (partitioner)
        json.insert(u"partitioner", client::toId(*partitioner));
    if (origin)
        json.insert(u"origin", QJsonObject{{u"topic"_s, origin->topic},
                                           {u"partition"_s, origin->partition},
                                           {u"offset"_s, origin->offset},
                                           {u"deadLetter"_s, origin->isDeadLetter}});
    return json;
}

Draft Draft::fromJson(const QJsonObject& json) {
    Draft draft{.topic = json[u"topic"].toString(),
                .partition = json[u"partition"].toInt(-1),
                .partitioner = client::partitionerFromId(json[u"partitioner"].toString()),
                .timestampMs = json[u"timestamp"].toInteger(client::kUnknown),
                .key = partFromJson(json[u"key"].toObject(), PartFormat::Null),
                .value = partFromJson(json[u"value"].toObject(), PartFormat::Text),
                .count = json[u"count"].toInteger(1),
                .rate = json[u"rate"].toInteger(),
                .seed = static_cast<quint32>(json[u"seed"].toInteger(1)),
                .skip = json[u"skip"].toInteger()};
    for (const auto& each : json[u"headers"].toArray()) {
        const auto header = each.toObject();
        draft.headers.append(
            {header[u"name"].toString(), header[u"text"].toString(), formatOfId(header[u"format"], PartFormat::Text)});
    }
    if (const auto from = json[u"origin"].toObject(); !from.isEmpty())
        draft.origin = DraftOrigin{from[u"topic"].toString(), from[u"partition"].toInt(), from[u"offset"].toInteger(),
                                   from[u"deadLetter"].toBool()};
    return draft;
}

quint32 newSeed() {
    return QRandomGenerator::global()->bounded(1U, 1'000'000U);
}

Draft draftOf(const QString& topic, const client::Record& record, const DraftOrigin& origin,
              const messages::Decoders& decoders, QString* why) {
    Draft draft{.topic = topic,
                .partition = record.partition,
                .timestampMs = record.timestampMs,
                .key = partOfRecord(record, true, decoders.key, nullptr),
                .value = partOfRecord(record, false, decoders.value, why),
                .seed = newSeed(),
                .origin = origin};
    for (const auto& header : record.headers) {
        const DraftPart content = plainPartOf(header.value, false);
        draft.headers.append({QString::fromUtf8(header.name), content.text, content.format});
    }
    return draft;
}

} // namespace models::compose
