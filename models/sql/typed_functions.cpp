#include "models/sql/typed_functions.h"

#include "models/serdes/number_parse.h"
#include "models/sql/comparison.h"
#include "models/sql/exact_number.h"
#include "models/sql/text.h"

#include <array>
#include <cmath>
#include <cstring>
#include <span>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr std::int64_t kNanosInMs = 1'000'000, kMsInDay = 86'400'000;
constexpr std::size_t kDateBytes = std::string_view("2026-11-26").size();

/// One call of a function.
struct TypedCall {
    sqlite3_context* context;
    std::span<sqlite3_value*> arguments;

    [[nodiscard]] Value operator[](std::size_t i) const { return valueOf(arguments[i]); }
    [[nodiscard]] int flag(std::size_t i) const { return sqlite3_value_int(arguments[i]); }
    [[nodiscard]] QString label(std::size_t i) const { return QString::fromUtf8((*this)[i].bytes); }
    [[nodiscard]] Findings& findings() const { return *static_cast<Findings*>(sqlite3_user_data(context)); }

    void give(const Value& value) const {
        findings().hasLongNumbers |= value.isLongNumber;
        setResult(context, value);
    }
    void refuse(const QString& why) const { sqlite3_result_error(context, why.toUtf8().constData(), -1); }
    void reject(Doubt::Kind kind, std::size_t labelAt, bool isLenient) const {
        const Doubt doubt{kind, std::string((*this)[labelAt].bytes)};
        if (isLenient)
            findings().doubts.insert(doubt);
        else
            refuse(doubt.refusal());
    }
};

template <void (*kBody)(const TypedCall&)>
void typedFunction(sqlite3_context* context, int count, sqlite3_value** arguments) {
    if (count > 0 && sqlite3_value_type(arguments[0]) != SQLITE_NULL)
        kBody({context, {arguments, static_cast<std::size_t>(count)}});
}

template <int kOperator>
void compareCall(const TypedCall& call) {
    const Value right = call[1];
    if (right.kind == Value::Kind::Null)
        return;
    const auto order = compareValues(call[0], right);
    if (order == std::partial_ordering::unordered && kOperator != SQLITE_INDEX_CONSTRAINT_EQ)
        call.findings().doubts.insert({Doubt::Kind::Unordered});
    sqlite3_result_int(call.context, kOperator == SQLITE_INDEX_CONSTRAINT_EQ   ? std::is_eq(order)
                                     : kOperator == SQLITE_INDEX_CONSTRAINT_LT ? std::is_lt(order)
                                     : kOperator == SQLITE_INDEX_CONSTRAINT_LE ? std::is_lteq(order)
                                     : kOperator == SQLITE_INDEX_CONSTRAINT_GT ? std::is_gt(order)
                                                                               : std::is_gteq(order));
}

struct ComparisonFunction {
    const char* name;
    int constraint;
    SqlFunction function;
};
template <int kOperator>
constexpr ComparisonFunction comparisonNamed(const char* name) {
    return {name, kOperator, typedFunction<compareCall<kOperator>>};
}
constexpr std::array kComparisonFunctions{
    comparisonNamed<SQLITE_INDEX_CONSTRAINT_EQ>("samsa_eq"), comparisonNamed<SQLITE_INDEX_CONSTRAINT_LT>("samsa_lt"),
    comparisonNamed<SQLITE_INDEX_CONSTRAINT_LE>("samsa_le"), comparisonNamed<SQLITE_INDEX_CONSTRAINT_GT>("samsa_gt"),
    comparisonNamed<SQLITE_INDEX_CONSTRAINT_GE>("samsa_ge")};

/// A calculation also takes " 12" and "+12".
Value operandOf(Value value) {
    if (value.kind == Value::Kind::Text) {
        const auto trimmed = QByteArrayView(value.bytes).trimmed();
        value.bytes = {trimmed.begin() + (trimmed.startsWith('+') ? 1 : 0), trimmed.end()};
    }
    return asNumber(value);
}

Value msOf(std::int64_t seconds, std::int64_t nanos) {
    return nanos % kNanosInMs == 0
               ? Value::of(seconds * 1000 + nanos / kNanosInMs)
               : Value::ofReal(static_cast<double>(seconds) * 1000 + static_cast<double>(nanos) / kNanosInMs);
}

/// Null if the step is not one that times allow.
Value stepOfTimes(const Value& a, int step, const Value& b, std::string& room) {
    constexpr double kShiftMsMax = 1e15;
    const char sign = static_cast<char>(step);
    const bool hasEpochs = (step & kStepTimes) != 0;
    const auto left = hasEpochs ? asTime(typedTimeBeside(a, b)) : serdes::timeOf(a.bytes);
    const auto right = hasEpochs ? asTime(typedTimeBeside(b, a)) : serdes::timeOf(b.bytes);
    if (left && right && sign == '-') {
        const Value ms = msOf(left->seconds - right->seconds, left->nanos - right->nanos);
        const bool areDates = !hasEpochs && a.bytes.size() == kDateBytes && b.bytes.size() == kDateBytes;
        if (areDates)
            return Value::of(ms.integer / kMsInDay);
        return (step & kStepDays) != 0 ? Value::ofReal(nearestDouble(ms) / kMsInDay) : ms;
    }
    if (!left && right && sign == '+')
        return stepOfTimes(b, step, a, room);
    const bool addsDays = (step & kStepShift) == 0 && a.bytes.size() == kDateBytes && b.kind == Value::Kind::Integer;
    if (!left || !b.isNumber() || (sign != '+' && sign != '-') || (!addsDays && (step & kStepShift) == 0))
        return {};
    const double ms = nearestDouble(b) * (addsDays ? kMsInDay : 1) * (sign == '-' ? -1 : 1);
    if (!(std::abs(ms) < kShiftMsMax))
        return {};
    const double seconds = std::floor(ms / 1000);
    const std::int64_t nanos = left->nanos + std::llround((ms - seconds * 1000) * kNanosInMs);
    room = isoText({left->seconds + std::llround(seconds) + nanos / (1000 * kNanosInMs),
                    static_cast<std::int32_t>(nanos % (1000 * kNanosInMs))});
    return Value::ofText(std::string_view(room).substr(0, addsDays ? room.find('T') : room.size()));
}

/// It is empty if the digits do not fit. A quotient is that of two whole numbers, so that 0.3 / 0.1 is 3.
std::optional<double> stepByDigits(const Value& a, char sign, const Value& b) {
    const auto x = ExactNumber::of(a), y = ExactNumber::of(b);
    if (!x || !y)
        return std::nullopt;
    if (sign == '/') {
        const auto left = x->plus({0, y->scale}), right = y->plus({0, x->scale});
        return left && right ? std::optional(static_cast<double>(left->units) / static_cast<double>(right->units))
                             : std::nullopt;
    }
    const auto result = sign == '*'   ? x->times(*y)
                        : sign == '%' ? x->remainder(*y)
                                      : x->plus(sign == '-' ? y->negated() : *y);
    return result ? std::optional(nearestDouble(Value::ofText(result->text()))) : std::nullopt;
}

/// The decimal that a number was written as, if that has at most 15 digits and at most 9 after the point.
struct ShortDecimal {
    static constexpr double kUnitsBelow = 1e15;
    double units = 0; ///< Both are whole numbers, so doubles calculate them exactly.
    double perOne = 1;

    static std::optional<ShortDecimal> of(double number) {
        constexpr std::int64_t kPerOneMax = 1'000'000'000;
        for (std::int64_t power = 1; power <= kPerOneMax; power *= 10) {
            const auto perOne = static_cast<double>(power);
            const double units = std::rint(number * perOne);
            if (std::abs(units) < kUnitsBelow && units / perOne == number)
                return ShortDecimal{units, perOne};
        }
        return std::nullopt;
    }
};

/// Gives the double that is nearest to the exact result, so that 19.99 * 3 equals 59.97. It is empty unless both
/// numbers are short decimals. It is much quicker than stepByDigits().
std::optional<double> stepOfShortDecimals(double a, char sign, double b) {
    constexpr double kExactBelow = 0x1p53;
    const auto x = ShortDecimal::of(a), y = ShortDecimal::of(b);
    if (!x || !y)
        return std::nullopt;
    if (sign == '*') {
        const double units = x->units * y->units;
        return std::abs(units) < kExactBelow ? std::optional(units / (x->perOne * y->perOne)) : std::nullopt;
    }
    const double perOne = std::max(x->perOne, y->perOne);
    const double left = x->units * (perOne / x->perOne), right = y->units * (perOne / y->perOne);
    if (std::abs(left) + std::abs(right) >= kExactBelow)
        return std::nullopt;
    if (sign == '/')
        return left / right;
    if (sign == '%')
        return std::fmod(left, right) / perOne;
    return (sign == '+' ? left + right : left - right) / perOne;
}

/// Null for a division by zero.
Value stepOfNumbers(const Value& a, int step, const Value& b, std::string& room, Findings& findings) {
    const char sign = static_cast<char>(step);
    const bool areWhole = a.kind == Value::Kind::Integer && b.kind == Value::Kind::Integer;
    if (std::int64_t result = 0;
        areWhole && (sign == '+'   ? !__builtin_add_overflow(a.integer, b.integer, &result)
                     : sign == '-' ? !__builtin_sub_overflow(a.integer, b.integer, &result)
                                   : sign == '*' && !__builtin_mul_overflow(a.integer, b.integer, &result)))
        return Value::of(result);
    const double left = nearestDouble(a), right = nearestDouble(b);
    if (right == 0 && (sign == '/' || sign == '%'))
        return {};
    const auto isWhole = [](const Value& number) {
        return number.kind != Value::Kind::Real && number.bytes.find_first_of(".eE") == std::string_view::npos;
    };
    const bool isExact = sign == '/'
                             ? (step & kStepFraction) == 0 && isWhole(a) && isWhole(b)
                             : (step & kStepExact) != 0 || (a.kind != Value::Kind::Real && b.kind != Value::Kind::Real);
    if (isExact) {
        const auto x = ExactNumber::of(a), y = ExactNumber::of(b);
        const auto result = !x || !y      ? std::nullopt
                            : sign == '*' ? x->times(*y)
                            : sign == '%' ? x->remainder(*y)
                            : sign == '/' ? std::optional(ExactNumber{x->units / y->units, 0})
                                          : x->plus(sign == '-' ? y->negated() : *y);
        if (result)
            return exactDecimal(room = result->text());
        findings.doubts.insert({Doubt::Kind::Rounded});
    }
    if (const auto result = stepOfShortDecimals(left, sign, right))
        return Value::ofReal(*result);
    if (const auto result = (step & kStepDigits) != 0 ? stepByDigits(a, sign, b) : std::nullopt)
        return Value::ofReal(*result);
    return Value::ofReal(sign == '+'   ? left + right
                         : sign == '-' ? left - right
                         : sign == '*' ? left * right
                         : sign == '/' ? left / right
                                       : std::fmod(left, right));
}

void calculateCall(const TypedCall& call) {
    std::string room;
    Value result = call.arguments.size() > 1 ? call[1] : Value();
    for (std::size_t i = 2; i + 1 < call.arguments.size(); i += 2) {
        const int step = call.flag(i);
        const Value next = call[i + 1];
        if (result.kind == Value::Kind::Null || next.kind == Value::Kind::Null)
            return;
        const Value left = operandOf(result), right = operandOf(next);
        if (left.kind != Value::Kind::Null && right.kind != Value::Kind::Null && (step & kStepTimes) == 0) {
            result = stepOfNumbers(left, step, right, room, call.findings());
        } else if (result = stepOfTimes(result, step, next, room); result.kind == Value::Kind::Null) {
            return call.reject((step & (kStepTimes | kStepShift)) != 0 ? Doubt::Kind::NoTime : Doubt::Kind::NoNumber, 0,
                               (step & kStepLenient) != 0);
        }
    }
    call.give(result);
}

void numberCall(const TypedCall& call) {
    if (const Value number = operandOf(call[0]); number.kind != Value::Kind::Null)
        call.give(number);
    else if (call.arguments.size() > 1)
        call.reject(Doubt::Kind::NoNumber, 1, call.flag(2) != 0);
}

/// 19.99 * 100 is 1998.9999999999998 in binary, and stands for 1999.
void wholeCall(const TypedCall& call) {
    constexpr double kError = 4 * std::numeric_limits<double>::epsilon(), kMendedBelow = 1e13;
    const Value given = asNumber(call[0]);
    if (given.kind == Value::Kind::Real && std::abs(given.real) < kMendedBelow)
        return call.give(Value::of(static_cast<std::int64_t>(given.real * (1 + kError))));
    const auto number = ExactNumber::of(given);
    const auto whole = number ? number->rounded(0, ExactNumber::Rounding::TowardZero) : std::nullopt;
    if (whole && whole->units == static_cast<std::int64_t>(whole->units))
        return call.give(Value::of(static_cast<std::int64_t>(whole->units)));
    call.refuse(Text::tr("%1 is too large for an integer. Cast it to DECIMAL").arg(call.label(1)));
}

void truthCall(const TypedCall& call) {
    const auto order = compareValues(call[0], Value::of(0));
    if (order == std::partial_ordering::unordered)
        return call.reject(Doubt::Kind::NoTruth, 1, call.flag(2) != 0);
    call.give(Value::of(std::is_neq(order) ? 1 : 0));
}

void msCall(const TypedCall& call) {
    if (const auto time = asTime(call[0]))
        return call.give(msOf(time->seconds, time->nanos));
    call.reject(Doubt::Kind::NoTime, 1, call.flag(2) != 0);
}

void typedTimeCall(const TypedCall& call) {
    const Value clock = call[0];
    const auto time = serdes::typedTimeOf(clock.bytes);
    const std::string text = time ? typedTimeText(*time, clock.bytes) : std::string();
    call.give(time ? Value::ofText(text) : clock);
}

void calendarCall(const TypedCall& call) {
    constexpr double kJulianDaysBelow = 5'373'485, kSecondsBelow = 1e11;
    const Value given = call[0], number = asNumber(given);
    const bool inSeconds = call.flag(2) != 0;
    const auto time = asTime(given);
    if (number.kind != Value::Kind::Null && nearestDouble(number) < (inSeconds ? kSecondsBelow : kJulianDaysBelow))
        return call.give(number);
    if (time && inSeconds)
        return call.give(Value::ofReal(static_cast<double>(time->epochMs()) / 1000));
    if (time)
        return call.give(Value::ofText(isoText(*time)));
    if (QByteArrayView(given.bytes).compare("now", Qt::CaseInsensitive) != 0 && !serdes::timeOfDayOf(given.bytes, 9))
        call.reject(Doubt::Kind::NoTime, 1, true);
    call.give(given);
}

void roundCall(const TypedCall& call) {
    constexpr int kPlacesMax = 100;
    const auto number = ExactNumber::of(asNumber(call[0]));
    const auto result = number ? number->rounded(std::clamp(call.flag(1), -kPlacesMax, kPlacesMax),
                                                 static_cast<ExactNumber::Rounding>(call.flag(2)))
                               : std::nullopt;
    if (!result)
        call.findings().doubts.insert({Doubt::Kind::Rounded});
    if (call[1].kind != Value::Kind::Null)
        call.give(result ? exactDecimal(result->text()) : call[0]);
}

void absCall(const TypedCall& call) {
    const std::string digits = digitsOf(asNumber(call[0]));
    call.give(exactDecimal(std::string_view(digits).substr(digits.starts_with('-') ? 1 : 0)));
}

void canonicalCall(const TypedCall& call) {
    std::string room;
    call.give(canonical(call[0], room));
}

std::string sortKeyOf(const Value& value, SortAs order) {
    std::string key;
    if (const auto time = order == SortAs::Time && value.isNumber() ? asTime(value) : std::nullopt)
        appendSortKey(key, Value::ofText(isoText(*time)), false);
    else
        appendSortKey(key, value, order == SortAs::Number || order == SortAs::Digits);
    if (order == SortAs::Digits) // 007 and 7 stay apart.
        key.append(value.bytes) += '\0';
    return key;
}

void keyCall(const TypedCall& call) {
    call.give(Value::ofBlob(sortKeyOf(call[0], static_cast<SortAs>(call.flag(1)))));
}

void noteNull(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    if (sqlite3_value_type(arguments[0]) == SQLITE_NULL)
        TypedCall{context, {arguments, 2}}.reject(Doubt::Kind::NullFirst, 1, true);
}

/// It follows the key and the value's bytes.
struct PackedValue {
    std::int64_t content; ///< The number, its bits, or the count of the bytes.
    std::int64_t kind;
};

void packCall(const TypedCall& call) {
    const auto order = static_cast<SortAs>(call.flag(2));
    const Value value = order == SortAs::Number ? asNumber(call[0]) : call[0];
    if (value.kind == Value::Kind::Null)
        return call.reject(Doubt::Kind::NoNumber, 1, true);
    if (order == SortAs::Time && !value.isNumber() && !serdes::timeOf(value.bytes))
        return call.reject(Doubt::Kind::NoTime, 1, true);
    std::string packed = sortKeyOf(value, order);
    const PackedValue tail{value.kind == Value::Kind::Real ? std::bit_cast<std::int64_t>(value.real)
                           : value.isNumber()              ? value.integer
                                                           : std::ssize(value.bytes),
                           static_cast<std::int64_t>(value.kind)};
    call.give(Value::ofBlob(packed.append(value.bytes).append(reinterpret_cast<const char*>(&tail), sizeof tail)));
}

void unpackCall(const TypedCall& call) {
    std::string_view packed = call[0].bytes;
    PackedValue tail{};
    if (packed.size() < sizeof tail)
        return;
    packed.remove_suffix(sizeof tail);
    std::memcpy(&tail, packed.data() + packed.size(), sizeof tail);
    const auto size = std::min(static_cast<std::size_t>(tail.content), packed.size());
    call.give({static_cast<Value::Kind>(tail.kind), tail.content, std::bit_cast<double>(tail.content),
               packed.substr(packed.size() - size)});
}

/// SQLite fills it with zeros.
struct ExactSum {
    ExactNumber exact;
    bool hasOverflowed; ///< Then only `approximate` is left.
    double approximate;
    std::int64_t count, fractions, longNumbers;
};

template <int kSign>
void sumStep(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    auto* sum = static_cast<ExactSum*>(sqlite3_aggregate_context(context, sizeof(ExactSum)));
    const Value value = asNumber(valueOf(arguments[0]));
    if (sum == nullptr || value.kind == Value::Kind::Null)
        return;
    const auto addend = ExactNumber::of(value);
    const auto total = addend ? sum->exact.plus(kSign < 0 ? addend->negated() : *addend) : std::nullopt;
    sum->exact = total.value_or(sum->exact);
    sum->hasOverflowed = sum->hasOverflowed || !total;
    sum->approximate += kSign * nearestDouble(value);
    sum->count += kSign;
    sum->fractions += value.kind == Value::Kind::Real ? kSign : 0;
    sum->longNumbers += value.isLongNumber ? kSign : 0;
}

template <bool kIsDecimal>
void sumResult(sqlite3_context* context) {
    const TypedCall call{context, {}};
    const auto* sum = static_cast<const ExactSum*>(sqlite3_aggregate_context(context, 0));
    if (sum == nullptr || sum->count == 0)
        return;
    const bool isDouble = !kIsDecimal && sum->fractions > 0 && sum->longNumbers == 0;
    if (sum->hasOverflowed && !isDouble)
        call.findings().doubts.insert({Doubt::Kind::Rounded});
    if (sum->hasOverflowed)
        return sqlite3_result_double(context, sum->approximate);
    std::string digits = sum->exact.text();
    if (sum->fractions == 0 && sum->longNumbers == 0) // A window has passed its fractions.
        digits.resize(std::min(digits.find('.'), digits.size()));
    call.give(isDouble ? Value::ofReal(nearestDouble(Value::ofText(digits))) : exactDecimal(digits));
}

} // namespace

void addTypedFunctions(const Connection& connection, Findings& findings) {
    constexpr int kFlags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    sqlite3* handle = connection.handle();
    const auto add = [&](const char* name, int count, SqlFunction function) {
        sqlite3_create_function(handle, name, count, kFlags, &findings, function, nullptr, nullptr);
    };
    for (const auto& each : kComparisonFunctions)
        add(each.name, 2, each.function);
    add("samsa_calculate", -1, typedFunction<calculateCall>);
    add("samsa_number", 3, typedFunction<numberCall>);
    add("try_number", 1, typedFunction<numberCall>);
    add("samsa_whole", 2, typedFunction<wholeCall>);
    add("samsa_truth", 3, typedFunction<truthCall>);
    add("samsa_ms", 3, typedFunction<msCall>);
    add("samsa_typed_time", 1, typedFunction<typedTimeCall>);
    add("samsa_calendar", 3, typedFunction<calendarCall>);
    add("samsa_round", 3, typedFunction<roundCall>);
    add("samsa_abs", 1, typedFunction<absCall>);
    add("samsa_canonical", 1, typedFunction<canonicalCall>);
    add("samsa_key", 2, typedFunction<keyCall>);
    add("samsa_note_null", 2, noteNull);
    add("samsa_pack", 3, typedFunction<packCall>);
    add("samsa_unpack", 1, typedFunction<unpackCall>);
    sqlite3_create_window_function(handle, "sum", 1, kFlags, &findings, sumStep<1>, sumResult<false>, sumResult<false>,
                                   sumStep<-1>, nullptr);
    sqlite3_create_window_function(handle, "samsa_sum", 1, kFlags, &findings, sumStep<1>, sumResult<true>,
                                   sumResult<true>, sumStep<-1>, nullptr);
    sqlite3_create_collation(handle, kValueCollation, SQLITE_UTF8, nullptr,
                             [](void* /*unused*/, int leftSize, const void* left, int rightSize, const void* right) {
                                 return collateValues({static_cast<const char*>(left), std::size_t(leftSize)},
                                                      {static_cast<const char*>(right), std::size_t(rightSize)});
                             });
}

int findComparison(std::string_view name, SqlFunction& function) {
    const auto* found = std::ranges::find(kComparisonFunctions, name, &ComparisonFunction::name);
    if (found == kComparisonFunctions.end())
        return 0;
    function = found->function;
    return found->constraint;
}

} // namespace models::sql
