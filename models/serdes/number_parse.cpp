#include "models/serdes/number_parse.h"

#include "embedded-broker/platform/real_number.h"
#include "models/serdes/number_text.h"

#include <QByteArray>
#include <algorithm>
#include <charconv>
#include <chrono>
#include <cmath>
#include <vector>

namespace models::serdes {
namespace {

__extension__ using Wide = __int128;
constexpr std::int64_t kExponentMax = 5'000;
constexpr std::int64_t kNanosInSecond = 1'000'000'000;

/// The number is `digits` times ten to the power of -`scale`. No zeros stand at either end.
struct Digits {
    bool negative = false;
    std::string digits = {};
    std::int64_t scale = 0;
};

std::optional<Digits> digitsOf(std::string_view number) {
    Digits found;
    std::size_t at = 0;
    if (at < number.size() && number[at] == '-') {
        found.negative = true;
        ++at;
    }
    bool any = false, point = false;
    for (; at < number.size() && number[at] != 'e' && number[at] != 'E'; ++at) {
        if (number[at] == '.' && !point) {
            point = true;
            continue;
        }
        if (number[at] < '0' || number[at] > '9')
            return std::nullopt;
        any = true;
        found.scale += point ? 1 : 0;
        if (!found.digits.empty() || number[at] != '0')
            found.digits += number[at];
    }
    if (!any)
        return std::nullopt;
    if (at < number.size()) {
        const auto* first = number.data() + at + 1;
        const auto* const last = number.data() + number.size();
        first += first < last && *first == '+' ? 1 : 0;
        std::int64_t exponent = 0;
        const auto read = std::from_chars(first, last, exponent);
        if (read.ec != std::errc() || read.ptr != last || exponent > kExponentMax || exponent < -kExponentMax)
            return std::nullopt;
        found.scale -= exponent;
    }
    while (!found.digits.empty() && found.digits.back() == '0') {
        found.digits.pop_back();
        --found.scale;
    }
    if (found.digits.empty())
        return Digits{};
    return found;
}

/// The digits of number * 10^scale; none: it has more.
std::optional<std::string> wholeOf(const Digits& number, std::int64_t scale) {
    if (number.digits.empty())
        return "0";
    if (number.scale > scale)
        return std::nullopt;
    return number.digits + std::string(static_cast<std::size_t>(scale - number.scale), '0');
}

template <class T>
std::optional<T> plain(std::string_view digits) {
    T value{};
    std::from_chars_result read{};
    if constexpr (std::is_same_v<T, double>)
        read = platform::realFromChars(digits.data(), digits.data() + digits.size(), value);
    else
        read = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return read.ec == std::errc() && read.ptr == digits.data() + digits.size() && !digits.empty() ? std::optional(value)
                                                                                                  : std::nullopt;
}

/// So many digits at the front, which go.
std::optional<int> take(std::string_view& text, std::size_t least, std::size_t most) {
    std::size_t count = 0;
    while (count < text.size() && count < most && text[count] >= '0' && text[count] <= '9')
        ++count;
    if (count < least)
        return std::nullopt;
    const auto number = plain<int>(text.substr(0, count));
    text.remove_prefix(count);
    return number;
}

bool take(std::string_view& text, char c) {
    if (!text.starts_with(c))
        return false;
    text.remove_prefix(1);
    return true;
}

/// ".123" as nanoseconds; 0 where there is none.
std::optional<std::int64_t> takeFraction(std::string_view& text) {
    if (!take(text, '.'))
        return 0;
    std::int64_t nanos = 0;
    int digits = 0;
    for (; !text.empty() && text[0] >= '0' && text[0] <= '9'; text.remove_prefix(1), ++digits) {
        if (digits < 9)
            nanos = nanos * 10 + (text[0] - '0');
        else if (text[0] != '0')
            return std::nullopt;
    }
    for (int i = digits; i < 9; ++i)
        nanos *= 10;
    return digits > 0 ? std::optional(nanos) : std::nullopt;
}

std::optional<std::int64_t> takeDate(std::string_view& text) {
    using namespace std::chrono;
    const bool negative = take(text, '-');
    const auto y = take(text, 4, 6);
    if (!y || !take(text, '-'))
        return std::nullopt;
    const auto m = take(text, 2, 2);
    if (!m || !take(text, '-'))
        return std::nullopt;
    const auto d = take(text, 2, 2);
    if (!d || *y > 32'767)
        return std::nullopt;
    const year_month_day date{year{negative ? -*y : *y}, month{static_cast<unsigned>(*m)},
                              day{static_cast<unsigned>(*d)}};
    return date.ok() ? std::optional<std::int64_t>(sys_days{date}.time_since_epoch().count()) : std::nullopt;
}

/// "14:05", with seconds and their fraction where they are there.
std::optional<Instant> takeTime(std::string_view& text) {
    const auto hours = take(text, 1, 2);
    if (!hours || *hours > 23 || !take(text, ':'))
        return std::nullopt;
    const auto minutes = take(text, 2, 2);
    if (!minutes || *minutes > 59)
        return std::nullopt;
    Instant time{*hours * 3600LL + *minutes * 60LL, 0};
    if (!take(text, ':'))
        return time;
    const auto seconds = take(text, 2, 2);
    if (!seconds || *seconds > 59)
        return std::nullopt;
    const auto nanos = takeFraction(text);
    if (!nanos)
        return std::nullopt;
    time.seconds += *seconds;
    time.nanos = static_cast<std::int32_t>(*nanos);
    return time;
}

std::optional<std::int64_t> unitsOf(const Instant& time, int digits) {
    const std::int64_t nanosInUnit = kNanosInSecond / powerOfTen(digits);
    if (time.nanos % nanosInUnit != 0)
        return std::nullopt;
    const Wide units = static_cast<Wide>(time.seconds) * powerOfTen(digits) + time.nanos / nanosInUnit;
    return units > INT64_MAX || units < INT64_MIN ? std::nullopt : std::optional(static_cast<std::int64_t>(units));
}

} // namespace

std::optional<std::int64_t> integerOf(std::string_view number) {
    if (const auto simple = plain<std::int64_t>(number))
        return simple;
    const auto found = digitsOf(number);
    const auto whole = found ? wholeOf(*found, 0) : std::nullopt;
    return whole ? plain<std::int64_t>(found->negative ? '-' + *whole : *whole) : std::nullopt;
}

std::optional<std::uint64_t> unsignedOf(std::string_view number) {
    const auto found = digitsOf(number);
    const auto whole = found && !found->negative ? wholeOf(*found, 0) : std::nullopt;
    return whole ? plain<std::uint64_t>(*whole) : std::nullopt;
}

std::optional<double> realOf(std::string_view number) {
    if (number == "NaN")
        return std::nan("");
    if (number == "Infinity" || number == "-Infinity")
        return number[0] == '-' ? -HUGE_VAL : HUGE_VAL;
    if (!digitsOf(number))
        return std::nullopt;
    return plain<double>(number);
}

std::optional<float> singleOf(std::string_view number) {
    const auto real = realOf(number);
    if (!real || !std::isfinite(*real))
        return real ? std::optional(static_cast<float>(*real)) : std::nullopt;
#ifdef __cpp_lib_to_chars
    return plain<float>(number); // not by way of a double, which would round twice
#else
    const auto wide = plain<double>(number); // Apple's library cannot read a float.
    const auto narrow = static_cast<float>(wide.value_or(0));
    return wide && std::isfinite(narrow) && (narrow != 0 || *wide == 0) ? std::optional(narrow) : std::nullopt;
#endif
}

int decimalsOf(std::string_view number) {
    const auto found = digitsOf(number);
    return found && !found->digits.empty() ? static_cast<int>(std::max<std::int64_t>(0, found->scale)) : 0;
}

int writtenDecimalsOf(std::string_view number) {
    const auto point = number.find('.');
    const bool plain = point != std::string_view::npos && number.find_first_of("eE") == std::string_view::npos;
    return plain ? static_cast<int>(number.size() - point - 1) : decimalsOf(number);
}

int precisionOf(std::string_view number) {
    const auto found = digitsOf(number);
    return found ? static_cast<int>(static_cast<std::int64_t>(found->digits.size()) +
                                    std::max<std::int64_t>(0, -found->scale))
                 : 0;
}

std::optional<std::string> decimalBytes(std::string_view number, int scale) {
    const auto found = digitsOf(number);
    const auto whole = found ? wholeOf(*found, scale) : std::nullopt;
    if (!whole)
        return std::nullopt;
    std::vector<unsigned char> bytes; // the lowest first
    for (const char digit : *whole) {
        unsigned carry = static_cast<unsigned>(digit - '0');
        for (auto& byte : bytes) {
            carry += byte * 10U;
            byte = static_cast<unsigned char>(carry);
            carry >>= 8;
        }
        if (carry > 0)
            bytes.push_back(static_cast<unsigned char>(carry));
    }
    if (found->negative) {
        bool carry = true;
        for (auto& byte : bytes) {
            byte = static_cast<unsigned char>(~byte + (carry ? 1 : 0));
            carry = carry && byte == 0;
        }
    }
    // The highest bit is the sign.
    if (bytes.empty() || (bytes.back() >= 0x80) != found->negative)
        bytes.push_back(found->negative ? 0xFF : 0);
    while (bytes.size() > 1 && ((bytes.back() == 0 && bytes[bytes.size() - 2] < 0x80) ||
                                (bytes.back() == 0xFF && bytes[bytes.size() - 2] >= 0x80)))
        bytes.pop_back();
    return std::string(bytes.rbegin(), bytes.rend());
}

std::optional<std::int64_t> dateOf(std::string_view text) {
    const auto days = takeDate(text);
    return text.empty() ? days : std::nullopt;
}

std::optional<std::int64_t> timeOfDayOf(std::string_view text, int digits) {
    const auto time = takeTime(text);
    return time && text.empty() ? unitsOf(*time, digits) : std::nullopt;
}

std::optional<Instant> instantOf(std::string_view text) {
    const auto days = takeDate(text);
    if (!days)
        return std::nullopt;
    Instant instant{*days * 86'400, 0};
    if (text.empty())
        return instant;
    if (!take(text, 'T') && !take(text, ' '))
        return std::nullopt;
    const auto time = takeTime(text);
    if (!time)
        return std::nullopt;
    instant.seconds += time->seconds;
    instant.nanos = time->nanos;
    if (text.empty() || text == "Z")
        return instant;
    const bool west = text[0] == '-';
    if (!take(text, '+') && !take(text, '-'))
        return std::nullopt;
    const auto hours = take(text, 2, 2);
    const auto minutes = take(text, ':') || !text.empty() ? take(text, 2, 2) : 0;
    if (!hours || !minutes || !text.empty())
        return std::nullopt;
    instant.seconds -= (west ? -1 : 1) * (*hours * 3600LL + *minutes * 60LL);
    return instant;
}

std::optional<std::int64_t> timestampOf(std::string_view text, int digits) {
    const auto instant = instantOf(text);
    return instant ? unitsOf(*instant, digits) : std::nullopt;
}

std::optional<Duration> durationOf(std::string_view text) {
    if (!take(text, 'P') || text.empty())
        return std::nullopt;
    Duration duration;
    bool time = false;
    while (!text.empty()) {
        if (!time && take(text, 'T')) {
            time = true;
            if (text.empty())
                return std::nullopt;
            continue;
        }
        std::size_t count = 0;
        while (count < text.size() && text[count] >= '0' && text[count] <= '9')
            ++count;
        const auto number = plain<std::uint32_t>(text.substr(0, count));
        if (!number)
            return std::nullopt;
        text.remove_prefix(count);
        const auto nanos = takeFraction(text);
        if (!nanos || (*nanos != 0 && !(time && text == "S")) || *nanos % 1'000'000 != 0)
            return std::nullopt;
        std::uint64_t milliseconds = duration.milliseconds;
        if (!time && take(text, 'M'))
            duration.months = *number;
        else if (!time && take(text, 'D'))
            duration.days = *number;
        else if (time && take(text, 'H'))
            milliseconds += *number * 3'600'000ULL;
        else if (time && take(text, 'M'))
            milliseconds += *number * 60'000ULL;
        else if (time && take(text, 'S'))
            milliseconds += *number * 1'000ULL + static_cast<std::uint64_t>(*nanos / 1'000'000);
        else
            return std::nullopt;
        if (milliseconds > UINT32_MAX)
            return std::nullopt;
        duration.milliseconds = static_cast<std::uint32_t>(milliseconds);
    }
    return duration;
}

std::optional<Instant> secondsOf(std::string_view text) {
    const bool negative = take(text, '-');
    std::size_t count = 0;
    while (count < text.size() && text[count] >= '0' && text[count] <= '9')
        ++count;
    const auto seconds = plain<std::int64_t>(text.substr(0, count));
    if (!seconds)
        return std::nullopt;
    text.remove_prefix(count);
    const auto nanos = takeFraction(text);
    if (!nanos || text != "s")
        return std::nullopt;
    return Instant{negative ? -*seconds : *seconds, static_cast<std::int32_t>(negative ? -*nanos : *nanos)};
}

std::optional<std::string> uuidBytes(std::string_view text) {
    std::string digits;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool dash = text.size() == 36 && (i == 8 || i == 13 || i == 18 || i == 23);
        if (dash ? text[i] != '-' : std::isxdigit(static_cast<unsigned char>(text[i])) == 0)
            return std::nullopt;
        if (!dash)
            digits += text[i];
    }
    return digits.size() == 32 ? std::optional(QByteArray::fromHex(QByteArray::fromStdString(digits)).toStdString())
                               : std::nullopt;
}

std::optional<std::string> base64Bytes(std::string_view text) {
    const auto decoded =
        QByteArray::fromBase64Encoding(QByteArray(text.data(), static_cast<qsizetype>(text.size())),
                                       QByteArray::Base64Encoding | QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional((*decoded).toStdString()) : std::nullopt;
}

} // namespace models::serdes
