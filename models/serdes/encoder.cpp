#include "models/serdes/encoder.h"

#include "models/serdes/avro_schema.h"
#include "models/serdes/json_schema.h"
#include "models/serdes/protobuf_schema.h"
#include "models/serdes/text.h"
#include "models/serdes/value_writer.h"

namespace models::serdes {
namespace {

const ProtobufTypes& protobufTypesOf(const Schema& schema) {
    return static_cast<const ProtobufSchema&>(schema).all();
}

/// The path to a message type within its file. The first type's path is written as a single zero.
std::string messageIndexes(const ProtobufTypes& types, int message) {
    std::string bytes;
    for (const auto& [path, type] : types.byIndexes) {
        if (type != message)
            continue;
        if (path == std::vector{0})
            break;
        appendZigzag(bytes, std::ssize(path));
        for (const int index : path)
            appendZigzag(bytes, index);
        return bytes;
    }
    return std::string(1, '\0');
}

/// Apicurio names the message type in a small Protobuf message that is preceded by its length.
std::string apicurioTypeRef(std::string_view name) {
    std::string ref = "\x0A";
    appendVarint(ref, name.size());
    ref += name;
    std::string bytes;
    appendVarint(bytes, ref.size());
    return bytes + ref;
}

} // namespace

QString toId(IdPlacement placement) {
    static constexpr std::array kIds{
        "prefix", "guid", "header", "id-header", "apicurio", "apicurio-header", "apicurio-content-header", "none"};
    return QLatin1String(kIds.at(static_cast<std::size_t>(placement)));
}

std::optional<IdPlacement> idPlacementFromId(const QString& id) {
    for (const auto placement : kIdPlacements)
        if (toId(placement) == id)
            return placement;
    return std::nullopt;
}

QString toTitle(IdPlacement placement) {
    switch (placement) {
    case IdPlacement::Prefix:
        return Text::tr("ID before the data");
    case IdPlacement::GuidPrefix:
        return Text::tr("GUID before the data");
    case IdPlacement::GuidHeader:
        return Text::tr("GUID in a header");
    case IdPlacement::IdHeader:
        return Text::tr("ID in a header");
    case IdPlacement::ApicurioPrefix:
        return Text::tr("Apicurio's global ID before the data");
    case IdPlacement::ApicurioHeader:
        return Text::tr("Apicurio's global ID in a header");
    case IdPlacement::ApicurioContentHeader:
        return Text::tr("Apicurio's content ID in a header");
    case IdPlacement::None:
        break;
    }
    return Text::tr("No schema ID");
}

bool isSchemaHeader(QByteArrayView name, bool ofKey) {
    const std::string_view text(name.data(), static_cast<std::size_t>(name.size()));
    if (ofKey)
        return text == "__key_schema_id" || text == "apicurio.key.globalId" || text == "apicurio.key.contentId" ||
               text == "apicurio.protobuf.type.key";
    return text == "__value_schema_id" || text == "apicurio.value.globalId" || text == "apicurio.value.contentId" ||
           text == "apicurio.protobuf.type";
}

QStringList messageTypesOf(const Schema& schema) {
    QStringList names;
    if (schema.kind() == SchemaKind::Protobuf) {
        const auto& types = protobufTypesOf(schema);
        for (const auto& [path, type] : types.byIndexes)
            names.append(QString::fromStdString(types.messages[static_cast<std::size_t>(type)].name));
    }
    return names;
}

Result<std::shared_ptr<const Encoder>> Encoder::make(const SchemaPointer& schema, const EncoderOptions& options) {
    const bool needsGuid = options.placement == IdPlacement::GuidPrefix || options.placement == IdPlacement::GuidHeader;
    if (needsGuid && options.ids.guid.size() != 16)
        return fail(ErrorCode::Invalid, schema->name(),
                    Text::tr("the schema registry has no GUID for this schema, so choose another framing"));
    auto encoder = std::make_shared<Encoder>();
    encoder->m_schema = schema;
    if (schema->kind() == SchemaKind::Protobuf)
        TRY(encoder->chooseMessage(options.message));
    encoder->m_outline = std::make_shared<const Outline>(outlineOf(*schema, encoder->m_message));
    encoder->frame(options);
    return encoder;
}

Result<void> Encoder::chooseMessage(const QString& name) {
    const auto& types = protobufTypesOf(*m_schema);
    const QStringList all = messageTypesOf(*m_schema);
    if (all.isEmpty())
        return fail(ErrorCode::Invalid, m_schema->name(), Text::tr("the schema has no message types"));
    QStringList matches;
    for (const auto& each : all)
        if (each.endsWith(u'.' + name))
            matches.append(each);
    if (name.isEmpty() || all.contains(name))
        matches = QStringList{name.isEmpty() ? all.first() : name};
    if (matches.size() != 1)
        return fail(ErrorCode::Invalid, m_schema->name(),
                    Text::tr("the message type must be one of %1, not %2").arg(all.join(QStringLiteral(", ")), name));
    m_message = types.byName.at(matches.first().toStdString());
    return {};
}

QString Encoder::message() const {
    if (m_message < 0)
        return {};
    return QString::fromStdString(protobufTypesOf(*m_schema).messages[static_cast<std::size_t>(m_message)].name);
}

void Encoder::frame(const EncoderOptions& options) {
    const bool isProtobuf = m_message >= 0;
    const QByteArray part = options.isKey ? "key" : "value";
    const QByteArray shortName = message().section(u'.', -1).toUtf8();
    std::string id;
    switch (options.placement) {
    case IdPlacement::Prefix:
    case IdPlacement::IdHeader:
        id += '\0';
        appendBig(id, static_cast<std::int32_t>(options.ids.number));
        break;
    case IdPlacement::GuidPrefix:
    case IdPlacement::GuidHeader:
        id = '\1' + options.ids.guid.toStdString();
        break;
    case IdPlacement::ApicurioPrefix:
        m_prefix += '\0';
        appendBig(m_prefix, options.ids.globalId);
        if (isProtobuf)
            m_prefix += apicurioTypeRef(shortName.toStdString());
        return;
    case IdPlacement::ApicurioHeader:
    case IdPlacement::ApicurioContentHeader: {
        const bool isGlobal = options.placement == IdPlacement::ApicurioHeader;
        appendBig(id, isGlobal ? options.ids.globalId : options.ids.number);
        m_headers.append({"apicurio." + part + (isGlobal ? ".globalId" : ".contentId"), QByteArray::fromStdString(id)});
        if (isProtobuf)
            m_headers.append({options.isKey ? "apicurio.protobuf.type.key" : "apicurio.protobuf.type", shortName});
        return;
    }
    case IdPlacement::None:
        return;
    }
    if (isProtobuf)
        id += messageIndexes(protobufTypesOf(*m_schema), m_message);
    if (options.placement == IdPlacement::Prefix || options.placement == IdPlacement::GuidPrefix)
        m_prefix = id;
    else
        m_headers.append({"__" + part + "_schema_id", QByteArray::fromStdString(id)});
}

std::optional<ValueFault> Encoder::write(const JsonValue& value, std::string& to, QString* unchecked) const {
    if (m_schema->kind() == SchemaKind::Json) {
        const SchemaCheck check = static_cast<const JsonSchema&>(*m_schema).check(value);
        if (!check.fault.isEmpty())
            return ValueFault{check.kind, check.location, check.fault};
        if (unchecked != nullptr && !check.unchecked.isEmpty())
            *unchecked = check.unchecked;
    }
    return writeAgain(value, to);
}

std::optional<ValueFault> Encoder::writeAgain(const JsonValue& value, std::string& to) const {
    to += m_prefix;
    if (m_schema->kind() == SchemaKind::Json) {
        appendJson(to, value);
        return std::nullopt;
    }
    WritePath path;
    const bool fits = m_schema->kind() == SchemaKind::Avro
                          ? writeAvro(static_cast<const AvroSchema&>(*m_schema), value, to, path)
                          : writeProtobuf(static_cast<const ProtobufSchema&>(*m_schema), m_message, value, to, path);
    return fits ? std::nullopt : std::optional(path.fault());
}

} // namespace models::serdes
