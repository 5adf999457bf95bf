#pragma once
// How times and numbers compare, whatever their spelling. Conditions and SQL both use these functions, so they agree.
// They allocate nothing, except typedTimeOf(). Any thread.

#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

namespace models::serdes {

/// Whether all of the text is a number, such as 12, -0.50, 007 or 1.5e3. A plus sign or a space makes it a text.
bool isNumberText(std::string_view text);
/// Compares two such texts exactly, with any number of digits.
std::strong_ordering compareNumberTexts(std::string_view a, std::string_view b);
/// The double that is nearest to such a text. It is infinite for 1e400, and zero for 1e-400.
double nearestReal(std::string_view number);

struct Time {
    std::int64_t seconds = 0; ///< Since 1970.
    std::int32_t nanos = 0;   ///< From 0 to 999,999,999.

    [[nodiscard]] std::int64_t epochMs() const { return seconds * 1000 + nanos / 1'000'000; }
    auto operator<=>(const Time&) const = default;
};

/// A time as messages hold it: an ISO 8601 date, which means its midnight, or a date and a clock with T or a space
/// between them. It is in UTC unless an offset follows. Most other texts are rejected at a glance.
std::optional<Time> timeOf(std::string_view text);
/// A number that is compared with a time counts seconds, milliseconds, microseconds or nanoseconds since 1970. Its size
/// tells which, as in models::epochMs(), but no digit is lost.
Time timeOfEpoch(std::int64_t number);
Time timeOfEpochReal(double number);
/// Whether the text is a time that timeOf() reads, and has an offset.
bool isZonedTime(std::string_view text);

struct TypedTime {
    Time instant;
    /// What a stored date, or a stored time without an offset, is compared with. Two clocks need no time zone, so this
    /// is the typed clock as timeOf() would read it. If the text has an offset or is relative, it is the instant.
    Time clock;
};
/// A time as people type it in a question: what timeOf() reads, and also "2 h ago" or "26.11.2026 14:00". Without an
/// offset it is in the user's time zone, as in every option. A number is not one. It is slow, so call it once for a
/// constant.
std::optional<TypedTime> typedTimeOf(std::string_view text);

} // namespace models::serdes
