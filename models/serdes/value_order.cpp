#include "models/serdes/value_order.h"

#include "embedded-broker/platform/real_number.h"
#include "models/base/moment.h"
#include "models/base/time_zone.h"
#include "models/base/typed_words.h"
#include "models/base/utc.h"
#include "models/serdes/number_parse.h"

#include <QRegularExpression>
#include <algorithm>
#include <array>
#include <cmath>

namespace models::serdes {
namespace {

constexpr std::int64_t kNanosPerSecond = 1'000'000'000;
/// As seconds this is the year 5138, and as milliseconds 1973.
constexpr std::int64_t kEpochSecondsBelow = 100'000'000'000;

/// A number is 0.DIGITS times ten to the power of `exponent`. Its digits may have a point among them, and zero has
/// none.
struct Significand {
    int sign = 0;
    std::int64_t exponent = 0;
    std::string_view digits = {};
};

std::size_t endOfDigits(std::string_view text, std::size_t at) {
    while (at < text.size() && text[at] >= '0' && text[at] <= '9')
        ++at;
    return at;
}

Significand significandOf(std::string_view number) {
    const std::size_t point = endOfDigits(number, number.starts_with('-') ? 1 : 0);
    const std::size_t end = point < number.size() && number[point] == '.' ? endOfDigits(number, point + 1) : point;
    const auto isZero = [number](std::size_t at) { return number[at] < '1'; }; // The sign and the point count, too.
    std::size_t first = 0;
    std::size_t last = end;
    while (first < last && isZero(first))
        ++first;
    while (first < last && isZero(last - 1))
        --last;
    if (first == last)
        return {};
    constexpr std::int64_t kPowerMax = 1LL << 40;
    std::int64_t power = 0;
    for (const char c : number.substr(end))
        if (c >= '0' && c <= '9')
            power = std::min(power * 10 + (c - '0'), kPowerMax);
    const auto shift = static_cast<std::int64_t>(point) - static_cast<std::int64_t>(first) + (first > point ? 1 : 0);
    return {number.starts_with('-') ? -1 : 1, shift + (number.substr(end).contains('-') ? -power : power),
            number.substr(first, last - first)};
}

std::strong_ordering compareSizes(const Significand& a, const Significand& b) {
    if (a.exponent != b.exponent)
        return a.exponent <=> b.exponent;
    std::size_t i = 0;
    std::size_t j = 0;
    for (; i < a.digits.size() && j < b.digits.size(); ++i, ++j) {
        i += a.digits[i] == '.' ? 1 : 0;
        j += b.digits[j] == '.' ? 1 : 0;
        if (a.digits[i] != b.digits[j])
            return a.digits[i] <=> b.digits[j];
    }
    return a.digits.size() - i <=> b.digits.size() - j;
}

std::int64_t epochUnitsPerSecond(double number) {
    const double size = std::abs(number) / kEpochSecondsBelow;
    if (size < 1)
        return size < 1e-3 ? 1000 : 1;
    return size < 1e3 ? 1000 : size < 1e6 ? 1'000'000 : kNanosPerSecond;
}

Time timeOfUnits(std::int64_t units, std::int64_t perSecond) {
    const std::int64_t rest = units % perSecond;
    return {units / perSecond - (rest < 0 ? 1 : 0),
            static_cast<std::int32_t>((rest < 0 ? rest + perSecond : rest) * (kNanosPerSecond / perSecond))};
}

/// Whether a text that parseMoment() reads means the same instant in every time zone.
bool needsNoZone(const QString& typed) {
    static const QRegularExpression zoneAtEnd(
        QStringLiteral(R"((?:z|utc|gmt|\]|(?::\d\d|[mtc]|\.\d+)\s*[+-][\d:]+)\s*$)"),
        QRegularExpression::CaseInsensitiveOption);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const bool isRelative = parseMoment(typed, nowMs + 1).value_or(0) == parseMoment(typed, nowMs).value_or(0) + 1;
    return isRelative || typed.contains(zoneAtEnd);
}

} // namespace

bool isNumberText(std::string_view text) {
    std::size_t at = text.starts_with('-') ? 1 : 0;
    const auto takeDigits = [&] {
        const std::size_t from = at;
        at = endOfDigits(text, at);
        return at > from;
    };
    const auto takeEither = [&](char one, char other) {
        const bool isThere = at < text.size() && (text[at] == one || text[at] == other);
        at += isThere ? 1 : 0;
        return isThere;
    };
    if (!takeDigits() || (takeEither('.', '.') && !takeDigits()))
        return false;
    if (takeEither('e', 'E')) {
        takeEither('+', '-');
        return takeDigits() && at == text.size();
    }
    return at == text.size();
}

std::strong_ordering compareNumberTexts(std::string_view a, std::string_view b) {
    const Significand left = significandOf(a);
    const Significand right = significandOf(b);
    if (left.sign != right.sign)
        return left.sign <=> right.sign;
    return left.sign < 0 ? compareSizes(right, left) : compareSizes(left, right);
}

double nearestReal(std::string_view number) {
    double nearest = 0;
    if (platform::realFromChars(number.data(), number.data() + number.size(), nearest).ec !=
        std::errc::result_out_of_range)
        return nearest;
    const Significand size = significandOf(number);
    return size.sign * (size.exponent > 0 ? HUGE_VAL : 0);
}

std::optional<Time> timeOf(std::string_view text) {
    constexpr std::size_t kDateSize = std::string_view("2026-11-26").size();
    if (text.size() < kDateSize || text[4] != '-' || text[7] != '-')
        return std::nullopt;
    if (text.back() == ']') { // Java adds the name of the zone to the offset.
        text = text.substr(0, text.rfind('['));
        if (text.find_first_of("Z+-", kDateSize) == std::string_view::npos)
            return std::nullopt;
    } else if (text.ends_with(" UTC")) { // Go writes "+0000 UTC", and BigQuery only the name.
        text.remove_suffix(4);
    }
    auto instant = instantOf(text);
    if (const auto space = instant ? 0 : text.rfind(' '); space > kDateSize && space != std::string_view::npos) {
        // Ruby and Go put a space before the offset.
        const auto offset = text.substr(space + 1);
        std::array<char, 48> joined{};
        if (text.size() > joined.size() || !(offset.starts_with('+') || offset.starts_with('-')))
            return std::nullopt;
        std::ranges::copy(offset, std::ranges::copy(text.substr(0, space), joined.begin()).out);
        instant = instantOf({joined.data(), text.size() - 1});
    }
    return instant ? std::optional(Time{instant->seconds, instant->nanos}) : std::nullopt;
}

Time timeOfEpoch(std::int64_t number) {
    return timeOfUnits(number, epochUnitsPerSecond(static_cast<double>(number)));
}

Time timeOfEpochReal(double number) {
    constexpr double kSecondsMax = 9e12;
    constexpr std::int64_t kMicrosPerSecond = 1'000'000; // A double has no finer digits for today's times.
    const double seconds = std::isnan(number) ? 0 : number / static_cast<double>(epochUnitsPerSecond(number));
    return timeOfUnits(std::llround(std::clamp(seconds, -kSecondsMax, kSecondsMax) * kMicrosPerSecond),
                       kMicrosPerSecond);
}

bool isZonedTime(std::string_view text) {
    constexpr std::size_t kClockBegins = std::string_view("2026-11-26T").size();
    return text.find_first_of("ZzU+-", kClockBegins) != std::string_view::npos && timeOf(text);
}

std::optional<TypedTime> typedTimeOf(std::string_view text) {
    if (const auto time = timeOf(text)) {
        if (isZonedTime(text))
            return TypedTime{*time, *time};
        const QDateTime clock = utcTime(time->seconds * 1000);
        const QDateTime local = zone::at(clock.date(), clock.time());
        if (!local.isValid())
            return std::nullopt;
        return TypedTime{{local.toSecsSinceEpoch(), time->nanos}, *time};
    }
    constexpr std::size_t kTypedBytesMax = 64;
    if (text.empty() || text.size() > kTypedBytesMax || isNumberText(text))
        return std::nullopt;
    const QString typed = QString::fromUtf8(text);
    const auto ms = parsePortableMoment(typed);
    if (!ms)
        return std::nullopt;
    const Time instant = timeOfUnits(*ms, 1000);
    const int offsetSeconds = needsNoZone(typed) ? 0 : zone::at(*ms).offsetFromUtc();
    return TypedTime{instant, {instant.seconds + offsetSeconds, instant.nanos}};
}

} // namespace models::serdes
