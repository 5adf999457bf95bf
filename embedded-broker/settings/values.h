#pragma once
// One value of one setting: read as Kafka reads it, refused in its words.

#include "embedded-broker/base/error.h"
#include "embedded-broker/settings/setting.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace broker::settings {

/// The value as Kafka writes it once it is read: " +05" of a number is "5", "delete, compact" of a list
/// "delete,compact". What is stored and handed on has this form, so that nobody behind has to know the others. Else
/// Kafka's sentence: "Invalid value x for configuration y: ...".
Result<std::string> readValue(const Setting& setting, std::string_view given);

/// The same for a file, a command line or a person: "num.partitions must be a whole number of at least 1, not "x"."
/// Also refuses what Kafka takes and this engine cannot keep, such as a Java class that guards something, with the
/// reason.
Result<std::string> readGiven(const Setting& setting, std::string_view given);

/// "a whole number of at least 1", "one of a, b", "true or false".
[[nodiscard]] std::string expected(const Setting& setting);
/// Empty, or what readGiven() takes of it and why: "only false: there is no tiered storage".
[[nodiscard]] std::string onlyHere(const Setting& setting);

[[nodiscard]] std::optional<std::int64_t> wholeNumber(std::string_view text);
[[nodiscard]] std::optional<double> decimalNumber(std::string_view text);
/// ISO 8601 as Java's Duration reads it, not negative: P1D, PT2H30M, PT4.5S.
[[nodiscard]] std::optional<std::int64_t> isoDurationMs(std::string_view text);
/// Elements of a list, trimmed; an empty text has none. "a," has an empty second one.
[[nodiscard]] std::vector<std::string> splitList(std::string_view value);
[[nodiscard]] std::string joinList(const std::vector<std::string>& elements);

} // namespace broker::settings
