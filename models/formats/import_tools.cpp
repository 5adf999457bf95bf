#include "models/formats/import_tools.h"

#include "models/base/moment.h"
#include "models/formats/text.h"
#include "models/serdes/json_text.h"

#include <QHash>
#include <QSet>
#include <algorithm>

namespace models::formats {

namespace {

using FieldKind = JsonField::Kind;
using ToolBytes = std::expected<std::optional<QByteArray>, QString>;

enum class ToolRole {
    Unknown,
    Key,
    Value,
    Headers,
    Timestamp,
    Partition,
    Offset,
    SchemaId,
    Serde,
    Failure,
    Truncated,
    Ignored
};

ToolRole toolRoleOf(const QByteArray& name) {
    static const auto roles = [] {
        using enum ToolRole;
        const std::pair<ToolRole, QByteArray> lists[] = {
            {Key, "key"},
            {Value, "value payload content"},
            {Headers, "headers"},
            {Timestamp, "timestamp ts"},
            {Partition, "partition partitionid"},
            {Offset, "offset"},
            {SchemaId, "keyschemaid valueschemaid schema"},
            {Serde, "keyserde valueserde keyformat valueformat"},
            {Failure, "keyerror payloaderror"},
            {Truncated, "truncated"},
            {Ignored,
             "topic tstype timestamptype broker leaderepoch compression istransactional size keysize valuesize"},
            {Ignored, "headerssize serializedkeysize serializedvaluesize isvaluenull keyschema valueschema"},
            {Ignored,
             "keydeserializeproperties valuedeserializeproperties keysubject valuesubject exceptions magicbyte"}};
        QHash<QByteArray, ToolRole> all;
        for (const auto& [role, names] : lists)
            for (const auto& each : names.split(' '))
                all.insert(each, role);
        return all;
    }();
    return roles.value(name.toLower().replace('_', ""), ToolRole::Unknown);
}

const JsonField* fieldNamed(const JsonFields& fields, const char* name) {
    const auto found = std::ranges::find_if(fields, [name](const JsonField& each) { return each.name == name; });
    return found == fields.end() ? nullptr : &*found;
}

/// Empty if the field is missing or null.
QByteArray textNamed(const JsonFields& fields, const char* name) {
    const auto* found = fieldNamed(fields, name);
    return found == nullptr ? QByteArray() : found->bytes.value_or(QByteArray());
}

/// Empty unless the field is an object or an array.
JsonFields fieldsInside(const JsonField& field) {
    const bool nested = field.kind == FieldKind::Object || field.kind == FieldKind::Array;
    return nested ? fieldsOfJson(viewOfBytes(*field.bytes)).value_or(JsonFields()) : JsonFields();
}

bool hasToolRole(const JsonFields& fields, ToolRole role) {
    return std::ranges::any_of(fields, [role](const JsonField& each) { return toolRoleOf(each.name) == role; });
}

bool hasPosition(const JsonFields& fields) {
    return hasToolRole(fields, ToolRole::Partition) && hasToolRole(fields, ToolRole::Offset);
}

QString shownName(const QByteArray& name) {
    return QString::fromUtf8(name.left(60));
}

std::expected<void, QString> checkReadable(const JsonFields& fields) {
    if (const auto invalid = std::ranges::find(fields, FieldKind::Invalid, &JsonField::kind); invalid != fields.end())
        return std::unexpected(Text::tr("“%1” is not valid JSON.").arg(shownName(invalid->name)));
    return {};
}

/// Turns each byte into the character of that number, so that a JSON parser accepts it. narrow() undoes it.
QByteArray widened(std::string_view bytes) {
    return QString::fromLatin1(bytes.data(), static_cast<qsizetype>(bytes.size())).toUtf8();
}

void narrow(QByteArray& bytes) {
    if (!bytes.isEmpty())
        bytes = QString::fromUtf8(bytes).toLatin1();
}

std::optional<JsonFields> membersOf(std::string_view json) {
    if (!withoutBlanks(json).starts_with('{'))
        return std::nullopt;
    return serdes::isUtf8(json) ? fieldsOfJson(json) : fieldsOfJson(viewOfBytes(widened(json)));
}

QString binaryLost() {
    return Text::tr(
        "It contains U+FFFD, which the exporting tool writes in place of binary data, so the original bytes "
        "are lost. Export with samsa search or kcat -J instead.");
}

QString decodedBySchema() {
    return Text::tr(
        "The exporting tool decoded it with a schema, so the original bytes are not in the file. Export with "
        "samsa search, or with kcat -J without -s.");
}

QByteArray asJsonString(const QByteArray& text) {
    std::string json;
    serdes::appendJsonText(json, viewOfBytes(text));
    return QByteArray::fromStdString(json);
}

/// Undoes Redpanda Console's wrapper. The payload is what the browser showed; "size" is the length of the original.
ToolBytes unwrapConsolePayload(const JsonField& wrapper, QStringList& caveats) {
    if (wrapper.kind == FieldKind::Null)
        return std::nullopt;
    const auto fields = fieldsInside(wrapper);
    TRY(checkReadable(fields));
    const QByteArray encoding = textNamed(fields, "encoding");
    if (encoding == "null" || encoding == "none" || textNamed(fields, "isPayloadNull") == "true")
        return std::nullopt;
    if (const QByteArray raw = textNamed(fields, "rawPayload"); !raw.isEmpty()) {
        const auto bytes = bytesOfBase64(raw);
        return bytes ? ToolBytes(bytes)
                     : std::unexpected(Text::tr("“%1” is not base64.").arg(QLatin1String("rawPayload")));
    }
    const QString saveRaw = Text::tr("Save the messages again as JSON with “Include raw data”.");
    const auto* payload = fieldNamed(fields, "payload");
    if (payload == nullptr)
        return std::unexpected(Text::tr("“%1” has no “payload”.").arg(shownName(wrapper.name)));
    if ((encoding != "text" && encoding != "json") || textNamed(fields, "schemaId").toInt() != 0)
        return std::unexpected(
            Text::tr("Redpanda Console decoded it (%1), so the original bytes are not in the file. %2")
                .arg(shownName(encoding), saveRaw));
    QByteArray text = payload->bytes.value_or("null");
    bool sized = false;
    const qsizetype size = textNamed(fields, "size").toLongLong(&sized);
    if (text.contains("\xEF\xBF\xBD") && text.size() != size)
        return std::unexpected(binaryLost());
    if (!sized || text.size() == size)
        return text;
    if (payload->kind != FieldKind::String) {
        caveats.append(
            Text::tr("Redpanda Console has reformatted some JSON, which changes spacing and can change large numbers. "
                     "For the exact bytes, save the messages with “Include raw data”."));
        return text;
    }
    // The Console quotes header values once more, and removes the quotes from a value that is a JSON string.
    if (auto inner = text.startsWith('"') ? bytesOfJson(viewOfBytes(text)).value_or(std::nullopt) : std::nullopt;
        inner && inner->size() == size)
        return inner;
    if (QByteArray quoted = asJsonString(text); quoted.size() == size)
        return quoted;
    return std::unexpected(Text::tr("Redpanda Console has not saved all of its bytes. %1").arg(saveRaw));
}

/// Go writes byte slices as base64. A header's name is one in sarama, but a string in franz-go; kaf has used both.
std::expected<client::Header, QString> kafHeader(const JsonField& name, const JsonField* value) {
    client::Header header{name.bytes.value_or(QByteArray()), std::nullopt};
    if (const auto decoded = header.name.size() % 4 == 0 ? bytesOfBase64(header.name) : std::nullopt;
        decoded && std::ranges::all_of(*decoded, [](char c) { return c >= ' ' && c <= '~'; }))
        header.name = *decoded;
    if (value != nullptr && value->bytes) {
        header.value = bytesOfBase64(*value->bytes);
        if (!header.value)
            return std::unexpected(Text::tr("“%1” is not base64.").arg(shownName(header.name)));
    }
    return header;
}

std::expected<client::Header, QString> toolHeader(const JsonField& element, JsonShape shape) {
    const auto fields = fieldsInside(element);
    TRY(checkReadable(fields));
    const auto* capital = fieldNamed(fields, "Key");
    const auto* name = capital != nullptr ? capital : fieldNamed(fields, "key");
    const auto* value = fieldNamed(fields, capital != nullptr ? "Value" : "value");
    if (name == nullptr || !name->bytes || fields.size() != (value == nullptr ? 1 : 2))
        return std::unexpected(Text::tr("A header in the list is not an object with “key” and “value”."));
    if (capital != nullptr && shape == JsonShape::Kaf)
        return kafHeader(*name, value);
    if (value == nullptr || shape != JsonShape::RedpandaConsole)
        return client::Header{*name->bytes, value == nullptr ? std::nullopt : value->bytes};
    QStringList spacing; // the Console does not reformat headers
    auto bytes = TRY(unwrapConsolePayload(*value, spacing));
    return client::Header{*name->bytes, std::move(bytes)};
}

std::expected<qint64, QString> toolTimestamp(const JsonField& field) {
    const QByteArray text = field.bytes.value_or(QByteArray());
    if (text.isEmpty() || text == "-1")
        return client::kUnknown;
    bool whole = false;
    if (const qint64 since = text.toLongLong(&whole); whole && since >= 0 && field.kind == FieldKind::Scalar)
        return epochMs(since);
    return timestampOf(QString::fromUtf8(text));
}

/// Fails if the field says that the key or the value is not the original.
std::expected<void, QString> checkOriginal(const JsonField& field, ToolRole role) {
    static const QSet<QByteArray> kTextSerdes{"", "string", "fallback", "json", "unknown"};
    const QByteArray text = field.bytes.value_or(QByteArray());
    if (role == ToolRole::SchemaId) {
        const auto ids = field.kind == FieldKind::Object ? fieldsInside(field) : JsonFields{field};
        if (std::ranges::any_of(ids, [](const JsonField& id) { return id.bytes && !id.bytes->isEmpty(); }))
            return std::unexpected(decodedBySchema());
    }
    if (role == ToolRole::Serde && !kTextSerdes.contains(text.toLower()))
        return std::unexpected(
            Text::tr("The exporting tool decoded it (%1), so the original bytes are not in the file.")
                .arg(shownName(text)));
    if (role == ToolRole::Failure)
        return std::unexpected(Text::tr("kcat could not decode it and left it out. Export with kcat -J without -s."));
    if (role == ToolRole::Truncated && text == "true")
        return std::unexpected(Text::tr("The exporting tool has truncated its value."));
    return {};
}

std::expected<void, QString> readToolField(const JsonField& field, JsonShape shape, client::Record& record,
                                           QStringList& caveats) {
    switch (const ToolRole role = toolRoleOf(field.name)) {
    case ToolRole::Key:
    case ToolRole::Value:
        (role == ToolRole::Key ? record.key : record.value) =
            TRY(shape == JsonShape::RedpandaConsole ? unwrapConsolePayload(field, caveats) : ToolBytes(field.bytes));
        if (shape == JsonShape::Kaf && field.kind != FieldKind::String && field.kind != FieldKind::Null)
            caveats.append(Text::tr(
                "kaf --output json rewrites JSON: it sorts fields and rounds large numbers. For the exact bytes, "
                "use --output json-each-row."));
        return {};
    case ToolRole::Headers:
        if (field.bytes)
            record.headers = TRY(parseToolHeaders(viewOfBytes(*field.bytes), shape));
        return {};
    case ToolRole::Timestamp:
        record.timestampMs = TRY(toolTimestamp(field));
        return {};
    case ToolRole::Partition: {
        bool good = false;
        record.partition = field.bytes.value_or("-1").toInt(&good);
        if (!good || record.partition < -1)
            return std::unexpected(Text::tr("“partition” must be a whole number."));
        return {};
    }
    case ToolRole::Unknown:
        return std::unexpected(
            Text::tr("It looks like an exported message, but Samsa does not know its field “%1”. Remove the field, "
                     "or read the whole object as a value (--values).")
                .arg(shownName(field.name)));
    default:
        return checkOriginal(field, role);
    }
}

/// Settles what the tools cannot say: whether a key or a value is empty or missing.
std::expected<void, QString> settleMissing(const JsonFields& fields, JsonShape shape, client::Record& record,
                                           QStringList& caveats) {
    if (!hasToolRole(fields, ToolRole::Value)) {
        if (fieldNamed(fields, "value_size") != nullptr)
            return std::unexpected(Text::tr("It has no value because rpk ran with --meta-only."));
        if (shape != JsonShape::Rpk && shape != JsonShape::KafkaUi && shape != JsonShape::Akhq)
            return std::unexpected(Text::tr("It has no “value”; null writes a tombstone."));
        caveats.append(
            Text::tr("Messages without a value are sent as tombstones. %1 may also have left out empty values.")
                .arg(toolName(shape)));
    }
    if (shape != JsonShape::Kaf && shape != JsonShape::Akhq)
        return {};
    if (record.key && record.key->isEmpty())
        record.key.reset();
    if (record.value && record.value->isEmpty())
        caveats.append(
            Text::tr("%1 may write a tombstone as an empty value. Empty values are sent as they are and delete no key.")
                .arg(toolName(shape)));
    return {};
}

} // namespace

JsonShape shapeOf(std::string_view json) {
    const auto fields = membersOf(json).value_or(JsonFields());
    const auto has = [&fields](const char* name) { return fieldNamed(fields, name) != nullptr; };
    const bool known = !hasToolRole(fields, ToolRole::Unknown), positioned = hasPosition(fields);
    // rpk uses Samsa's own names, but in an order of its own.
    if (known && fields.size() >= 4 && fields.first().name == "topic" && fields.last().name == "offset" &&
        fields[fields.size() - 2].name == "partition" && fields[fields.size() - 3].name == "timestamp" &&
        !has("payload"))
        return JsonShape::Rpk;
    if (hasOwnFields(fields))
        return JsonShape::Own;
    const bool value = hasToolRole(fields, ToolRole::Value);
    if (!positioned) {
        // Applications use these names as well, as in Kafka Connect's {"schema": ..., "payload": ...}.
        const bool ambiguous = has("schema") || has("size") || has("truncated") || has("exceptions");
        return !known || !value || ambiguous ? JsonShape::Value
               : has("tstype")               ? JsonShape::Kcat
               : has("Value")                ? JsonShape::KafkaUi
                                             : JsonShape::OtherTool;
    }
    if (!value && !hasToolRole(fields, ToolRole::Key) && !hasToolRole(fields, ToolRole::Headers))
        return JsonShape::Value;
    if (const auto* wrapper = fieldNamed(fields, "value");
        has("partitionID") && wrapper != nullptr && fieldNamed(fieldsInside(*wrapper), "encoding") != nullptr)
        return JsonShape::RedpandaConsole;
    if (has("payload"))
        return has("timestamp") ? JsonShape::Kaf : JsonShape::Kcat;
    if (has("exceptions") || has("truncated"))
        return JsonShape::Akhq;
    if (fields.first().name == "Partition")
        return JsonShape::Kafkactl;
    return has("Offset") || (known && has("timestampType")) ? JsonShape::KafkaUi : JsonShape::OtherTool;
}

QString toolName(JsonShape shape) {
    switch (shape) {
    case JsonShape::Kcat:
        return QStringLiteral("kcat -J");
    case JsonShape::KafkaUi:
        return QStringLiteral("kafka-ui");
    case JsonShape::RedpandaConsole:
        return QStringLiteral("Redpanda Console");
    case JsonShape::Akhq:
        return QStringLiteral("AKHQ");
    case JsonShape::Rpk:
        return QStringLiteral("rpk");
    case JsonShape::Kaf:
        return QStringLiteral("kaf");
    case JsonShape::Kafkactl:
        return QStringLiteral("kafkactl");
    default:
        return Text::tr("messages from another tool");
    }
}

QString whyWrappedExport(std::string_view json) {
    for (const auto& field : membersOf(json).value_or(JsonFields())) {
        const auto elements = field.kind == FieldKind::Array ? fieldsInside(field) : JsonFields();
        if (!elements.isEmpty() && elements.first().kind == FieldKind::Object &&
            hasPosition(fieldsInside(elements.first())) &&
            shapeOf(viewOfBytes(*elements.first().bytes)) != JsonShape::Value)
            return Text::tr(
                       "the field “%1” holds a list of exported messages: import that list alone (jq .%1), or read "
                       "the whole object as one value (--values)")
                .arg(shownName(field.name));
    }
    return {};
}

std::expected<QList<client::Header>, QString> parseToolHeaders(std::string_view json, JsonShape shape) {
    const auto fields = fieldsOfJson(json);
    if (!fields)
        return std::unexpected(
            Text::tr("“headers” must be a list of objects with “key” and “value”, or an object of names and values."));
    TRY(checkReadable(*fields));
    const bool byName = withoutBlanks(json).starts_with('{');
    QList<client::Header> headers;
    for (qsizetype i = 0; i < fields->size(); ++i) {
        const auto& field = fields->at(i);
        if (byName) {
            for (const auto& value : field.kind == FieldKind::Array ? fieldsInside(field) : JsonFields{field})
                headers.append({field.name, value.bytes});
        } else if (field.kind != FieldKind::String) {
            headers.append(TRY(toolHeader(field, shape)));
        } else if (++i < fields->size()) {
            headers.append({*field.bytes, fields->at(i).bytes});
        } else {
            return std::unexpected(Text::tr("The last header has no value."));
        }
    }
    return headers;
}

std::expected<void, QString> checkNothingReplaced(const client::Record& record) {
    const auto replaced = [](const std::optional<QByteArray>& bytes) {
        return bytes && bytes->contains("\xEF\xBF\xBD");
    };
    if (replaced(record.key) || replaced(record.value) ||
        std::ranges::any_of(record.headers, [&](const client::Header& header) { return replaced(header.value); }))
        return std::unexpected(binaryLost());
    return {};
}

std::expected<client::Record, QString> parseToolMessage(std::string_view json, JsonShape shape, QStringList& caveats) {
    const bool binary = !serdes::isUtf8(json);
    const auto fields = binary && shape != JsonShape::Kcat ? std::nullopt : membersOf(json);
    if (!fields)
        return std::unexpected(isJson(json) ? Text::tr("It is not a JSON object in UTF-8.")
                                            : Text::tr("It is not valid JSON."));
    TRY(checkReadable(*fields));
    client::Record record;
    record.partition = -1;
    for (const ToolRole role : {ToolRole::Key, ToolRole::Value})
        if (std::ranges::count(*fields, role, [](const JsonField& each) { return toolRoleOf(each.name); }) > 1)
            return std::unexpected(
                Text::tr("It has “%1” twice.").arg(QLatin1String(role == ToolRole::Key ? "key" : "value")));
    for (const auto& field : *fields)
        TRY(readToolField(field, shape, record, caveats));
    TRY(settleMissing(*fields, shape, record, caveats));
    if (binary) {
        for (auto* bytes : {&record.key, &record.value})
            if (*bytes)
                narrow(**bytes);
        for (auto& header : record.headers) {
            narrow(header.name);
            if (header.value)
                narrow(*header.value);
        }
    } else if (shape == JsonShape::Kcat) {
        if (!checkNothingReplaced(record)) // kcat keeps every byte, so the original may really contain it
            caveats.append(Text::tr("Some messages contain U+FFFD. If kcat's output went through jq or an editor, "
                                    "binary data was lost there."));
    } else if (shape != JsonShape::RedpandaConsole) { // its payloads were checked against their sizes
        TRY(checkNothingReplaced(record));
    }
    return record;
}

} // namespace models::formats
