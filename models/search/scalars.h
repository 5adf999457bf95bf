#pragma once
// Inside models/search: how the two sides of a condition are converted and compared. Inline: it runs for every message.

#include "models/search/decimal.h"
#include "models/search/decoded_fields.h"
#include "models/search/text_finder.h"
#include "models/serdes/number_parse.h"

#include <charconv>
#include <cmath>

namespace models::search {

inline Scalar textScalar(std::string_view text) {
    Scalar scalar;
    scalar.kind = text.data() == nullptr ? Scalar::Kind::Null : Scalar::Kind::Text;
    scalar.text = text;
    return scalar;
}
inline Scalar integerScalar(Whole number) {
    Scalar scalar;
    scalar.kind = Scalar::Kind::Integer;
    scalar.integer = number;
    return scalar;
}

/// Bytes that are compared with a number are read as one.
inline Scalar asNumber(const Scalar& from) {
    if (from.kind != Scalar::Kind::Text)
        return from;
    if (const auto whole = wholeOf(from.text))
        return integerScalar(*whole);
    Scalar scalar;
    const char* end = from.text.data() + from.text.size();
    if (const auto [at, error] = std::from_chars(from.text.data(), from.text.data() + from.text.size(), scalar.number);
        error == std::errc() && at == end && !from.text.empty()) {
        scalar.kind = Scalar::Kind::Number;
        return scalar;
    }
    if (const auto binary = binaryNumber(from.text))
        return integerScalar(*binary);
    return from;
}

inline bool nothing(const Scalar& scalar) {
    return scalar.kind == Scalar::Kind::Missing || scalar.kind == Scalar::Kind::Null;
}

/// Text of a format without types as the number or truth that it spells, else as plain text.
inline Scalar typed(Scalar scalar) {
    if (!std::exchange(scalar.untyped, false))
        return scalar;
    const auto trimmed = QByteArrayView(scalar.text).trimmed();
    std::string_view word(trimmed.begin(), trimmed.end());
    if (word == "true" || word == "false")
        return {.kind = Scalar::Kind::Bool, .truth = word == "true", .text = {}};
    word.remove_prefix(word.starts_with('+') ? 1 : 0);
    Scalar number{.kind = Scalar::Kind::Number, .text = word};
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number.number);
    return error == std::errc() && end == word.data() + word.size() && std::isfinite(number.number) ? number : scalar;
}

/// Untyped text is compared as text only with text.
inline bool needsTypes(const Scalar& a, const Scalar& b) {
    return (a.untyped || b.untyped) && (a.kind != b.kind || a.untyped == b.untyped);
}

inline bool equal(const Scalar& a, const Scalar& b) {
    if (needsTypes(a, b))
        return equal(typed(a), typed(b));
    if (nothing(a) || nothing(b))
        return nothing(a) && nothing(b);
    if (a.kind == Scalar::Kind::Integer && b.kind == Scalar::Kind::Integer)
        return a.integer == b.integer;
    if (a.isNumber() && b.isNumber())
        return a.asNumber() == b.asNumber() && compareDigits(a, b) == 0;
    if (a.kind != b.kind)
        return false;
    return a.kind == Scalar::Kind::Text ? a.text == b.text : a.kind == Scalar::Kind::Bool && a.truth == b.truth;
}

/// The instant of an ISO 8601 time that ends in Z or an offset. Any other time has no known zone.
inline std::optional<serdes::Instant> zonedInstant(std::string_view text) {
    constexpr std::size_t kZoneFrom = std::string_view("2026-11-26T14:00").size();
    if (text.ends_with(']')) // Java adds the name of the zone.
        text = text.substr(0, text.rfind('['));
    if (text.size() <= kZoneFrom || text[4] != '-' || text.find_first_of("Z+-", kZoneFrom) == std::string_view::npos)
        return std::nullopt;
    return serdes::instantOf(text);
}

inline bool compare(Op op, const Scalar& a, const Scalar& b, const TextFinder* finder) {
    const auto ordered = [op](const auto& left, const auto& right) {
        switch (op) {
        case Op::Less:
            return left < right;
        case Op::LessEqual:
            return left <= right;
        case Op::Greater:
            return left > right;
        case Op::GreaterEqual:
            return left >= right;
        default:
            return false;
        }
    };
    const bool texts =
        (a.kind == Scalar::Kind::Text || a.kind == Scalar::Kind::Container) && b.kind == Scalar::Kind::Text;
    switch (op) {
    case Op::Equal:
    case Op::NotEqual:
        return equal(a, b); // the caller negates: none of several may be equal
    case Op::Contains:
        return texts && (finder != nullptr ? finder->isIn(a.text) : a.text.find(b.text) != std::string_view::npos);
    case Op::StartsWith:
        return texts && a.text.starts_with(b.text);
    case Op::EndsWith:
        return texts && a.text.ends_with(b.text);
    default:
        break;
    }
    if (needsTypes(a, b))
        return compare(op, typed(a), typed(b), finder);
    if (a.kind == Scalar::Kind::Integer && b.kind == Scalar::Kind::Integer)
        return ordered(a.integer, b.integer);
    if (a.isNumber() && b.isNumber())
        return a.asNumber() != b.asNumber() ? ordered(a.asNumber(), b.asNumber()) : ordered(compareDigits(a, b), 0);
    if (a.kind != Scalar::Kind::Text || b.kind != Scalar::Kind::Text)
        return false;
    const auto right = zonedInstant(b.text);
    if (const auto left = right ? zonedInstant(a.text) : std::nullopt; left && right)
        return ordered(std::pair(left->seconds, left->nanos), std::pair(right->seconds, right->nanos));
    return ordered(a.text, b.text);
}

} // namespace models::search
