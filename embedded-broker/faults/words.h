#pragma once
// The small pieces of the language of faults: numbers, rates, lists and quoted words.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/time.h"

#include <vector>

namespace broker::faults {

using Words = std::vector<std::string>;

/// `what` names the number in the error: "--nth", "the partition".
Result<std::int64_t> parseNumber(std::string_view text, std::string_view what, std::int64_t min, std::int64_t max);
/// "2" or "2,3". The result is sorted, and has no broker twice.
Result<std::vector<NodeId>> parseBrokers(std::string_view text);
Result<NodeId> parseBroker(std::string_view text);
/// "1MB/s", "64KiB/s". Returns bytes per second.
Result<std::int64_t> parseRate(std::string_view text);
/// "0.02", "2%" or "1/50".
Result<double> parseChance(std::string_view text);

/// A word that parseDuration() reads back, to the millisecond: "250ms", "1.5s".
std::string durationWord(Duration duration);

/// Splits a line of a script at white space. Quotes keep a word together, and `#` begins a comment.
Result<Words> splitWords(std::string_view line);
/// The reverse of splitWords().
std::string joinWords(const Words& words);

/// "a, b or c", with `last` as "or".
std::string listOf(const Words& items, std::string_view last);
bool equalsIgnoringCase(std::string_view left, std::string_view right);

} // namespace broker::faults
