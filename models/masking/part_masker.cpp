#include "models/masking/part_masker.h"

#include "models/masking/text.h"
#include "models/serdes/avro_schema.h"
#include "models/serdes/field_lookup.h"
#include "models/serdes/inflate.h"
#include "models/serdes/protobuf_fields.h"
#include "models/serdes/self_describing.h"

namespace models::masking {

using serdes::Format;

namespace {

constexpr auto kWait = serdes::SchemaSource::Wait::Yes;

/// Wants no field, and notes where the message begins after its framing.
class StartSink final : public serdes::Sink {
public:
    qsizetype begin = -1;
    bool field(std::string_view) override { return false; }
    bool element(std::size_t) override { return false; }
    [[nodiscard]] bool mayWant(std::size_t, std::string_view) const override { return false; }
    void open(bool, const serdes::ValueSpan& spot) override { begin = spot.begin; }
    void close(qsizetype) override {}
    void leaf(const serdes::Leaf&, const serdes::ValueSpan& spot) override { begin = spot.begin; }
    void restart() override { begin = -1; }
};

/// Reads all of MessagePack or CBOR for its hints, and notices names and texts that people would not write.
class HintSink final : public serdes::Sink {
public:
    TreeHints hints;
    bool isPlausible = true;
    bool hasNames = false;
    bool field(std::string_view name) override {
        isPlausible = isPlausible && serdes::isPrintable(name);
        hasNames = true;
        return true;
    }
    bool element(std::size_t) override { return true; }
    void open(bool, const serdes::ValueSpan&) override {}
    void close(qsizetype) override {}
    void leaf(const serdes::Leaf& leaf, const serdes::ValueSpan& spot) override {
        using Kind = serdes::Leaf::Kind;
        isPlausible = isPlausible && (leaf.kind != Kind::Text || serdes::isPrintable(leaf.text));
        if (leaf.kind == Kind::Bytes)
            hints.binaryValues.push_back(spot.begin);
        else if (leaf.kind == Kind::Moment)
            hints.timestamps.push_back(spot.begin);
    }
    void restart() override { *this = {}; }
};

/// Without standard message indexes the type is a guess, which counts only if every field can be read with it.
bool fitsThroughout(const serdes::Decoder& decoder, const serdes::Part& part, const serdes::Decoder::Outcome& guess,
                    serdes::Decoder::Memory& memory) {
    serdes::JsonValue fields;
    serdes::ValueSink sink(&fields);
    const auto whole = decoder.tell(part, sink, kWait, &memory);
    return whole.schema == guess.schema && whole.problem.isEmpty() && whole.variant == guess.variant;
}

QString obstacleText(Obstacle obstacle, bool isKey) {
    switch (obstacle) {
    case Obstacle::UnknownFields:
        return isKey ? Text::tr("The key has fields that its Protobuf schema does not describe.")
                     : Text::tr("The value has fields that its Protobuf schema does not describe.");
    case Obstacle::Embedded:
        return Text::tr("A rule leads into a field whose content is encoded separately. Mask that field as a whole.");
    case Obstacle::Invalid:
        return isKey ? Text::tr("The masked key would not be valid for its schema. Choose another method.")
                     : Text::tr("The masked value would not be valid for its schema. Choose another method.");
    default:
        return isKey ? Text::tr("The key is damaged, so its fields cannot be found.")
                     : Text::tr("The value is damaged, so its fields cannot be found.");
    }
}

QString unreadableText(const serdes::Decoder::Outcome& outcome, bool isKey) {
    // These are about the schema, not about the content.
    if (const QString why = outcome.problem + outcome.doubt; outcome.id && !why.isEmpty())
        return (isKey ? Text::tr("The key cannot be decoded. %1") : Text::tr("The value cannot be decoded. %1"))
            .arg(why);
    if (outcome.id && outcome.format == Format::Json)
        return Text::tr("The JSON Schema with the ID %1 is not available from the schema registry.")
            .arg(outcome.id.text());
    const QString format = serdes::formatName(outcome.format);
    return (isKey ? Text::tr("Samsa cannot find the masked fields for certain in a key that reads as %1.")
                  : Text::tr("Samsa cannot find the masked fields for certain in a value that reads as %1."))
        .arg(outcome.guessed ? Text::tr("%1 (guessed)").arg(format) : format);
}

} // namespace

PartMasker::PartMasker(std::shared_ptr<const serdes::Decoder> decoder, Substitutes& substitutes)
    : m_decoder(decoder ? std::move(decoder) : std::make_shared<const serdes::Decoder>())
    , m_substitutes(substitutes) {}

std::expected<QByteArray, QString> PartMasker::mask(const serdes::Part& part) {
    const auto result = [this] { return QByteArray(m_result.data(), std::ssize(m_result)); };
    m_result.clear();
    if (part.bytes.empty())
        return QByteArray("");
    if (const auto inner = m_decoder->unwrapped(part); !inner.layers.empty()) {
        // A program's own words may quote the message.
        const QString ofProgram =
            Text::tr("The decoder program failed. To be masked, a message must be decoded and encoded again.");
        if (!inner.problem.isEmpty())
            return std::unexpected(inner.encode ? ofProgram : inner.problem);
        const auto wrapped = inner.wrapped(TRY(mask(part.inside(inner.bytes))).toStdString());
        if (!wrapped)
            return std::unexpected(ofProgram);
        return QByteArray::fromStdString(*wrapped);
    }
    // The decoder would check plain JSON twice before the rewriter checks it.
    if (part.bytes[0] == '{' && m_decoder->choice().isAutomatic() && !serdes::mayBeEnvelope(part.bytes) &&
        !serdes::framingOf(part).id && maskJson(part.bytes, 0, m_rewrite) == Obstacle::None)
        return result();

    m_result.clear();
    if (maskLikeLast(part))
        return result();

    m_result.clear();
    StartSink start;
    const Outcome outcome = m_decoder->tell(part, start, kWait, &m_memory);
    if (outcome.id && !outcome.schema)
        m_memory = {}; // The registry may answer later.
    const auto obstacle = maskFields(part, outcome, start.begin);
    if (obstacle == Obstacle::None || (!obstacle && maskWhole(part, outcome)))
        return result();
    return std::unexpected(obstacle ? obstacleText(*obstacle, part.isKey) : unreadableText(outcome, part.isKey));
}

/// A message with the same framing needs no decoder. If it does not fit the schema, the rewriter notices.
bool PartMasker::maskLikeLast(const serdes::Part& part) {
    if (!m_last.schema || !part.bytes.starts_with(m_last.prefix) ||
        (!part.headers.empty() && serdes::framingOf(part).inHeaders))
        return false;
    const auto begin = std::ssize(m_last.prefix);
    if (m_last.type < 0)
        return maskAvro(static_cast<const serdes::AvroSchema&>(*m_last.schema), part.bytes, begin, m_rewrite) ==
               Obstacle::None;
    return maskProtobuf(static_cast<const serdes::ProtobufSchema&>(*m_last.schema).all(), m_last.type, part.bytes,
                        begin, m_rewrite) == Obstacle::None;
}

serdes::Editable PartMasker::editable(const serdes::Part& part) {
    return serdes::Editable::open(*m_decoder, part, kWait, &m_memory);
}

std::optional<Obstacle> PartMasker::maskFields(const serdes::Part& part, const Outcome& outcome, qsizetype begin) {
    const bool masksAll = rules.root()->method.has_value();
    switch (outcome.format) {
    case Format::Avro:
    case Format::Protobuf:
        if (!outcome.schema || outcome.guessed || !outcome.problem.isEmpty())
            return std::nullopt;
        if (outcome.unusualIndexes && !fitsThroughout(*m_decoder, part, outcome, m_memory))
            return Obstacle::Damaged;
        return maskWithSchema(part, outcome, begin);
    case Format::Json:
        if ((outcome.id && !outcome.schema) || outcome.guessed) // Without its schema, the result might not be valid.
            return std::nullopt;
        return maskJsonPart(part, outcome);
    case Format::Connect:
        return maskTree(editable(part), {.isConnectEnvelope = true}, m_rewrite);
    case Format::MessagePack:
    case Format::Cbor:
        return maskSelfDescribing(part, outcome);
    case Format::Encoded: {
        const auto message = editable(part);
        if (!masksAll && (outcome.guessed || !message.value().isGroup()))
            return std::nullopt;
        return maskTree(message, {}, m_rewrite);
    }
    default:
        return std::nullopt;
    }
}

Obstacle PartMasker::maskWithSchema(const serdes::Part& part, const Outcome& outcome, qsizetype begin) {
    serdes::Framing framing = serdes::framingOf(part);
    const auto prefix = part.bytes.substr(0, static_cast<std::size_t>(framing.payload.begin));
    std::string unpacked;
    const bool isPacked = framing.compressed &&
                          serdes::inflateTo(unpacked, part.bytes.substr(prefix.size()), false, serdes::kUnpackedMax);
    if (isPacked) {
        framing.payload.bytes = unpacked;
        framing.payload.begin = 0;
        StartSink start;
        if (outcome.schema->walk(framing.payload, start))
            return Obstacle::Damaged;
        begin = start.begin;
    }
    if (begin < 0)
        return Obstacle::Damaged;

    Obstacle obstacle = Obstacle::Damaged;
    const auto remember = [&](int type) {
        if (obstacle == Obstacle::None && outcome.id && !framing.inHeaders && !framing.compressed)
            m_last = {std::string(part.bytes.substr(0, static_cast<std::size_t>(begin))), outcome.schema, type};
    };
    if (outcome.format == Format::Avro) {
        obstacle =
            maskAvro(static_cast<const serdes::AvroSchema&>(*outcome.schema), framing.payload.bytes, begin, m_rewrite);
        remember(-1);
    } else {
        const auto& types = static_cast<const serdes::ProtobufSchema&>(*outcome.schema).all();
        const auto type = types.byName.find(outcome.variant);
        // For a wrapper the decoder reports where its value begins, and other fields might come before that.
        constexpr qsizetype kIndexBytesMax = 2;
        if (type != types.byName.end() && (types.messages[static_cast<std::size_t>(type->second)].shape !=
                                               serdes::ProtobufMessage::Shape::Transparent ||
                                           begin <= framing.payload.begin + kIndexBytesMax))
            obstacle = maskProtobuf(types, type->second, framing.payload.bytes, begin, m_rewrite);
        // Without message indexes, the prefix would also fit messages of the file's other types.
        if (obstacle == Obstacle::None && begin > framing.payload.begin && !outcome.unusualIndexes &&
            types.messages[static_cast<std::size_t>(type->second)].shape == serdes::ProtobufMessage::Shape::Plain)
            remember(type->second);
    }
    if (isPacked) // qCompress puts four bytes before what zlib writes.
        m_result = std::string(prefix) + qCompress(QByteArray::fromStdString(m_result)).mid(4).toStdString();
    return obstacle;
}

Obstacle PartMasker::maskJsonPart(const serdes::Part& part, const Outcome& outcome) {
    if (outcome.schema && outcome.schema->kind() == serdes::SchemaKind::Json) {
        const auto& schema = static_cast<const serdes::JsonSchema&>(*outcome.schema);
        const auto& guide = m_guides.try_emplace(outcome.schema, schema, rules).first->second;
        if (!guide.isIndifferent())
            return maskTree(editable(part), {.guide = &guide}, m_rewrite);
    }
    if (serdes::mayBeEnvelope(part.bytes.substr(static_cast<std::size_t>(outcome.begin))))
        if (const auto message = editable(part); message.hasFields()) {
            // Conditions also look into the payload of what only resembles an envelope, and rules follow them there.
            // A payload that is masked as a whole is left to that rule, which an exception must not weaken.
            const auto& root = message.value();
            const RuleNode* payload = rules.member(rules.root(), "payload");
            const bool resembles = root.find("schema") != nullptr && root.find("payload") != nullptr;
            if ((!outcome.id && hasConnectSchema(root)) || (resembles && (payload == nullptr || !payload->method)))
                return maskTree(message, {.isConnectEnvelope = true}, m_rewrite);
        }
    return maskJson(part.bytes, outcome.begin, m_rewrite);
}

/// Nothing marks these formats. A guess counts if all bytes are read as a map whose names and texts are readable.
std::optional<Obstacle> PartMasker::maskSelfDescribing(const serdes::Part& part, const Outcome& outcome) {
    HintSink sink;
    const auto fault = outcome.format == Format::Cbor ? serdes::walkCbor(part.bytes, 0, sink)
                                                      : serdes::walkMessagePack(part.bytes, 0, sink);
    if (fault || (outcome.guessed && (outcome.id || !sink.isPlausible || !sink.hasNames)))
        return std::nullopt;
    return maskTree(editable(part), sink.hints, m_rewrite);
}

/// A rule for the whole key or value needs no fields.
bool PartMasker::maskWhole(const serdes::Part& part, const Outcome& outcome) {
    const RuleNode& root = *rules.root();
    if (!root.method)
        return false;
    const bool isScalar = outcome.format == Format::Number || outcome.format == Format::Uuid;
    if (isScalar && !outcome.pending && *root.method != Method::Remove)
        return maskTree(editable(part), {.isUuid = outcome.format == Format::Uuid}, m_rewrite) == Obstacle::None;
    // With its schema it would get another substitute, which readers could decode.
    if (outcome.id && *root.method != Method::Remove)
        return false;
    m_substitutes.metScalar(root);
    const bool isText = (outcome.format == Format::Text || outcome.format == Format::Xml) && serdes::isUtf8(part.bytes);
    m_result =
        isText ? m_substitutes.text(*root.method, part.bytes) : m_substitutes.bytes(*root.method, part.bytes, false);
    return true;
}

} // namespace models::masking
