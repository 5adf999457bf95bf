#pragma once
// How values compare when SQLite's own order would be wrong: times by their instant, and numbers by their value,
// whether they are quoted or not. The rules are those of a search's conditions. Pure; any thread.

#include "models/serdes/value_order.h"
#include "models/sql/value.h"

namespace models::sql {

/// The collation for texts that may be times or long numbers.
inline constexpr const char* kValueCollation = "samsa_value";
int collateValues(std::string_view a, std::string_view b);

/// It is unordered for Null, and for a number and a text that is neither a number, a time, true nor false.
std::partial_ordering compareValues(const Value& a, const Value& b);

/// The number that a value is or spells, or Null. It may refer to the value's bytes.
Value asNumber(const Value& value);
/// The time that a text spells or that a number counts since 1970.
std::optional<serdes::Time> asTime(const Value& value);
/// A time in UTC, with as many digits as it needs but at least the milliseconds.
std::string isoText(const serdes::Time& time);

/// A time that was typed in a query, as a text for comparisons. If the user's time zone matters for it, the text is
/// that of its instant, followed by `clock` in brackets. It is meant for values that have no time zone themselves.
std::string typedTimeText(const serdes::TypedTime& time, std::string_view clock);
/// What `value` means beside `other`. That is the value itself, unless it is such a text.
Value typedTimeBeside(const Value& value, const Value& other);

/// The one spelling of a number, a time, true or false. It may refer to `room`.
Value canonical(const Value& value, std::string& room);
/// Values that compare as equal have the same bucket, so an index of buckets finds them.
Value bucketOf(const Value& value);
/// Appends bytes that sort as the value should: numbers, times, other texts, and then bytes. No key is the beginning of
/// another. A text of digits counts as a number if `isNumeric`, or if no number of SQLite could hold it.
void appendSortKey(std::string& to, const Value& value, bool isNumeric);

} // namespace models::sql
