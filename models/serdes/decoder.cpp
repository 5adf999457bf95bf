#include "models/serdes/decoder.h"

#include "models/base/text_conversion.h"
#include "models/serdes/avro_schema.h"
#include "models/serdes/byte_reader.h"
#include "models/serdes/connect_json.h"
#include "models/serdes/decoder_program.h"
#include "models/serdes/envelope.h"
#include "models/serdes/inflate.h"
#include "models/serdes/internal_topic.h"
#include "models/serdes/json_reader.h"
#include "models/serdes/json_text.h"
#include "models/serdes/number_text.h"
#include "models/serdes/protobuf_schema.h"
#include "models/serdes/self_describing.h"
#include "models/serdes/text.h"
#include "models/serdes/text_encoding.h"
#include "models/serdes/window_key.h"
#include "models/serdes/xml_walker.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <algorithm>
#include <cmath>

namespace models::serdes {
namespace {

Format formatOf(SchemaKind kind) {
    switch (kind) {
    case SchemaKind::Avro:
        return Format::Avro;
    case SchemaKind::Protobuf:
        return Format::Protobuf;
    case SchemaKind::Json:
        break;
    }
    return Format::Json;
}

/// What nobody names a schema for: 4 and 8 bytes are Kafka's own serializers of numbers, 16 may be a UUID.
bool looksLikeUuid(std::string_view bytes) {
    if (bytes.size() != 16)
        return false;
    const unsigned version = static_cast<unsigned char>(bytes[6]) >> 4,
                   variant = static_cast<unsigned char>(bytes[8]) >> 6;
    return version >= 1 && version <= 8 && variant == 2;
}

bool looksLikeProtobuf(std::string_view bytes, qsizetype begin) {
    const auto size = static_cast<qsizetype>(bytes.size()) - begin;
    if (size < 2)
        return false;
    const auto tag = static_cast<unsigned char>(bytes[static_cast<std::size_t>(begin)]);
    NullSink nobody;
    return tag >> 3 != 0 && tag < 0x80 && !walkBareProtobuf(bytes, begin, nobody);
}

void emitNumber(std::string_view bytes, Sink& sink) {
    const auto size = static_cast<qsizetype>(bytes.size());
    ByteReader in(bytes, 0, size);
    Leaf leaf{.kind = Leaf::Kind::Integer};
    std::string_view type = "16 bits";
    if (size == 8) {
        leaf.integer = in.big<std::int64_t>();
        type = "long";
        const double real = std::bit_cast<double>(leaf.integer);
        if (std::abs(static_cast<double>(leaf.integer)) > 7e16 && std::isfinite(real) && std::abs(real) > 1e-9 &&
            std::abs(real) < 1e15) {
            leaf = {.kind = Leaf::Kind::Real, .real = real};
            type = "double";
        }
    } else if (size == 4) {
        leaf.integer = in.big<std::int32_t>();
        type = "int";
    } else if (size == 2) {
        leaf.integer = in.big<std::int16_t>();
        type = "short";
    } else {
        leaf.integer = in.big<std::int8_t>(); // NOLINT(bugprone-signed-char-misuse): the byte is a signed number.
        type = "byte";
    }
    sink.leaf(leaf, {0, size, type});
}

/// Fields of converted text have no positions of their own: all have that of the whole.
bool emitEncoded(std::string_view encoding, std::string_view bytes, Sink& sink, Decoder::Outcome& out) {
    const auto converted = convertText(bytes, encoding, "UTF-8");
    if (!converted)
        return false;
    const auto text = std::string_view(*converted).substr(bomLength(*converted));
    PlacedSink placed(sink, 0, std::ssize(bytes));
    const bool hasFields =
        looksLikeXml(text) ? walkXml(text, placed).isEmpty() : jsonBegin(text) >= 0 && walkJson(text, placed);
    if (!hasFields)
        placed.leaf({.kind = Leaf::Kind::Text, .text = text}, {.type = "text"});
    out.format = Format::Encoded;
    out.variant = encoding;
    return true;
}

/// Opens JSON that is wrapped behind a registry's framing. The framing stays in front, both of the opened bytes and of
/// those that are wrapped again. Anything else is left to the schema, whose data may begin like a wrapping by chance.
Unwrapped unwrapBehind(const Framing& framing) {
    const std::string prefix(framing.payload.bytes.substr(0, static_cast<std::size_t>(framing.payload.begin)));
    Unwrapped inner = unwrap(framing.payload.bytes.substr(prefix.size()));
    if (inner.layers.empty() || inner.layers.front() == Wrapping::JsonString || !isJsonGroup(inner.bytes))
        return {};
    inner.bytes.insert(0, prefix);
    if (framing.compressed) // This byte of AWS Glue's framing names the compression.
        inner.bytes[1] = '\0';
    inner.encode = [prefix, layers = inner.layers](std::string_view changed) -> std::expected<std::string, QString> {
        changed.remove_prefix(std::min(prefix.size(), changed.size()));
        return prefix + *Unwrapped{layers}.wrapped(std::string(changed));
    };
    return inner;
}

/// Threads that copied the same pointer for each message would fight over its count.
Lookup withOwnCount(Lookup found) {
    if (found.schema)
        found.schema = SchemaPointer(std::make_shared<SchemaPointer>(found.schema), found.schema.get());
    return found;
}

Fault walkWith(const Schema& schema, const Payload& payload, Sink& sink, Decoder::Outcome& out) {
    if (schema.kind() != SchemaKind::Protobuf)
        return schema.walk(payload, sink);
    const auto& protobuf = static_cast<const ProtobufSchema&>(schema);
    int type = -1;
    const Fault fault = protobuf.find(payload, sink, &type, &out.unusualIndexes);
    if (!fault && type >= 0)
        out.variant = protobuf.all().messages[static_cast<std::size_t>(type)].name;
    return fault;
}

} // namespace

Decoder::Decoder(Choice choice, std::shared_ptr<SchemaSource> source, const QString& topic)
    : m_choice(std::move(choice))
    , m_source(std::move(source))
    , m_topic(topic)
    , m_keySubject(topic.isEmpty() ? QString() : topic + QLatin1String("-key"))
    , m_valueSubject(topic.isEmpty() ? QString() : topic + QLatin1String("-value"))
    , m_encoding(m_choice.encoding.toStdString())
    , m_internalTopic(isInternalTopic(topic.toStdString()) ? topic.toStdString() : std::string())
    , m_mirrorTopic(mirrorTopicKind(topic.toStdString()))
    , m_isStreamsTopic(isStreamsTopic(topic.toStdString()))
    , m_program(m_choice.program.isEmpty() ? nullptr : std::make_shared<DecoderProgram>(m_choice.program)) {}

const Result<SchemaPointer>& Decoder::file() const {
    std::call_once(m_fileRead, [this] {
        if (auto read = readSchemaFile(m_choice.schemaFile, m_choice.message))
            m_file = SchemaPointer(std::move(*read));
        else
            m_file = std::unexpected(read.error());
    });
    return m_file;
}

bool Decoder::byFile(const Framing& framing, Sink& sink, Outcome& out) const {
    const QString name = QFileInfo(m_choice.schemaFile).fileName();
    const auto& schema = file();
    if (!schema) {
        out.problem = DecoderText::tr("Cannot use %1: %2").arg(name, schema.error().why);
        return false;
    }
    out.schema = *schema;
    out.format = formatOf((*schema)->kind());
    if ((*schema)->kind() == SchemaKind::Json) {
        out.begin = std::max<qsizetype>(0, jsonBegin(framing.payload.bytes));
        return true;
    }
    Fault fault = walkWith(**schema, framing.payload, sink, out);
    if (fault && framing.id && !framing.inHeaders) {
        // What looks like a schema's number may be the message itself.
        sink.restart();
        if (!walkWith(**schema, {.bytes = framing.payload.bytes}, sink, out))
            return true;
    }
    if (!fault)
        return true;
    sink.restart();
    const bool otherAvroSchema =
        (*schema)->kind() == SchemaKind::Avro && isAvroSingleObject(framing.payload.bytes) &&
        ByteReader(framing.payload.bytes, 2, kAvroSingleObjectHeaderBytes).little<std::uint64_t>() !=
            static_cast<const AvroSchema&>(**schema).fingerprint();
    out.problem = DecoderText::tr("The data does not match %1: %2. Choose another schema file.")
                      .arg(name, otherAvroSchema ? DecoderText::tr("it carries the fingerprint of another schema")
                                                 : toText(fault, std::ssize(framing.payload.bytes)));
    return false;
}

bool Decoder::byId(const Part& part, const Framing& framing, Sink& sink, SchemaSource::Wait wait, Memory* memory,
                   Outcome& out) const {
    out.id = framing.id;
    bool json = jsonBegin(part.bytes.substr(static_cast<std::size_t>(framing.payload.begin))) >= 0;
    Lookup found;
    if (memory != nullptr && memory->id == framing.id && !memory->found.pending) {
        found = memory->found;
    } else if (framing.id.kind == SchemaId::Kind::Glue) {
        found.problem =
            DecoderText::tr(
                "This needs schema %1 from the AWS Glue registry, which Samsa cannot query. Use a schema file.")
                .arg(framing.id.text());
    } else if (framing.id.kind == SchemaId::Kind::Azure) {
        found.problem =
            DecoderText::tr(
                "This needs schema %1 from Azure Schema Registry, which Samsa cannot query. Use a schema file.")
                .arg(framing.id.text());
    } else if (m_source == nullptr) {
        found.problem =
            DecoderText::tr("This needs schema %1 from a schema registry. Add the registry to the connection, or "
                            "use a schema file.")
                .arg(framing.id.text());
    } else {
        found = m_source->findForSubject(framing.id, part.isKey ? m_keySubject : m_valueSubject, wait);
    }
    if (memory != nullptr && (memory->id != framing.id || memory->found.pending))
        *memory = {framing.id, withOwnCount(found)};
    if (found.schema && found.schema->kind() == SchemaKind::Json) // it may be a single string or number, too
        json = json || checkJson(asByteArray(part.bytes.substr(static_cast<std::size_t>(framing.payload.begin))));
    if (found.schema) {
        const Fault fault = found.schema->kind() != SchemaKind::Json
                                ? walkWith(*found.schema, framing.payload, sink, out)
                            : json ? Fault{}
                                   : Fault{Fault::Kind::Unknown, framing.payload.begin};
        const auto verdict = weigh(part, framing, wait, memory, out);
        if (!fault && verdict != IdEvidence::Verdict::NotCarried) {
            out.schema = found.schema;
            out.format = formatOf(found.schema->kind());
            out.begin = out.format == Format::Json ? framing.payload.begin : 0;
            out.guessed = verdict == IdEvidence::Verdict::Uncertain;
            if (memory != nullptr && out.format == Format::Avro && m_choice.isAutomatic() && !framing.inHeaders &&
                !framing.compressed && !m_isStreamsTopic && m_internalTopic.empty() &&
                m_mirrorTopic == MirrorTopicKind::None)
                memory->avroPrefix = part.bytes.substr(0, static_cast<std::size_t>(framing.payload.begin));
            return true;
        }
        sink.restart();
        if (verdict != IdEvidence::Verdict::Carried) {
            out = {};
            return false;
        }
        out.problem =
            DecoderText::tr(
                "The data does not match schema %1 (%2): %3. It was probably written with another schema registry.")
                .arg(framing.id.text(), found.schema->name(), toText(fault, static_cast<qsizetype>(part.bytes.size())));
        return false;
    }
    if (json) { // JSON speaks for itself, whether its schema can be had or not
        out.format = Format::Json;
        out.begin = framing.payload.begin;
        return true;
    }
    out.pending = found.pending;
    out.named = found.exists;
    out.problem = found.pending ? DecoderText::tr("Loading schema %1…").arg(framing.id.text()) : found.problem;
    return false;
}

/// Only eight bytes can be something else. Longer ones that fit a schema speak for themselves.
IdEvidence::Verdict Decoder::weigh(const Part& part, const Framing& framing, SchemaSource::Wait wait, Memory* memory,
                                   Outcome& out) const {
    using Verdict = IdEvidence::Verdict;
    if (!mayBeNumber(part, framing) || m_topic.isEmpty() || !m_choice.isAutomatic())
        return Verdict::Carried;
    std::optional<IdEvidence> unremembered;
    auto& evidence = memory != nullptr ? memory->evidence : unremembered;
    if (!evidence)
        evidence = m_source->evidenceOf(framing.id, m_topic, part.isKey, wait);
    out.pending = !evidence;
    const Verdict verdict = evidence ? evidence->verdict() : Verdict::Uncertain;
    if (verdict == Verdict::Uncertain)
        out.doubt = QString(DecoderText::tr("These eight bytes fit schema %1, but may be a number. Choose a decoder or "
                                            "a schema file to settle it.")
                                .arg(framing.id.text()) +
                            u' ' + (evidence ? evidence->problem : QString()))
                        .trimmed();
    return verdict;
}

bool Decoder::as(Format format, std::string_view bytes, qsizetype begin, Sink& sink, Outcome& out) const {
    Fault fault;
    QString why;
    switch (format) {
    case Format::Protobuf:
        fault = walkBareProtobuf(bytes, begin, sink);
        break;
    case Format::MessagePack:
        fault = walkMessagePack(bytes, begin, sink);
        break;
    case Format::Cbor:
        fault = walkCbor(bytes, begin, sink);
        break;
    case Format::Avro:
        if (!bytes.starts_with(std::string_view("Obj\1", 4)))
            why = DecoderText::tr("Avro needs a schema. Use a schema file.");
        else
            fault = walkAvroContainer(bytes, sink, &why);
        break;
    case Format::Xml:
        if (const QString reason = walkXml(bytes, sink); !reason.isEmpty())
            why = DecoderText::tr("Cannot read this as XML: %1.").arg(reason);
        break;
    case Format::Encoded:
        if (!emitEncoded(m_encoding, bytes, sink, out))
            why = DecoderText::tr("Not valid %1. Choose another encoding.").arg(m_choice.encoding);
        break;
    case Format::Number:
        if (bytes.size() != 1 && bytes.size() != 2 && bytes.size() != 4 && bytes.size() != 8)
            why = DecoderText::tr("A binary number must be 1, 2, 4 or 8 bytes long.");
        else
            emitNumber(bytes, sink);
        break;
    case Format::Uuid:
        if (bytes.size() != 16) {
            why = DecoderText::tr("A UUID must be 16 bytes long.");
        } else {
            std::string text;
            appendUuid(text, bytes);
            sink.leaf({.kind = Leaf::Kind::Name, .text = text}, {0, 16});
        }
        break;
    default:
        break;
    }
    if (!fault && why.isEmpty()) {
        out.format = format;
        return true;
    }
    sink.restart();
    out.overLimit = fault.kind == Fault::Kind::Depth || fault.kind == Fault::Kind::Size;
    if (out.overLimit)
        why = DecoderText::tr("Cannot decode this: %1.").arg(toText(fault, 0));
    if (out.problem.isEmpty())
        out.problem = !why.isEmpty()
                          ? why
                          : DecoderText::tr("Not valid %1: %2")
                                .arg(formatName(format), toText(fault, static_cast<qsizetype>(bytes.size())));
    return false;
}

void Decoder::bySelf(const Part& part, const Framing& framing, Sink& sink, Outcome& out) const {
    const auto bytes = part.bytes;
    const QString before = out.problem;
    const auto take = [&](Format format, qsizetype begin, bool guessed) {
        if (!as(format, bytes, begin, sink, out)) {
            if (!out.overLimit)
                out.problem = before;
            return false;
        }
        out.guessed = guessed;
        return true;
    };
    const auto head = bytes.substr(0, 64 << 10);
    if (looksLikeText(asByteArray(head), head.size() < bytes.size())) {
        const auto text = bytes.substr(bomLength(bytes));
        if (isConnectEnvelope(bytes) && bytes.contains(R"("payload":)") && walkJson(bytes, sink)) {
            out.format = Format::Connect;
        } else if (jsonBegin(text) >= 0 && checkJson(asByteArray(text), nullptr, &out.overLimit)) {
            out.format = Format::Json;
            out.begin = static_cast<qsizetype>(bomLength(bytes));
        } else if (out.overLimit) {
            out.format = Format::Text;
            out.problem = DecoderText::tr("Cannot decode this: %1.").arg(toText({Fault::Kind::Depth}, 0));
        } else if (!looksLikeXml(text) || !as(Format::Xml, bytes, 0, sink, out)) {
            out.format = Format::Text;
        }
        return;
    }
    if (bytes.starts_with(std::string_view("Obj\1", 4)) && as(Format::Avro, bytes, 0, sink, out))
        return;
    if (out.pending || out.named)
        return;
    if (hasCborMarker(bytes) && take(Format::Cbor, 0, false))
        return;
    if ((bytes.size() == 4 || bytes.size() == 8) && !framing.inHeaders && take(Format::Number, 0, true))
        return;
    if (isAvroSingleObject(bytes) && !looksLikeUuid(bytes)) {
        if (out.problem.isEmpty())
            out.problem = DecoderText::tr("This looks like Avro's single-object encoding. Use a schema file.");
        out.format = Format::Hex;
        return;
    }
    using Guess = SelfDescribingGuess::Kind;
    const auto guess = guessSelfDescribing(bytes);
    if (!guess.isConvincing && looksLikeUuid(bytes) && take(Format::Uuid, 0, true))
        return;
    if (guess.kind != Guess::None && take(guess.kind == Guess::Cbor ? Format::Cbor : Format::MessagePack, 0, true))
        return;
    if (const auto latin = detectLatin(bytes); !latin.empty() && emitEncoded(latin, bytes, sink, out)) {
        out.guessed = true;
        return;
    }
    // Behind a schema's number and the index of its first message, or alone.
    const qsizetype begin = framing.payload.begin + (framing.payload.where == Payload::Indexes::Before ? 1 : 0);
    const bool framed = framing.id && begin < static_cast<qsizetype>(bytes.size()) &&
                        (begin == framing.payload.begin || bytes[static_cast<std::size_t>(begin) - 1] == '\0');
    if (framed ? looksLikeProtobuf(bytes, begin) && take(Format::Protobuf, begin, true)
               : !framing.id && looksLikeProtobuf(bytes, 0) && take(Format::Protobuf, 0, true))
        return;
    out.format = Format::Hex;
}

void Decoder::asInternal(const Part& part, Sink& sink, Outcome& out) const {
    const Fault fault = walkInternalRecord(m_internalTopic, part, sink, &out.variant);
    out.format = fault ? Format::Hex : Format::Internal;
    if (!fault)
        return;
    sink.restart();
    out.problem = DecoderText::tr("Samsa does not recognize this internal message: %1. A newer Kafka or another kind "
                                  "of broker may have written it.")
                      .arg(toText(fault, std::ssize(part.bytes)));
}

/// A Protobuf message whose fields all have their defaults has no bytes.
Decoder::Outcome Decoder::asEmpty(const Part& part, Sink& sink, SchemaSource::Wait wait, Memory* memory) const {
    Outcome out;
    if (part.bytes.data() != nullptr && (m_choice.format == Format::Automatic || m_choice.format == Format::Protobuf)) {
        const Framing framing = framingOf(part);
        const bool read = m_choice.schemaFile.isEmpty() ? framing.id && byId(part, framing, sink, wait, memory, out)
                                                        : byFile(framing, sink, out);
        if (read && out.isTold())
            return out;
    }
    Outcome text;
    text.format = Format::Text;
    text.pending = out.pending;
    return text;
}

/// Most messages of a topic have the framing of the one before, and finding that out costs as much as reading them.
bool Decoder::likeLast(const Part& part, Sink& sink, const Memory& memory) {
    if (memory.avroPrefix.empty() || part.bytes.size() <= sizeof(std::int64_t) ||
        !part.bytes.starts_with(memory.avroPrefix) || (!part.headers.empty() && framingOf(part).inHeaders))
        return false;
    if (!memory.found.schema->walk({.bytes = part.bytes, .begin = std::ssize(memory.avroPrefix)}, sink))
        return true;
    sink.restart();
    return false;
}

Decoder::Outcome Decoder::tell(const Part& part, Sink& sink, SchemaSource::Wait wait, Memory* memory) const {
    if (memory != nullptr && likeLast(part, sink, *memory)) {
        Outcome out;
        out.format = Format::Avro;
        out.schema = memory->found.schema;
        out.id = memory->id;
        return out;
    }
    if (part.bytes.empty())
        return asEmpty(part, sink, wait, memory);
    if (const auto layout = m_program ? std::nullopt : windowLayout(part))
        return asWindowKey(part, *layout, sink, wait, memory);
    // The topic's name comes before the registry's framing, because these records also start with a zero or a one.
    if (m_choice.isAutomatic() && (!m_internalTopic.empty() || m_mirrorTopic != MirrorTopicKind::None)) {
        Outcome out;
        if (hasInternalLayout(m_internalTopic, part)) {
            asInternal(part, sink, out);
            return out;
        }
        if (walkMirrorRecord(m_mirrorTopic, part, sink, &out.variant)) {
            out.format = Format::Internal;
            return out;
        }
    }
    if (const auto inner = unwrapped(part); !inner.layers.empty())
        return asWrapped(part, inner, sink, wait, memory);
    return byContent(part, m_choice.format, sink, wait, memory);
}

Unwrapped Decoder::unwrapped(const Part& part) const {
    if (m_program && !part.isUnwrapped && !part.bytes.empty())
        return m_program->open(part, m_topic);
    const Format wish = m_choice.format;
    if (part.isKey || (wish != Format::Automatic && wish != Format::Avro && wish != Format::Protobuf))
        return {};
    const Framing framing = framingOf(part);
    if (!mayBeWrapped(part.bytes.substr(static_cast<std::size_t>(framing.payload.begin))))
        return {};
    if (!framing.id)
        return unwrap(part.bytes);
    return part.isUnwrapped || !m_choice.isAutomatic() ? Unwrapped() : unwrapBehind(framing);
}

Decoder::Outcome Decoder::asWrapped(const Part& part, const Unwrapped& inner, Sink& sink, SchemaSource::Wait wait,
                                    Memory* memory) const {
    Outcome out;
    out.problem = inner.problem;
    if (!out.problem.isEmpty())
        return out;
    PlacedSink placed(sink, 0, std::ssize(part.bytes));
    out = byContent(part.inside(inner.bytes), m_choice.format, placed, wait, memory);
    const QString name = DecoderText::tr("%1 in %2").arg(formatName(out.format), inner.title());
    if (out.format == Format::Hex || (out.format == Format::Protobuf && !out.schema)) {
        sink.restart();
        Outcome unread;
        unread.pending = out.pending;
        unread.problem =
            !out.problem.isEmpty()
                ? out.problem
                : DecoderText::tr("The format inside %1 is unknown. Use a schema file.").arg(inner.title());
        return unread;
    }
    const auto text = std::string_view(inner.bytes).substr(static_cast<std::size_t>(out.begin));
    if (!out.isTold() && !(out.format == Format::Json && walkJson(text, placed)))
        placed.leaf({.kind = Leaf::Kind::Text, .text = text}, {.type = "text"});
    out.format = Format::Wrapped;
    out.begin = 0;
    out.wrappedName = name;
    return out;
}

Decoder::Outcome Decoder::byContent(const Part& part, Format wish, Sink& sink, SchemaSource::Wait wait,
                                    Memory* memory) const {
    Outcome out;
    if (wish == Format::Text || wish == Format::Hex) {
        out.format = wish;
        return out;
    }
    if (wish == Format::Json) {
        out.format = Format::Json;
        out.begin = std::max<qsizetype>(0, jsonBegin(part.bytes));
        return out;
    }
    if (wish == Format::MessagePack || wish == Format::Cbor || wish == Format::Number || wish == Format::Uuid ||
        wish == Format::Xml || wish == Format::Encoded) {
        if (!as(wish, part.bytes, 0, sink, out))
            out.format = looksLikeText(asByteArray(part.bytes.substr(0, 64 << 10)), true) ? Format::Text : Format::Hex;
        return out;
    }
    if (const auto event = m_choice.schemaFile.isEmpty() ? cloudEventSchemaOf(part) : nullptr) {
        if (!walkWith(*event, {.bytes = part.bytes}, sink, out)) {
            out.schema = event;
            out.format = formatOf(event->kind());
            return out;
        }
        sink.restart();
    }
    Framing framing = framingOf(part);
    // Before a registry is asked: UTF-16BE starts with a zero byte, too.
    if (const auto utf16 = detectUtf16(part.bytes);
        !utf16.empty() && !framing.inHeaders && m_choice.isAutomatic() && emitEncoded(utf16, part.bytes, sink, out))
        return out;
    std::string unpacked;
    PlacedSink placed(sink, framing.payload.begin, static_cast<qsizetype>(part.bytes.size()));
    const bool packed =
        framing.compressed &&
        inflateTo(unpacked, part.bytes.substr(static_cast<std::size_t>(framing.payload.begin)), false, kUnpackedMax);
    if (!packed && unpacked.size() >= kUnpackedMax) {
        out.problem = DecoderText::tr("Cannot decode this: %1.").arg(toText({Fault::Kind::Size}, 0));
        return out;
    }
    if (packed) {
        framing.payload.bytes = unpacked;
        framing.payload.begin = 0;
    }
    if (!m_choice.schemaFile.isEmpty()) {
        if (byFile(framing, packed ? static_cast<Sink&>(placed) : sink, out)) {
            // Callers read JSON from the message's own bytes, but these are compressed.
            if (packed && out.format == Format::Json) {
                if (!walkJson(unpacked, placed))
                    placed.leaf({.kind = Leaf::Kind::Text, .text = unpacked}, {.type = "text"});
                out.format = Format::Wrapped;
                out.begin = 0;
                out.wrappedName = DecoderText::tr("%1 in %2").arg(formatName(Format::Json), QStringLiteral("zlib"));
            }
            return out;
        }
    } else if (framing.id && byId(part, framing, sink, wait, memory, out)) {
        return out;
    }
    if (wish == Format::Automatic) {
        out.schema = nullptr;
        bySelf(part, framing, sink, out);
        return out;
    }
    // Avro or Protobuf is asked for, and no schema fits.
    const qsizetype begin = framing.id && framing.payload.where == Payload::Indexes::Before ? framing.payload.begin + 1
                                                                                            : framing.payload.begin;
    if (!out.pending &&
        !as(wish, part.bytes,
            wish == Format::Protobuf ? std::min<qsizetype>(begin, static_cast<qsizetype>(part.bytes.size())) : 0, sink,
            out))
        out.format = Format::Hex;
    return out;
}

} // namespace models::serdes
