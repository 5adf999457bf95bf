#include "models/search/scalars.h"

#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <fmt/format.h>

namespace models::search {
namespace {

using Order = std::partial_ordering;

/// Orders two numbers that are equal as doubles. A double has no further digits, so it differs only from a number that
/// no double was printed as.
Order orderByDigits(const Scalar& a, const Scalar& b) {
    const auto isDouble = [](const Scalar& each) { return each.kind == Scalar::Kind::Number && each.text.empty(); };
    const auto digitsOf = [&](const Scalar& each) {
        std::string digits =
            each.kind == Scalar::Kind::Integer ? fmt::format("{}", each.integer) : std::string(each.text);
        if (isDouble(each))
            serdes::appendReal(digits, each.number, false);
        return digits;
    };
    const auto isLikeDouble = [](const Scalar& each) { return beyondDouble(each.text).empty(); };
    if ((isDouble(a) && isLikeDouble(b)) || (isDouble(b) && isLikeDouble(a)))
        return Order::equivalent;
    const std::string left = digitsOf(a);
    const std::string right = digitsOf(b);
    return serdes::isNumberText(left) && serdes::isNumberText(right) ? Order(serdes::compareNumberTexts(left, right))
                                                                     : Order::equivalent;
}

serdes::Time epochTimeOf(const Scalar& number) {
    const bool fits =
        number.kind == Scalar::Kind::Integer && number.integer == static_cast<std::int64_t>(number.integer);
    return fits ? serdes::timeOfEpoch(static_cast<std::int64_t>(number.integer))
                : serdes::timeOfEpochReal(number.asNumber());
}

std::optional<serdes::Time> timeInText(const Scalar& text) {
    if (text.constant == nullptr)
        return serdes::timeOf(text.text);
    return text.constant->time ? std::optional(text.constant->time->instant) : std::nullopt;
}

/// If one side is a literal, it is `b`.
Order orderTexts(const Scalar& a, const Scalar& b) {
    if (const auto right = timeInText(b)) {
        if (const auto left = timeInText(a)) {
            const bool comparesClocks = b.constant != nullptr && a.constant == nullptr && !serdes::isZonedTime(a.text);
            return *left <=> (comparesClocks ? b.constant->time->clock : *right);
        }
        const auto number = b.constant != nullptr ? numberInText(a.text) : std::nullopt;
        if (number && number->asNumber() >= kEpochNumberMin)
            return epochTimeOf(*number) <=> *right;
    }
    if (b.constant != nullptr && b.constant->timeOfDay)
        if (const auto left = serdes::timeOfDayOf(a.text, 9))
            return *left <=> *b.constant->timeOfDay;
    return a.text <=> b.text;
}

Order orderTextAndNumber(const Scalar& text, const Scalar& number) {
    const bool meansOwnNumber = text.hasNumber && !number.isTime && std::abs(number.asNumber()) < kEpochNumberMin;
    if (const auto time = meansOwnNumber ? std::nullopt : timeInText(text))
        return *time <=> epochTimeOf(number);
    auto spelled = text.hasNumber             ? integerScalar(text.integer)
                   : text.constant != nullptr ? text.constant->number
                                              : numberInText(text.text);
    if (spelled && spelled->kind == Scalar::Kind::Number)
        spelled->text = text.text;
    return spelled ? order(*spelled, number) : Order::unordered;
}

/// As in SQL, true is 1 and false is 0.
Order orderBoolAndOther(const Scalar& truth, const Scalar& other) {
    if (other.isNumber())
        return order(integerScalar(truth.truth ? 1 : 0), other);
    if (other.kind == Scalar::Kind::Bool)
        return truth.truth <=> other.truth;
    const bool isWord = other.kind == Scalar::Kind::Text && (other.text == "true" || other.text == "false");
    return isWord ? Order(truth.truth <=> (other.text == "true")) : Order::unordered;
}

} // namespace

std::optional<Whole> wholeOf(std::string_view text) {
    constexpr std::size_t kDigitsMax = 38;
    const bool negative = text.starts_with('-');
    text.remove_prefix(negative ? 1 : 0);
    if (text.empty() || text.size() > kDigitsMax)
        return std::nullopt;
    Whole number = 0;
    for (const char c : text) {
        if (c < '0' || c > '9')
            return std::nullopt;
        number = number * 10 + (c - '0');
    }
    return negative ? -number : number;
}

std::optional<Scalar> numberInText(std::string_view text) {
    if (const auto whole = wholeOf(text))
        return integerScalar(*whole);
    if (!serdes::isNumberText(text))
        return std::nullopt;
    return Scalar{.kind = Scalar::Kind::Number, .number = serdes::nearestReal(text), .text = text};
}

Order orderSlowly(const Scalar& a, const Scalar& b) {
    using Kind = Scalar::Kind;
    // Text of a format without types is compared as text only with text.
    if ((a.untyped || b.untyped) && (a.kind != b.kind || a.untyped == b.untyped))
        return order(typed(a), typed(b));
    if (a.isNumber() && b.isNumber())
        return a.isTime || b.isTime ? Order(epochTimeOf(a) <=> epochTimeOf(b)) : orderByDigits(a, b);
    if (a.kind == Kind::Bool || b.kind == Kind::Bool)
        return a.kind == Kind::Bool ? orderBoolAndOther(a, b) : 0 <=> orderBoolAndOther(b, a);
    if (a.kind == Kind::Text && b.kind == Kind::Text)
        return a.constant == nullptr ? orderTexts(a, b) : 0 <=> orderTexts(b, a);
    if (a.kind == Kind::Text && b.isNumber())
        return orderTextAndNumber(a, b);
    return a.isNumber() && b.kind == Kind::Text ? 0 <=> orderTextAndNumber(b, a) : Order::unordered;
}

} // namespace models::search
