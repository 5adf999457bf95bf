#include "models/serdes/wrapped_fields.h"

#include "models/serdes/connect_json.h"
#include "models/serdes/decoder.h"
#include "models/serdes/text.h"

#include <QScopedValueRollback>
#include <array>
#include <bit>
#if defined(__x86_64__)
#include <immintrin.h>
#endif

namespace models::serdes {
namespace {

constexpr int kNestedFieldsMax = 4;

/// Ordinary words can look like base64, so this decodes the start and checks for JSON or a compression header.
bool beginsEncodedField(std::string_view text) {
    constexpr std::size_t kLookedAt = 12;
    if (!mayBeWrapped(text))
        return false;
    const auto start = text.substr(0, std::min(text.find_first_of("\"\\"), kLookedAt));
    const std::string bytes = anyBase64Bytes(start.substr(0, start.size() / 4 * 4)).value_or(std::string());
    const auto json = withoutLeadingSpace(bytes);
    return !bytes.empty() && (json.empty() || std::string_view("{[x(\x1f").contains(json[0]));
}

/// Whether the quote at this place opens an encoded field, or closes the name data_base64.
bool marksEncodedField(std::string_view json, std::size_t quote) {
    constexpr std::size_t kLookedAt = 64;
    return json.substr(0, quote).ends_with("data_base64") || beginsEncodedField(json.substr(quote + 1, kLookedAt));
}

#if defined(__x86_64__)
/// Each bit stands for one entry of kStarts. A table has the bits of the entries that allow a half of a byte.
struct StartTables {
    std::array<char, 16> firstLow{}, firstHigh{}, secondLow{}, secondHigh{};
};
constexpr StartTables kStartTables = [] {
    // The first letters of what mayBeWrapped() accepts as base64, each with the letters that may follow it.
    constexpr std::array<std::string_view, 8> kStarts{"eywJN", "Wwyz3", "IHC", "Cni", "DQ", "77", "H4", "KL"};
    StartTables tables;
    for (std::size_t entry = 0; entry < kStarts.size(); ++entry)
        for (std::size_t i = 0; i < kStarts.at(entry).size(); ++i) {
            const auto letter = static_cast<std::size_t>(static_cast<unsigned char>(kStarts.at(entry)[i]));
            (i == 0 ? tables.firstLow : tables.secondLow).at(letter % 16) |= static_cast<char>(1U << entry);
            (i == 0 ? tables.firstHigh : tables.secondHigh).at(letter / 16) |= static_cast<char>(1U << entry);
        }
    return tables;
}();

[[gnu::target("avx2")]] __m256i loadBytes(const char* at) {
    return _mm256_loadu_si256(reinterpret_cast<const __m256i*>(at));
}

[[gnu::target("avx2")]] __m256i entriesOf(__m256i bytes, const std::array<char, 16>& low,
                                          const std::array<char, 16>& high) {
    const __m256i lows = _mm256_broadcastsi128_si256(_mm_loadu_si128(reinterpret_cast<const __m128i*>(low.data())));
    const __m256i highs = _mm256_broadcastsi128_si256(_mm_loadu_si128(reinterpret_cast<const __m128i*>(high.data())));
    return _mm256_shuffle_epi8(lows, bytes) &
           _mm256_shuffle_epi8(highs, _mm256_srli_epi16(bytes, 4) & _mm256_set1_epi8(15));
}

/// Tests 32 places at a time, and moves `at` to the first place that it has not tested.
[[gnu::target("avx2")]] bool scanWithAvx2(std::string_view json, std::size_t& at) {
    constexpr std::size_t kWidth = sizeof(__m256i);
    for (; at + kWidth + 2 <= json.size(); at += kWidth) {
        const char* here = json.data() + at;
        const __m256i starts = entriesOf(loadBytes(here + 1), kStartTables.firstLow, kStartTables.firstHigh) &
                               entriesOf(loadBytes(here + 2), kStartTables.secondLow, kStartTables.secondHigh);
        const __m256i endsName = _mm256_cmpeq_epi8(loadBytes(here - 3), _mm256_set1_epi8('e')) &
                                 _mm256_cmpeq_epi8(loadBytes(here - 2), _mm256_set1_epi8('6'));
        const __m256i marks = _mm256_andnot_si256(_mm256_cmpeq_epi8(starts | endsName, _mm256_setzero_si256()),
                                                  _mm256_cmpeq_epi8(loadBytes(here), _mm256_set1_epi8('"')));
        for (auto mask = static_cast<std::uint32_t>(_mm256_movemask_epi8(marks)); mask != 0; mask &= mask - 1)
            if (marksEncodedField(json, at + static_cast<std::size_t>(std::countr_zero(mask))))
                return true;
    }
    return false;
}
#endif

} // namespace

bool mayHaveEncodedField(std::string_view json) {
    const auto scan = [json](std::size_t from, std::size_t to) {
        for (std::size_t at = from; (at = json.substr(0, to).find('"', at)) != std::string_view::npos; ++at)
            if (marksEncodedField(json, at))
                return true;
        return false;
    };
    constexpr std::size_t kHead = 3; // The wide scan looks back this far.
    std::size_t at = kHead;
#if defined(__x86_64__)
    if (__builtin_cpu_supports("avx2") != 0 && scanWithAvx2(json, at))
        return true;
#endif
    return scan(0, kHead) || scan(at, json.size());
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
