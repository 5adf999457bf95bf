#include "models/sql/comparison.h"

#include "models/serdes/field_lookup.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace models::sql {
namespace {

using ValueKind = Value::Kind;

constexpr std::int64_t kNanosInSecond = 1'000'000'000;
constexpr std::string_view kTypedClockMark = "Z[typed ";

bool isLongNumberText(std::string_view text) {
    return text.size() > std::numeric_limits<double>::digits10 && serdes::isNumberText(text) &&
           exactDecimal(text).isLongNumber;
}

/// What a value means beside a number.
Value besideNumber(const Value& value) {
    if (const Value number = asNumber(value); number.kind != ValueKind::Null)
        return number;
    if (value.bytes == "true" || value.bytes == "false")
        return Value::of(value.bytes == "true" ? 1 : 0);
    const auto binary = value.kind == ValueKind::Blob ? serdes::numberInBytes(value.bytes) : std::nullopt;
    return binary ? Value::of(*binary) : Value();
}

std::partial_ordering compareNumbers(const Value& a, const Value& b) {
    constexpr double kExactBelow = 0x1p53;
    if (a.kind == b.kind && a.kind != ValueKind::Text)
        return a.kind == ValueKind::Real ? a.real <=> b.real : a.integer <=> b.integer;
    const double left = nearestDouble(a), right = nearestDouble(b);
    if (left != right || std::isinf(left) || (a.isNumber() && b.isNumber() && std::abs(left) < kExactBelow))
        return left <=> right;
    return serdes::compareNumberTexts(digitsOf(a), digitsOf(b));
}

void appendOrdered(std::string& to, std::int64_t number) {
    for (int shift = 56; shift >= 0; shift -= 8)
        to += static_cast<char>((static_cast<std::uint64_t>(number) ^ (1ULL << 63)) >> shift);
}

/// The sign, the position of the point and the digits. A negative number has the last two inverted.
void appendNumberKey(std::string& to, const Value& number) {
    const std::string text = digitsOf(number);
    const auto mark = std::min(text.find_first_of("eE"), text.size());
    const auto first = text.find_first_of("123456789");
    const bool isNegative = text.starts_with('-');
    to += first >= mark ? '1' : isNegative ? '0' : '2';
    if (first >= mark)
        return;
    int power = 0;
    std::from_chars(text.data() + std::min(text.find_first_not_of("eE+", mark), text.size()), text.data() + text.size(),
                    power);
    const auto point = std::min(text.find('.'), mark), last = text.find_last_of("123456789", mark);
    const std::size_t begin = to.size();
    appendOrdered(to, power + static_cast<std::int64_t>(point - first) + (first > point ? 1 : 0));
    for (std::size_t at = first; at <= last; ++at)
        if (at != point)
            to += text[at];
    to += '\0';
    for (std::size_t at = begin; isNegative && at < to.size(); ++at)
        to[at] = static_cast<char>(~to[at]);
}

} // namespace

int collateValues(std::string_view a, std::string_view b) {
    const auto order = compareValues(Value::ofText(a), Value::ofText(b));
    return std::is_lt(order) ? -1 : std::is_gt(order) ? 1 : 0;
}

std::partial_ordering compareValues(const Value& one, const Value& other) {
    if (one.isNumber() && other.isNumber())
        return compareNumbers(one, other);
    const Value a = typedTimeBeside(one, other), b = typedTimeBeside(other, one);
    if (a.kind == ValueKind::Null || b.kind == ValueKind::Null)
        return std::partial_ordering::unordered;
    const auto isTime = [](const Value& value) { return serdes::timeOf(value.bytes).has_value(); };
    if (const auto left = serdes::timeOf(a.bytes), right = serdes::timeOf(b.bytes); left && right)
        return *left <=> *right;
    if (const auto left = serdes::timeOfDayOf(a.bytes, 9),
        right = left ? serdes::timeOfDayOf(b.bytes, 9) : std::nullopt;
        right)
        return *left <=> *right;
    if (isTime(a) || isTime(b)) {
        constexpr std::size_t kEpochDigitsMin = 9; // Fewer digits in quotes are a year or a code.
        const Value& epoch = isTime(a) ? b : a;
        if ((epoch.isNumber() || epoch.bytes.size() >= kEpochDigitsMin) && asTime(epoch))
            return *asTime(a) <=> *asTime(b);
    }
    if (a.isNumber() || b.isNumber() || isLongNumberText(a.bytes) || isLongNumberText(b.bytes)) {
        const Value left = besideNumber(a), right = besideNumber(b);
        if (left.kind != ValueKind::Null && right.kind != ValueKind::Null)
            return compareNumbers(left, right);
        if (a.isNumber() || b.isNumber())
            return std::partial_ordering::unordered;
    }
    return a.bytes <=> b.bytes;
}

Value asNumber(const Value& value) {
    if (value.isNumber())
        return value;
    return value.kind == ValueKind::Text && serdes::isNumberText(value.bytes) ? exactDecimal(value.bytes) : Value();
}

std::optional<serdes::Time> asTime(const Value& value) {
    const Value number = asNumber(value);
    if (number.kind == ValueKind::Null)
        return serdes::timeOf(value.bytes);
    return number.kind == ValueKind::Integer ? serdes::timeOfEpoch(number.integer)
                                             : serdes::timeOfEpochReal(nearestDouble(number));
}

std::string isoText(const serdes::Time& time) {
    constexpr std::int64_t kSecondsInDay = 86'400;
    const std::int64_t days = time.seconds / kSecondsInDay - (time.seconds % kSecondsInDay < 0 ? 1 : 0);
    const int digits = time.nanos % 1000 != 0 ? 9 : time.nanos % 1'000'000 != 0 ? 6 : 3;
    const std::int64_t nanos = (time.seconds - days * kSecondsInDay) * kNanosInSecond + time.nanos;
    std::string text;
    serdes::appendDate(text, days);
    serdes::appendTimeOfDay(text += 'T', nanos / serdes::powerOfTen(9 - digits), digits);
    return text + 'Z';
}

std::string typedTimeText(const serdes::TypedTime& time, std::string_view clock) {
    std::string text = isoText(time.instant);
    if (time.instant != time.clock)
        text.append(kTypedClockMark.substr(1)).append(clock).append("]");
    return text;
}

Value typedTimeBeside(const Value& value, const Value& other) {
    const auto mark = value.bytes.ends_with(']') ? value.bytes.find(kTypedClockMark) : std::string_view::npos;
    if (mark == std::string_view::npos || asNumber(other).kind != ValueKind::Null || serdes::isZonedTime(other.bytes))
        return value;
    const auto clock = value.bytes.substr(mark + kTypedClockMark.size());
    return Value::ofText(clock.substr(0, clock.size() - 1));
}

Value canonical(const Value& value, std::string& room) {
    if (const auto time = serdes::timeOf(value.bytes))
        return Value::ofText(room = isoText(*time));
    const Value number = besideNumber(value);
    if (number.kind != ValueKind::Text)
        return number.kind == ValueKind::Null ? value : number;
    std::string_view digits = number.bytes;
    if (digits.contains('.') && digits.find_first_of("eE") == std::string_view::npos) {
        digits = digits.substr(0, digits.find_last_not_of('0') + 1);
        digits.remove_suffix(digits.ends_with('.') ? 1 : 0);
    }
    return exactDecimal(digits);
}

Value bucketOf(const Value& value) {
    constexpr double kWholeBelow = 0x1p63;
    std::string room;
    Value plain = canonical(value, room);
    if (plain.isLongNumber)
        plain = Value::ofReal(nearestDouble(plain));
    if (plain.kind == ValueKind::Real && (plain.real != std::trunc(plain.real) || std::abs(plain.real) >= kWholeBelow))
        return plain;
    // A whole number may equal a time, so both become nanoseconds.
    const auto time = asTime(plain.kind == ValueKind::Real ? Value::of(std::llround(plain.real)) : plain);
    return time ? Value::of(static_cast<std::int64_t>(static_cast<std::uint64_t>(time->seconds) * kNanosInSecond +
                                                      static_cast<std::uint64_t>(time->nanos)))
           : value.kind == ValueKind::Null ? value
                                           : Value::ofText(value.bytes);
}

void appendSortKey(std::string& to, const Value& value, bool isNumeric) {
    const bool isNumber = value.isNumber() || isNumeric || isLongNumberText(value.bytes);
    if (const Value number = isNumber ? asNumber(value) : Value(); number.kind != ValueKind::Null) {
        appendNumberKey(to, number);
    } else if (const auto time = serdes::timeOf(value.bytes)) {
        appendOrdered(to += '3', time->seconds);
        appendOrdered(to, time->nanos);
    } else {
        to += value.kind == ValueKind::Text ? '4' : '5';
        for (const char c : value.bytes)
            to += c == '\0' ? std::string_view("\0\1", 2) : std::string_view(&c, 1);
        to.append(2, '\0');
    }
}

} // namespace models::sql
