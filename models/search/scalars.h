#pragma once
// Inside models/search: how the two sides of a condition are converted and compared. Inline: it runs for every message.

#include "embedded-broker/platform/real_number.h"
#include "models/search/decoded_fields.h"
#include "models/search/text_finder.h"
#include "models/serdes/field_lookup.h"

#include <cmath>
#include <compare>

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

/// A smaller number is not a time since 1970, but a count of days, for example.
inline constexpr double kEpochNumberMin = 1e8;

/// The number that all of a text spells.
std::optional<Scalar> numberInText(std::string_view text);

/// A key, a value or a header that is compared with a number is read as one.
inline Scalar asNumber(const Scalar& from) {
    if (from.kind != Scalar::Kind::Text || from.hasNumber)
        return from;
    if (const auto number = numberInText(from.text))
        return *number;
    const auto binary = serdes::numberInBytes(from.text);
    return binary ? integerScalar(*binary) : from;
}

/// The digits of a number that no double was printed as; else empty, so that 19.989999999999998 equals 19.99.
inline std::string_view beyondDouble(std::string_view token) {
    constexpr int kDigits = std::numeric_limits<double>::max_digits10;
    if (token.size() <= kDigits + 1)
        return {};
    const auto significant = token.substr(std::min(token.find_first_of("123456789"), token.size()));
    const bool more = std::ranges::count_if(significant, [](char c) { return c >= '0' && c <= '9'; }) > kDigits;
    return more ? token.substr(0, token.find_first_of(" \t\r\n")) : std::string_view();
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
    const auto [end, error] = platform::realFromChars(word.data(), word.data() + word.size(), number.number);
    if (error == std::errc::result_out_of_range)
        return numberInText(word).value_or(scalar);
    return error == std::errc() && end == word.data() + word.size() && std::isfinite(number.number) ? number : scalar;
}

/// As order(), for all that is not two plain numbers.
std::partial_ordering orderSlowly(const Scalar& a, const Scalar& b);

/// Numbers are ordered by value and times as times, however they are written. Values that cannot be compared are
/// unordered.
inline std::partial_ordering order(const Scalar& a, const Scalar& b) {
    if (a.isNumber() && b.isNumber() && !a.isTime && !b.isTime) {
        if (a.kind == Scalar::Kind::Integer && b.kind == Scalar::Kind::Integer)
            return a.integer <=> b.integer;
        if (const auto byDouble = a.asNumber() <=> b.asNumber(); std::is_neq(byDouble))
            return byDouble;
    }
    return orderSlowly(a, b);
}

inline bool equal(const Scalar& a, const Scalar& b) {
    if (nothing(a) || nothing(b))
        return nothing(a) && nothing(b);
    if (a.kind == Scalar::Kind::Text && b.constant != nullptr && !b.constant->time && !b.constant->timeOfDay)
        return a.text == b.text;
    return std::is_eq(order(a, b));
}

inline bool compare(Op op, const Scalar& a, const Scalar& b, const TextFinder* finder) {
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
    case Op::Less:
        return std::is_lt(order(a, b));
    case Op::LessEqual:
        return std::is_lteq(order(a, b));
    case Op::Greater:
        return std::is_gt(order(a, b));
    case Op::GreaterEqual:
        return std::is_gteq(order(a, b));
    default:
        return false;
    }
}

} // namespace models::search
