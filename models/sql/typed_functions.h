#pragma once
// The functions that typing.h writes into a query in place of SQLite's operators. `label` is the expression as the user
// wrote it, for the message. With `lenient`, a value of the wrong type gives NULL and a note instead of an error.
//
//     samsa_eq(a, b), _lt, _le, _gt, _ge       compareValues()
//     samsa_calculate(label, a, step, b, …)    arithmetic from left to right
//     samsa_number(x, label, lenient)          x as a number; try_number(x) gives NULL without a word
//     samsa_whole(x, label)                    the number x, if a 64-bit integer can hold it
//     samsa_truth(x, label, lenient)           x as a condition
//     samsa_ms(x, label, lenient)              a time, or a number since 1970 in any unit, as milliseconds
//     samsa_typed_time(x)                      typedTimeText() of a time that was calculated from a typed one
//     samsa_calendar(x, label, inSeconds)      a time as SQLite's date functions read it
//     samsa_round(x, places, rounding), samsa_abs(x), samsa_sum(x)    the same for decimals
//     samsa_canonical(x)                       canonical()
//     samsa_key(x, sortAs)                     appendSortKey()
//     samsa_note_null(x, label)                always NULL; if x is NULL, a note says that its row sorts first
//     samsa_pack(x, label, sortAs)             the key and x, for min() and max(); samsa_unpack(packed) is x again

#include "models/sql/functions.h"

namespace models::sql {

/// A step of samsa_calculate() is the operator's character plus any of these.
inline constexpr int kStepExact = 1 << 8;    ///< Doubles stand for decimals.
inline constexpr int kStepFraction = 1 << 9; ///< Integers stand for doubles.
inline constexpr int kStepTimes = 1 << 10;   ///< Both sides are times, even if they are numbers.
inline constexpr int kStepShift = 1 << 11;   ///< A number beside a time is milliseconds.
inline constexpr int kStepLenient = 1 << 12;
inline constexpr int kStepDays = 1 << 13;   ///< The difference of two times is in days, even if one is not a date.
inline constexpr int kStepDigits = 1 << 14; ///< Doubles count as their shortest digits, and the result is a double.

/// min() and max() leave out what is no Number or no Time. Digits are texts that are ordered by the number they spell.
enum class SortAs { Anything, Number, Time, Digits };

/// Also adds the collation of comparison.h. `findings` must outlive the connection.
void addTypedFunctions(const Connection& connection, Findings& findings);

using SqlFunction = void (*)(sqlite3_context*, int, sqlite3_value**);
/// For a name such as samsa_lt, it sets `function` and returns SQLITE_INDEX_CONSTRAINT_LT. For other names it returns
/// 0. The function's user data are the Findings.
int findComparison(std::string_view name, SqlFunction& function);

} // namespace models::sql
