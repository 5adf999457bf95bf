#include "models/formats/import_encoder.h"

#include "models/client/registry_settings.h"
#include "models/formats/text.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/encoder.h"
#include "models/serdes/json_reader.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace models::formats {
namespace {

constexpr auto kEncodingWordAlphabet = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

/// Some tools export the decoded JSON of a message together with the header that names its schema.
bool isAlreadyEncoded(const client::Record& record, bool ofKey, const serdes::Encoder& encoder) {
    const messages::PartOf part(record, ofKey);
    const auto framing = serdes::framingOf(part.part());
    if (!framing.inHeaders || encoder.schema().kind() == serdes::SchemaKind::Json)
        return static_cast<bool>(framing.id);
    const QByteArray& bytes = ofKey ? *record.key : *record.value;
    return !bytes.startsWith('{') || !serdes::checkJson(bytes);
}

bool isNumberText(const QByteArray& text) {
    bool isNumber = false;
    (void)text.toDouble(&isNumber);
    return isNumber;
}

/// The first cell whose number may be a spreadsheet's serial date, which counts days from 1900; null if there is none.
const serdes::JsonValue* serialDateIn(const serdes::JsonValue& row, const serdes::Outline& outline) {
    using Kind = serdes::OutlineType::Kind;
    constexpr double kSerialDateEnd = 2'958'466; // The day after 9999-12-31.
    const int record = outline.soleAlternative(outline.root);
    for (const auto& cell : row.children) {
        if (record < 0 || cell.kind != serdes::JsonValue::Kind::Number)
            continue;
        const auto* field = outline.at(record).field(cell.name);
        const int type = field != nullptr ? outline.soleAlternative(field->type) : -1;
        const Kind kind = type < 0 ? Kind::Any : outline.at(type).kind;
        if (kind != Kind::Date && kind != Kind::Timestamp)
            continue;
        if (const double number = QByteArray::fromStdString(cell.text).toDouble();
            number > 0 && number < kSerialDateEnd)
            return &cell;
    }
    return nullptr;
}

} // namespace

QString encodingWord(const ImportOptions& options) {
    if (!options.asksForEncoding() && !options.usesDecoded && !options.valuesAsText && !options.keysAsText)
        return {};
    QJsonObject json{{u"encode"_s, options.encode}};
    if (options.usesDecoded)
        json.insert(u"decoded", true);
    if (options.valuesAsText)
        json.insert(u"valuesAsText", true);
    if (options.keysAsText)
        json.insert(u"keysAsText", true);
    if (options.valueSchema)
        json.insert(u"value", toJson(*options.valueSchema));
    if (options.keySchema)
        json.insert(u"key", toJson(*options.keySchema));
    return QString::fromLatin1(QJsonDocument(json).toJson(QJsonDocument::Compact).toBase64(kEncodingWordAlphabet));
}

void readEncodingWord(const QString& word, ImportOptions& options) {
    const auto json = QJsonDocument::fromJson(QByteArray::fromBase64(word.toLatin1(), kEncodingWordAlphabet)).object();
    const auto choice = [&json](QStringView part) {
        return json.contains(part) ? std::optional(sending::schemaChoiceFromJson(json[part].toObject())) : std::nullopt;
    };
    options.encode = json[u"encode"].toBool();
    options.usesDecoded = json[u"decoded"].toBool();
    options.valuesAsText = json[u"valuesAsText"].toBool();
    options.keysAsText = json[u"keysAsText"].toBool();
    options.valueSchema = choice(u"value");
    options.keySchema = choice(u"key");
}

Result<bool> encodesByDefault(const sending::TopicProfile& profile, bool ofKey) {
    if (!profile.registryError)
        return !profile.part(ofKey).subject.isEmpty();
    return fail(profile.registryError->code, Text::tr("find out whether %1 has a schema").arg(profile.topic),
                Text::tr("%1 (to send plain text anyway, use --%2 text)")
                    .arg(profile.registryError->why, ofKey ? u"key-format"_s : u"format"_s));
}

Result<std::shared_ptr<const ImportEncoder>>
ImportEncoder::open(const ImportTarget& target, const ImportOptions& options, const ImportFormat& format) {
    if ((options.valuesAsText && options.valueSchema) || (options.keysAsText && options.keySchema))
        return fail(ErrorCode::Invalid, Text::tr("encode messages for %1").arg(target.topic),
                    Text::tr("the format text cannot be combined with the options of a schema"));
    const bool followsTopic = options.encode || !format.hasStoredBytes;
    const bool hasRegistry = !target.topic.isEmpty() && !client::registryOf(target.config).url.isEmpty();
    if (!options.asksForEncoding() && !(followsTopic && hasRegistry))
        return nullptr;
    const auto profile =
        TRY(sending::profileTopic(target.config, target.topic, true)); // The plan reports a missing topic.
    // If the registry does not answer, text for the values covers the keys too, because many files have no keys.
    const bool mayIgnoreRegistry = profile.registryError && options.valuesAsText && !options.encode;
    const auto load = [&](bool ofKey) -> Result<std::optional<sending::LoadedSchema>> {
        const auto& choice = ofKey ? options.keySchema : options.valueSchema;
        const bool isText = (ofKey ? options.keysAsText : options.valuesAsText) || mayIgnoreRegistry;
        if (!choice && (isText || !followsTopic))
            return std::nullopt;
        if (!choice && !TRY(encodesByDefault(profile, ofKey)))
            return std::nullopt;
        return TRY(sending::loadSchema(target.config, profile, choice.value_or(SchemaChoice()), ofKey));
    };
    auto value = TRY(load(false));
    auto key = TRY(load(true));
    if (!key && !value && !options.encode)
        return nullptr;
    if (!key && !value) // This fails, and says whether the registry or the subject is missing.
        value = TRY(sending::loadSchema(target.config, profile, {}, false));
    return std::make_shared<const ImportEncoder>(std::move(key), std::move(value),
                                                 format.content == ImportFormat::Content::Cells);
}

std::optional<QByteArray> ImportEncoder::fieldOfEncodedValue(const client::Record& record, const QString& path) const {
    if (!m_value || !record.value)
        return std::nullopt;
    const messages::PartOf part(record, false);
    std::string json;
    serdes::JsonWriter writer(json);
    const serdes::Schema& schema = m_value->encoder->schema();
    if (schema.kind() == serdes::SchemaKind::Json || schema.walk(serdes::framingOf(part.part()).payload, writer))
        return std::nullopt;
    return fieldOfJson(json, path);
}

std::expected<bool, QString> ImportEncoder::encode(client::Record& record, QStringList& caveats,
                                                   const QString& keyField, bool isKnownValid) const {
    const bool valueHadSchema = TRY(encodePart(record, false, caveats, isKnownValid));
    if (!keyField.isEmpty() && !valueHadSchema) {
        // A number stays a number, although the decoder shows some as dates or as symbols of an enum.
        auto key = fieldOfEncodedValue(record, keyField);
        if (key && (isNumberText(*key) || !isNumberText(*record.key)))
            record.key = std::move(key);
    }
    const bool keyHadSchema = TRY(encodePart(record, true, caveats, isKnownValid));
    return keyHadSchema || valueHadSchema;
}

std::expected<bool, QString> ImportEncoder::encodePart(client::Record& record, bool ofKey, QStringList& caveats,
                                                       bool isKnownValid) const {
    const auto& schema = ofKey ? m_key : m_value;
    auto& bytes = ofKey ? record.key : record.value;
    if (!schema || !bytes)
        return false;
    const auto& encoder = *schema->encoder;
    if (isAlreadyEncoded(record, ofKey, encoder))
        return true;
    if (!schema->question.isEmpty())
        return std::unexpected(schema->question);
    const auto refuse = [&](const QString& why) {
        return std::unexpected(
            (ofKey ? Text::tr("The key does not fit %1: %2") : Text::tr("The value does not fit %1: %2"))
                .arg(schema->choice.subject, serdes::safeText(why)));
    };
    if (!serdes::isUtf8(viewOfBytes(*bytes)))
        return refuse(Text::tr("It is binary data without a schema ID."));
    QString problem;
    auto value = serdes::readForOutline(*bytes, *encoder.outline(), false, &problem);
    if (!value)
        return refuse(Text::tr("It is not JSON (%1).").arg(problem));
    if (m_hasCells && !ofKey) {
        serdes::convertCells(*value, *encoder.outline());
        if (const auto* cell = serialDateIn(*value, *encoder.outline()))
            return refuse(Text::tr("%1 is a number, which may count days from 1900 as spreadsheets do. Format the "
                                   "column as 2026-11-26 or 2026-11-26T14:05:00Z.")
                              .arg(QString::fromStdString(cell->name)));
    }
    std::string encoded;
    QString unchecked;
    if (const auto fault =
            isKnownValid ? encoder.writeAgain(*value, encoded) : encoder.write(*value, encoded, &unchecked))
        return refuse(fault->text);
    if (!unchecked.isEmpty() && !caveats.contains(unchecked))
        caveats.append(unchecked);
    bytes = QByteArray::fromStdString(encoded);
    record.headers.removeIf(
        [ofKey](const client::Header& header) { return serdes::isSchemaHeader(header.name, ofKey); });
    for (const auto& [name, content] : encoder.headers())
        record.headers.append({name, content});
    return false;
}

} // namespace models::formats
