#include "models/sql/exact_number.h"

#include <algorithm>
#include <charconv>

namespace models::sql {
namespace {

using WideUnits = ExactNumber::Wide;

constexpr int kExactScaleMax = 400;

/// It leaves out the smallest number, so that every result can be negated.
bool multiplyUnits(WideUnits& number, WideUnits by) {
    WideUnits negated = 0;
    return !__builtin_mul_overflow(number, by, &number) && !__builtin_sub_overflow(0, number, &negated);
}

bool addUnits(WideUnits& number, WideUnits addend) {
    WideUnits negated = 0;
    return !__builtin_add_overflow(number, addend, &number) && !__builtin_sub_overflow(0, number, &negated);
}

bool shiftUnits(WideUnits& number, int digits) {
    for (; digits > 0 && number != 0; --digits)
        if (!multiplyUnits(number, 10))
            return false;
    return true;
}

std::optional<ExactNumber> exactOf(WideUnits units, int scale) {
    if (std::abs(scale) > kExactScaleMax || !shiftUnits(units, -scale))
        return std::nullopt;
    return ExactNumber{units, std::max(scale, 0)};
}

} // namespace

std::optional<ExactNumber> ExactNumber::of(const Value& number) {
    if (number.kind == Value::Kind::Integer)
        return ExactNumber{number.integer, 0};
    const std::string digits = digitsOf(number);
    const auto mark = std::min(digits.find_first_of("eE"), digits.size());
    short exponent = 0;
    if (const auto rest = digits.find_first_not_of("eE+", mark);
        rest != std::string::npos &&
        std::from_chars(digits.data() + rest, digits.data() + digits.size(), exponent).ec != std::errc())
        return std::nullopt;
    Wide all = 0;
    for (const char c : std::string_view(digits).substr(0, mark))
        if (c != '-' && c != '.' && !(shiftUnits(all, 1) && addUnits(all, c - '0')))
            return std::nullopt;
    const auto point = digits.find('.');
    return exactOf(digits.starts_with('-') ? -all : all,
                   (point == std::string::npos ? 0 : static_cast<int>(mark - point) - 1) - exponent);
}

std::optional<ExactNumber> ExactNumber::plus(const ExactNumber& other) const {
    const int common = scale > other.scale ? scale : other.scale;
    Wide left = units, right = other.units;
    if (!shiftUnits(left, common - scale) || !shiftUnits(right, common - other.scale) || !addUnits(left, right))
        return std::nullopt;
    return ExactNumber{left, common};
}

std::optional<ExactNumber> ExactNumber::times(const ExactNumber& other) const {
    Wide product = units;
    return multiplyUnits(product, other.units) ? exactOf(product, scale + other.scale) : std::nullopt;
}

std::optional<ExactNumber> ExactNumber::remainder(const ExactNumber& other) const {
    const auto left = plus({0, other.scale}), right = other.plus({0, scale});
    return left && right ? exactOf(left->units % right->units, left->scale) : std::nullopt;
}

std::optional<ExactNumber> ExactNumber::rounded(int places, Rounding rounding) const {
    if (places >= scale)
        return *this;
    Wide kept = units;
    bool isInexact = false, isHalf = false;
    for (int digits = scale; digits > places; --digits, kept /= 10) {
        isInexact = isInexact || kept % 10 != 0;
        isHalf = std::abs(static_cast<int>(kept % 10)) >= 5;
    }
    const bool grows =
        rounding == Rounding::Nearest ? isHalf : isInexact && rounding == (units < 0 ? Rounding::Down : Rounding::Up);
    return exactOf(kept + (!grows ? 0 : units < 0 ? -1 : 1), places);
}

std::string ExactNumber::text() const {
    std::string digits;
    for (Wide rest = units; rest != 0 || std::ssize(digits) <= scale; rest /= 10)
        digits.insert(digits.begin(), static_cast<char>('0' + std::abs(static_cast<int>(rest % 10))));
    if (scale > 0)
        digits.insert(digits.end() - scale, '.');
    return units < 0 ? '-' + digits : digits;
}

} // namespace models::sql
