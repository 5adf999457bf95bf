#include "models/serdes/editable.h"

#include "models/base/text_conversion.h"
#include "models/serdes/avro_schema.h"
#include "models/serdes/byte_reader.h"
#include "models/serdes/inflate.h"
#include "models/serdes/json_problem.h"
#include "models/serdes/json_schema.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/protobuf_schema.h"
#include "models/serdes/text.h"
#include "models/serdes/value_writer.h"

namespace models::serdes {
namespace {

constexpr std::size_t kEditableMax = 64 << 20;

std::string_view viewOf(const QByteArray& bytes) {
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

/// A binary number as wide as the one that was.
std::optional<std::string> numberBytes(const QByteArray& bytes, const JsonValue& was, const JsonValue& now) {
    ByteReader in(viewOf(bytes), 0, bytes.size());
    std::string to;
    const auto whole = integerOf(now.text);
    if (bytes.size() == 8) {
        const auto before = in.big<std::int64_t>();
        const auto real = realOf(now.text);
        if (std::to_string(before) != was.text && real) // it was read as a double
            appendBig(to, std::bit_cast<std::uint64_t>(*real));
        else if (whole)
            appendBig(to, *whole);
    } else if (whole && bytes.size() == 4 && *whole >= INT32_MIN && *whole <= INT32_MAX) {
        appendBig(to, static_cast<std::int32_t>(*whole));
    } else if (whole && bytes.size() == 2 && *whole >= INT16_MIN && *whole <= INT16_MAX) {
        appendBig(to, static_cast<std::int16_t>(*whole));
    } else if (whole && bytes.size() == 1 && *whole >= INT8_MIN && *whole <= INT8_MAX) {
        appendBig(to, static_cast<std::int8_t>(*whole));
    }
    return to.empty() ? std::nullopt : std::optional(to);
}

/// Replaces "at byte 12" with a line and a column, which a user can find.
QString placed(const QString& problem, const QByteArray& json) {
    const auto parts = splitJsonProblem(problem);
    if (!parts)
        return ValueWriterText::tr("Invalid JSON: %1").arg(problem);
    const QByteArray before = json.left(parts->offset);
    return ValueWriterText::tr("Invalid JSON: %1 at line %2, column %3")
        .arg(parts->reason, QString::number(before.count('\n') + 1),
             QString::number(QString::fromUtf8(before.mid(before.lastIndexOf('\n') + 1)).size() + 1));
}

} // namespace

bool Editable::readAs(const Payload& payload) {
    m_value = {};
    ValueSink sink(&m_value);
    if (m_schema->kind() == SchemaKind::Protobuf)
        return !static_cast<const ProtobufSchema&>(*m_schema).find(payload, sink, &m_type);
    return !m_schema->walk(payload, sink);
}

/// JSON is edited by its fields, any other text as one string.
void Editable::readEncoded(std::string_view encoding) {
    m_encoding = encoding;
    m_unpacked = convertText(viewOf(m_bytes), encoding, "UTF-8").value_or(std::string());
    m_packedAt = 0;
    m_hasFields = true;
    const std::string text = m_unpacked.substr(bomLength(m_unpacked));
    const auto begin = static_cast<qsizetype>(bomLength(m_unpacked));
    m_value = {};
    if (jsonBegin(text) >= 0 && readJson(QByteArray::fromStdString(text), &m_value, nullptr, begin))
        return;
    m_value = JsonValue::string(text);
    m_value.begin = begin;
}

Editable Editable::open(const Decoder& decoder, const Part& part, SchemaSource::Wait wait, Decoder::Memory* memory) {
    Editable made;
    made.m_bytes = QByteArray(part.bytes.data(), static_cast<qsizetype>(part.bytes.size()));
    if (auto inner = decoder.unwrapped(part); !inner.layers.empty()) {
        made.openWrapped(decoder, part, std::move(inner), wait, memory);
        return made;
    }
    ValueSink sink(&made.m_value);
    const auto out = decoder.tell(part, sink, wait, memory);
    made.m_format = out.format;
    made.m_schema = out.schema;
    made.m_why = out.problem;
    const auto refuse = [&made](const QString& why) {
        if (made.m_why.isEmpty())
            made.m_why = why;
        return made;
    };
    if (!out.doubt.isEmpty())
        return refuse(out.doubt);
    switch (out.format) {
    case Format::Avro:
    case Format::Protobuf: {
        if (!out.schema)
            return refuse(
                out.format == Format::Avro
                    ? ValueWriterText::tr("The fields of an Avro container file cannot be edited.")
                    : ValueWriterText::tr("The fields of a Protobuf message cannot be edited without its schema."));
        Framing framing = framingOf(part);
        if (framing.compressed) {
            made.m_packedAt = framing.payload.begin;
            if (!inflateTo(made.m_unpacked, part.bytes.substr(static_cast<std::size_t>(framing.payload.begin)), false,
                           kEditableMax))
                return refuse(ValueWriterText::tr("It cannot be unpacked."));
            framing.payload.bytes = made.m_unpacked;
            framing.payload.begin = 0;
        }
        // What looks like a schema's number may be the message itself, as with the decoder.
        made.m_hasFields = made.readAs(framing.payload) || made.readAs({.bytes = framing.payload.bytes});
        break;
    }
    case Format::Encoded:
        made.readEncoded(out.variant);
        break;
    case Format::Connect: // edited as it is written
        made.m_format = Format::Json;
        made.m_value = {};
        [[fallthrough]];
    case Format::Json:
        if (out.id && !out.schema)
            made.m_missingSchema = out.id.text();
        made.m_hasFields = readJson(made.m_bytes.sliced(out.begin), &made.m_value, &made.m_why, out.begin);
        break;
    case Format::MessagePack:
    case Format::Cbor:
    case Format::Number:
    case Format::Uuid:
        made.m_hasFields = true;
        break;
    default: // text and bytes
        break;
    }
    if (made.m_hasFields)
        made.m_why.clear();
    return made;
}

void Editable::openWrapped(const Decoder& decoder, const Part& part, Unwrapped inner, SchemaSource::Wait wait,
                           Decoder::Memory* memory) {
    const std::string bytes = std::exchange(inner.bytes, {});
    m_format = Format::Wrapped;
    m_wrapping = std::move(inner);
    m_inner = std::make_shared<const Editable>(open(decoder, part.inside(bytes), wait, memory));
    m_value = m_inner->m_value;
    m_hasFields = m_inner->m_hasFields;
    m_why = m_wrapping.problem.isEmpty() ? m_inner->m_why : m_wrapping.problem;
    if (!m_hasFields && m_why.isEmpty())
        m_why = ValueWriterText::tr("The text inside %1 has no fields to edit.").arg(m_wrapping.title());
}

QString Editable::title() const {
    if (m_inner)
        return DecoderText::tr("%1 in %2").arg(m_inner->title(), m_wrapping.title());
    if (m_format == Format::Encoded)
        return QString::fromStdString(m_encoding);
    QString name = m_schema ? m_schema->name() : QString();
    if (m_hasFields && m_format == Format::Protobuf)
        name = QString::fromStdString(
            static_cast<const ProtobufSchema&>(*m_schema).all().messages[static_cast<std::size_t>(m_type)].name);
    return name.isEmpty() ? formatName(m_format) : QStringLiteral("%1, %2").arg(formatName(m_format), name);
}

QString Editable::text(JsonWriter::Style style) const {
    std::string json;
    appendJson(json, m_value, style);
    QString text;
    for (const QChar c : QString::fromStdString(json)) {
        // Text fields make others of these; the rest turns the order, or is not seen.
        const bool changes = c == QChar::Nbsp || c == QChar::LineSeparator || c == QChar::ParagraphSeparator ||
                             (c.unicode() >= 0xFDD0 && c.unicode() <= 0xFDEF);
        const bool unseen = c.category() == QChar::Other_Format && c.unicode() != 0x200C && c.unicode() != 0x200D;
        if (changes || unseen)
            text += QStringLiteral("\\u%1").arg(static_cast<uint>(c.unicode()), 4, 16, QLatin1Char('0'));
        else
            text += c;
    }
    return text;
}

std::expected<QByteArray, QString> Editable::write(const JsonValue& now, QString* unchecked) const {
    if (!m_hasFields)
        return std::unexpected(m_why);
    if (same(m_value, now))
        return m_bytes;
    if (m_inner) {
        const QByteArray inner = TRY(m_inner->write(now, unchecked));
        return QByteArray::fromStdString(TRY(m_wrapping.wrapped(inner.toStdString())));
    }
    SchemaCheck check;
    if (m_format == Format::Json && m_schema && m_schema->kind() == SchemaKind::Json)
        check = static_cast<const JsonSchema&>(*m_schema).check(now, &m_value);
    else if (!m_missingSchema.isEmpty())
        check.unchecked =
            ValueWriterText::tr("The edit was not checked, because schema %1 is not available.").arg(m_missingSchema);
    if (!check.fault.isEmpty())
        return std::unexpected(check.fault);
    if (unchecked != nullptr && !check.unchecked.isEmpty())
        *unchecked = check.unchecked;
    const std::string_view bytes = m_packedAt < 0 ? viewOf(m_bytes) : std::string_view(m_unpacked);
    std::string to(bytes.substr(0, static_cast<std::size_t>(m_value.begin))); // the schema's number, a tag
    WritePath path;
    bool good = false;
    switch (m_format) {
    case Format::Avro:
        good = writeAvro(static_cast<const AvroSchema&>(*m_schema), bytes, m_value, now, to, path);
        break;
    case Format::Protobuf:
        good = writeProtobuf(static_cast<const ProtobufSchema&>(*m_schema), m_type, bytes, m_value, now, to, path);
        break;
    case Format::MessagePack:
        good = writeMessagePack(bytes, m_value, now, to, path);
        break;
    case Format::Cbor:
        good = writeCbor(bytes, m_value, now, to, path);
        break;
    case Format::Encoded:
        if (!m_value.isGroup()) {
            good = now.kind == JsonValue::Kind::Text;
            to += now.text;
            if (!good)
                path.refuse(ValueWriterText::tr("a string"), now);
            break;
        }
        [[fallthrough]];
    case Format::Json:
        good = writeJson(bytes, m_value, now, to, path);
        to += bytes.substr(static_cast<std::size_t>(m_value.end));
        break;
    case Format::Number:
    case Format::Uuid: {
        const auto made = m_format == Format::Uuid ? uuidBytes(now.text) : numberBytes(m_bytes, m_value, now);
        good = made.has_value();
        to = made.value_or(std::string());
        if (!good)
            path.refuse(m_format == Format::Uuid
                            ? ValueWriterText::tr("a UUID")
                            : ValueWriterText::tr("an integer that fits in %1 bits").arg(m_bytes.size() * 8),
                        now);
        break;
    }
    default:
        break;
    }
    if (!good)
        return std::unexpected(path.problem());
    if (m_packedAt < 0)
        return QByteArray::fromStdString(to);
    if (m_format == Format::Encoded) {
        if (const auto encoded = convertText(to, "UTF-8", m_encoding))
            return QByteArray::fromStdString(*encoded);
        return std::unexpected(ValueWriterText::tr("The text has characters that %1 cannot represent.").arg(title()));
    }
    // qCompress puts four bytes before what zlib writes.
    return m_bytes.first(m_packedAt) + qCompress(QByteArray::fromStdString(to)).sliced(4);
}

std::expected<QByteArray, QString> Editable::write(const QString& text, QString* unchecked) const {
    const QByteArray json = text.toUtf8();
    JsonValue now;
    QString problem;
    if (!readJson(json, &now, &problem))
        return std::unexpected(placed(problem, json));
    return write(now, unchecked);
}

} // namespace models::serdes
