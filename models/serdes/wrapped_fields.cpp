#include "models/serdes/wrapped_fields.h"

#include "models/serdes/connect_json.h"
#include "models/serdes/decoder.h"
#include "models/serdes/text.h"

#include <QScopedValueRollback>

namespace models::serdes {
namespace {

constexpr int kNestedFieldsMax = 4;

/// These are the first three bytes of a string that mayBeWrapped() accepts, or the end of "data_base64". It has no
/// branches, so that the compiler can test many places at once.
inline unsigned char mayBeginEncodedField(const char* at) {
    const auto is = [at](int i, char c) { return static_cast<unsigned char>(at[i] == c); };
    const auto isBrace = is(2, 'y') | is(2, 'w');
    return static_cast<unsigned char>(
        (is(0, '"') & ((is(1, 'e') & isBrace) | (is(1, 'W') & (isBrace | is(2, 'z') | is(2, '3'))) |
                       (is(1, 'H') & is(2, '4')) | (is(1, 'K') & is(2, 'L')))) |
        (is(0, 's') & is(1, 'e') & is(2, '6')));
}

} // namespace

bool mayHaveEncodedField(std::string_view json) {
    constexpr std::size_t kBlock = 64;
    for (std::size_t block = 0; block + 2 < json.size(); block += kBlock) {
        if (block + kBlock + 2 <= json.size()) {
            unsigned char any = 0;
            for (std::size_t i = 0; i < kBlock; ++i)
                any |= mayBeginEncodedField(json.data() + block + i);
            if (any == 0)
                continue;
        }
        for (std::size_t at = block; at < std::min(block + kBlock, json.size() - 2); ++at)
            if (json[at] == '"' ? mayBeWrapped(json.substr(at + 1)) : json.substr(at).starts_with("se64\""))
                return true;
    }
    return false;
}

std::optional<Unwrapped> FieldOpener::open(std::string_view field) {
    if (!mayHoldJson(field))
        return std::nullopt;
    if (m_depth >= kNestedFieldsMax || m_unpacked > kUnpackedMax) {
        m_problem = m_unpacked > kUnpackedMax
                        ? DecoderText::tr("Cannot decode this: %1.").arg(toText({Fault::Kind::Size}, 0))
                        : DecoderText::tr("The value is wrapped more than %1 times.").arg(kNestedFieldsMax);
        return std::nullopt;
    }
    Unwrapped inner = unwrap(field);
    if (!inner.problem.isEmpty()) {
        m_problem = inner.problem;
        m_unpacked += kUnpackedMax / kNestedFieldsMax; // It may have unpacked that much before it gave up.
        return std::nullopt;
    }
    if (inner.layers.empty() && !isJsonGroup(field))
        return std::nullopt;
    if (inner.layers.empty())
        inner.bytes = field;
    m_unpacked += inner.bytes.size();
    return inner;
}

std::optional<Unwrapped> FieldOpener::openJson(std::string_view field) {
    auto inner = open(field);
    return inner && (inner->layers.empty() || isJsonGroup(inner->bytes)) ? std::move(inner) : std::nullopt;
}

bool FieldOpener::walk(const Leaf& leaf, const ValueSpan& spot, Sink& sink) {
    const bool isText = leaf.kind == Leaf::Kind::Text || leaf.kind == Leaf::Kind::Bytes;
    const auto inner = isText ? openJson(leaf.text) : std::nullopt;
    if (!inner)
        return false;
    const QScopedValueRollback inside(m_depth, m_depth + 1);
    PlacedSink placed(sink, spot.begin, spot.end);
    return walkJson(inner->bytes, placed);
}

void FieldOpener::unfold(JsonValue& value) {
    const auto inner = value.kind == JsonValue::Kind::Text ? openJson(value.text) : std::nullopt;
    if (JsonValue read; inner && readJson(QByteArray::fromStdString(inner->bytes), &read))
        value = std::move(read).named(value.name);
    const QScopedValueRollback inside(m_depth, m_depth + (inner ? 1 : 0));
    for (auto& child : value.children)
        unfold(child);
}

} // namespace models::serdes
