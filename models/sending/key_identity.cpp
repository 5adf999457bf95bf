#include "models/sending/key_identity.h"

#include "models/sending/text.h"
#include "models/serdes/decode.h"
#include "models/serdes/encoder.h"
#include "models/serdes/json_value.h"

#include <algorithm>

namespace models::sending {
namespace {

/// Binary keys begin like an ID by chance, and each new ID costs a request to the registry.
constexpr std::size_t kKeySchemasMax = 50;
constexpr int kShownKeyCharacters = 80;

void sortMembers(serdes::JsonValue& value) {
    if (value.kind == serdes::JsonValue::Kind::Object)
        std::ranges::stable_sort(value.children, {}, &serdes::JsonValue::name);
    for (auto& child : value.children)
        sortMembers(child);
}

std::string_view viewOfKey(const QByteArray& key) {
    return {key.constData(), static_cast<std::size_t>(key.size())};
}

} // namespace

struct KeyIdentity::Decoded {
    serdes::SchemaPointer schema;
    QString record;
    serdes::JsonValue value = {};
};

KeyIdentity::KeyIdentity(std::shared_ptr<serdes::SchemaSource> schemas, const QString& topic, const QByteArray& example)
    : m_decoder({}, std::move(schemas), topic) {
    const auto decoded = decode(viewOfKey(example));
    m_problem.clear();
    if (!decoded)
        return;
    m_record = decoded->record;
    const auto kind = decoded->schema->kind();
    if (kind == serdes::SchemaKind::Json)
        return;
    const serdes::EncoderOptions options{.placement = serdes::IdPlacement::None,
                                         .message = kind == serdes::SchemaKind::Protobuf ? *m_record : QString()};
    m_encoder = serdes::Encoder::make(decoded->schema, options).value_or(nullptr);
}

std::optional<KeyIdentity::Decoded> KeyIdentity::decode(std::string_view key) {
    const serdes::Part part{key, true};
    const auto framing = serdes::framingOf(part);
    if (!framing.id || m_decoder.isWindowKey(part))
        return std::nullopt;
    const auto giveUp = [&] {
        if (m_problem.isEmpty() && !serdes::mayBeNumber(part, framing))
            m_problem = Text::tr("keys with schema ID %1 could not be decoded").arg(framing.id.text());
        return std::nullopt;
    };
    if (m_ids.size() >= kKeySchemasMax && !m_ids.contains(framing.id))
        return giveUp();
    m_ids.insert(framing.id);
    std::string json;
    const auto outcome = [&] {
        serdes::JsonWriter writer(json, serdes::JsonWriter::Style::Line, SIZE_MAX);
        return m_decoder.tell(part, writer, serdes::SchemaSource::Wait::Yes, &m_memory);
    }();
    if (!outcome.schema || outcome.guessed || !outcome.problem.isEmpty())
        return giveUp();
    if (!outcome.isTold())
        json = key.substr(static_cast<std::size_t>(outcome.begin));
    Decoded decoded{outcome.schema, serdes::recordName(outcome)};
    if (!serdes::readJson(QByteArray::fromStdString(json), &decoded.value))
        return giveUp();
    sortMembers(decoded.value);
    return decoded;
}

QByteArray KeyIdentity::of(std::string_view key) {
    const auto decoded = m_record ? decode(key) : std::nullopt;
    if (!decoded)
        return serdes::asByteArray(key);
    // No text begins like this, so a key without a schema is not mistaken for one that has one.
    const std::string prefix = "\xff\xfeschema " + decoded->record.toStdString();
    std::string identity = prefix + " encoded ";
    if (!m_encoder || decoded->record != *m_record || m_encoder->write(decoded->value, identity)) {
        identity = prefix + " json ";
        serdes::appendJson(identity, decoded->value);
    }
    return QByteArray::fromStdString(identity);
}

QString KeyIdentity::shown(const QByteArray& key) const {
    bool isPending = false;
    return m_decoder.preview({viewOfKey(key), true}, kShownKeyCharacters, &isPending);
}

} // namespace models::sending
