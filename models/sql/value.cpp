#include "models/sql/value.h"

#include "embedded-broker/platform/real_number.h"
#include "models/serdes/json_text.h"
#include "models/serdes/number_text.h"
#include "models/serdes/value_order.h"

#include <array>
#include <charconv>
#include <cmath>
#include <limits>

namespace models::sql {
namespace {

/// "12" for "-0.0120e5"
std::string significantDigits(std::string_view number) {
    std::string digits(number.substr(0, number.find_first_of("eE")));
    std::erase_if(digits, [](char c) { return c == '-' || c == '.'; });
    digits.erase(digits.find_last_not_of('0') + 1);
    return digits.erase(0, digits.find_first_not_of('0'));
}

/// Whether a program that had this double could have printed these digits.
bool isPrintedAs(double number, std::string_view text) {
    using Limits = std::numeric_limits<double>;
    if (text.size() <= Limits::digits10 + 1)
        return true;
    const std::string digits = significantDigits(text);
    if (digits.size() <= Limits::digits10)
        return true;
    if (digits.size() > Limits::max_digits10)
        return false;
    std::array<char, 32> printed{};
    const auto precision = static_cast<int>(digits.size()) - 1;
    const char* end =
        std::to_chars(printed.begin(), printed.end(), number, std::chars_format::scientific, precision).ptr;
    return significantDigits({printed.data(), end}) == digits;
}

} // namespace

Value exactNumber(std::string_view digits) {
    const char* end = digits.end();
    const std::size_t first = digits.starts_with('-') ? 1 : 0;
    if (first >= digits.size() || digits[first] < '0' || digits[first] > '9')
        return {};
    const Value asText{Value::Kind::Text, 0, 0, digits, true};
    std::int64_t whole = 0;
    if (const auto read = std::from_chars(digits.begin(), end, whole); read.ptr == end)
        return read.ec == std::errc() ? Value::of(whole) : asText;
    double real = 0;
    const auto read = platform::realFromChars(digits.begin(), end, real);
    if (read.ptr != end)
        return {};
    return read.ec == std::errc() && isPrintedAs(real, digits) ? Value::ofReal(real) : asText;
}

Value exactDecimal(std::string_view digits) {
    const Value number = exactNumber(digits);
    const bool isKept = number.kind != Value::Kind::Real || digits.size() <= std::numeric_limits<double>::digits10 ||
                        significantDigits(digitsOf(number)) == significantDigits(digits);
    return isKept ? number : Value{Value::Kind::Text, 0, 0, digits, true};
}

std::string digitsOf(const Value& number) {
    if (number.kind != Value::Kind::Real)
        return number.kind == Value::Kind::Integer ? std::to_string(number.integer) : std::string(number.bytes);
    if (std::isinf(number.real))
        return number.real < 0 ? "-1e999" : "1e999";
    // Without an exponent, a large double would be printed with all digits of its binary value.
    const auto format = std::abs(number.real) < 1e15 ? std::chars_format::general : std::chars_format::scientific;
    std::array<char, 32> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number.real, format).ptr};
}

double nearestDouble(const Value& number) {
    if (number.isNumber())
        return number.kind == Value::Kind::Real ? number.real : static_cast<double>(number.integer);
    return serdes::nearestReal(number.bytes);
}

void appendText(std::string& to, const Value& value) {
    if (value.kind == Value::Kind::Integer)
        to += std::to_string(value.integer);
    else if (value.kind == Value::Kind::Real)
        serdes::appendReal(to, value.real, false);
    else if (value.kind == Value::Kind::Text && serdes::isUtf8(value.bytes))
        to += value.bytes;
    else if (value.kind != Value::Kind::Null)
        serdes::appendBase64(to, value.bytes);
}

void appendJson(std::string& to, const Value& value) {
    if (value.kind == Value::Kind::Null) {
        to += "null";
    } else if (value.kind == Value::Kind::Integer || (value.kind == Value::Kind::Real && std::isfinite(value.real))) {
        appendText(to, value);
    } else {
        std::string text;
        appendText(text, value);
        serdes::appendJsonText(to, text);
    }
}

} // namespace models::sql
