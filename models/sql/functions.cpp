#include "models/sql/functions.h"

#include "models/base/moment.h"
#include "models/sql/json_fields.h"
#include "models/sql/text.h"

#include <QDateTime>
#include <array>
#include <charconv>

namespace models::sql {
namespace {

struct FunctionState {
    bool& hasLongNumbers;
    QString& closedField;
    qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    JsonFields json = {};
};

FunctionState& stateOf(sqlite3_context* context) {
    return *static_cast<FunctionState*>(sqlite3_user_data(context));
}

void setExactResult(sqlite3_context* context, const Value& value) {
    stateOf(context).hasLongNumbers |= value.isLongNumber;
    setResult(context, value);
}

void failWith(sqlite3_context* context, const QString& why) {
    sqlite3_result_error(context, why.toUtf8().constData(), -1);
}

/// The first of these that leads somewhere counts. "a.b" may be one name or two.
using JsonPaths = std::vector<std::vector<JsonStep>>;

JsonPaths pathsOf(const Value& selector) {
    if (selector.kind == Value::Kind::Integer)
        return {{JsonStep{.index = selector.integer}}};
    const std::string text(selector.bytes);
    JsonPaths paths;
    if (!text.starts_with('$'))
        paths.push_back({JsonStep{text}});
    const auto path = parseJsonPath(text.starts_with('$') ? text : (text.starts_with('[') ? "$" : "$.") + text);
    if (path && (paths.empty() || text.find_first_of(".[") != std::string::npos))
        paths.push_back(*path);
    return paths;
}

template <bool kWantsJson>
void arrowOperator(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    constexpr unsigned kJsonSubtype = 'J'; // With it, json_object() and others embed a text as JSON.
    const Value json = valueOf(arguments[0]);
    if (json.kind != Value::Kind::Text || sqlite3_value_type(arguments[1]) == SQLITE_NULL)
        return;
    std::unique_ptr<JsonPaths> parsed;
    const auto* paths = static_cast<const JsonPaths*>(sqlite3_get_auxdata(context, 1));
    if (paths == nullptr) {
        parsed = std::make_unique<JsonPaths>(pathsOf(valueOf(arguments[1])));
        paths = parsed.get();
    }
    if (paths->empty())
        return failWith(context, Text::tr("%1 is not a path. Write it like $.lines[0].sku")
                                     .arg(QString::fromUtf8(valueOf(arguments[1]).bytes)));
    for (const auto& path : *paths)
        if (const auto reached = stateOf(context).json.at(json.bytes, path, kWantsJson)) {
            setExactResult(context, reached->value);
            if (kWantsJson)
                sqlite3_result_subtype(context, kJsonSubtype);
            break;
        }
    if (QString problem = stateOf(context).json.takeProblem(); !problem.isEmpty())
        stateOf(context).closedField = std::move(problem);
    if (parsed)
        sqlite3_set_auxdata(context, 1, parsed.release(), [](void* kept) { delete static_cast<JsonPaths*>(kept); });
}

void momentFunction(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    std::string text;
    appendText(text, valueOf(arguments[0]));
    if (sqlite3_value_type(arguments[0]) == SQLITE_NULL)
        return;
    const auto ms = parseMoment(QString::fromStdString(text), stateOf(context).nowMs);
    if (!ms)
        return failWith(context, QStringLiteral("moment(): ") + ms.error().why);
    sqlite3_result_int64(context, *ms);
}

/// The sum is `units` divided by ten `scale` times. SQLite fills it with zeros, and aligns it to eight bytes only.
struct [[gnu::packed]] ExactSum {
    __extension__ using Wide = __int128;
    Wide units;
    int scale;
    bool hasOverflowed; ///< Then only `approximate` is left.
    double approximate;
    std::int64_t count, fractions, longNumbers;

    static bool shift(Wide& number, int digits) {
        for (; digits > 0 && number != 0; --digits)
            if (__builtin_mul_overflow(number, 10, &number))
                return false;
        return true;
    }
    bool add(Wide addend, int itsScale) {
        Wide total = units;
        const int common = std::max<int>(scale, itsScale);
        if (!shift(total, common - scale) || !shift(addend, common - itsScale) ||
            __builtin_add_overflow(total, addend, &total))
            return false;
        units = total;
        scale = common;
        return true;
    }
    /// `digits` is a number in JSON's syntax.
    bool add(std::string_view digits, int sign) {
        constexpr int kExponentMax = 400;
        const auto mark = std::min(digits.find_first_of("eE"), digits.size());
        int exponent = 0;
        if (const auto rest = digits.substr(std::min(digits.find_first_not_of("eE+", mark), digits.size()));
            !rest.empty() && (std::from_chars(rest.begin(), rest.end(), exponent).ec != std::errc() ||
                              exponent > kExponentMax || exponent < -kExponentMax))
            return false;
        Wide addend = 0;
        for (const char c : digits.substr(0, mark))
            if (c != '-' && c != '.' &&
                (c < '0' || c > '9' || !shift(addend, 1) || __builtin_add_overflow(addend, c - '0', &addend)))
                return false;
        const auto point = digits.find('.');
        return add(addend * sign * (digits.starts_with('-') ? -1 : 1),
                   (point == std::string_view::npos ? 0 : static_cast<int>(mark - point) - 1) - exponent);
    }
    [[nodiscard]] std::string text() const {
        std::string digits;
        for (Wide rest = units; rest != 0 || std::ssize(digits) <= scale; rest /= 10)
            digits.insert(digits.begin(), static_cast<char>('0' + std::abs(static_cast<int>(rest % 10))));
        if (scale > 0)
            digits.insert(digits.end() - scale, '.');
        return units < 0 ? '-' + digits : digits;
    }
};

template <int kSign>
void sumStep(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    auto* sum = static_cast<ExactSum*>(sqlite3_aggregate_context(context, sizeof(ExactSum)));
    Value value = valueOf(arguments[0]);
    if (sum == nullptr || value.kind == Value::Kind::Null)
        return;
    bool isExact = true;
    if (value.kind == Value::Kind::Text && exactNumber(value.bytes).isLongNumber) {
        isExact = sum->add(value.bytes, kSign);
        sum->longNumbers += kSign;
    } else if (sqlite3_value_numeric_type(arguments[0]) == SQLITE_INTEGER) {
        isExact = sum->add(ExactSum::Wide(sqlite3_value_int64(arguments[0])) * kSign, 0);
    } else {
        std::array<char, 32> digits{};
        const char* end = std::to_chars(digits.begin(), digits.end(), sqlite3_value_double(arguments[0])).ptr;
        isExact = sum->add({digits.data(), end}, kSign);
        sum->fractions += kSign;
    }
    sum->hasOverflowed = sum->hasOverflowed || !isExact;
    sum->approximate += kSign * sqlite3_value_double(arguments[0]);
    sum->count += kSign;
}

void sumResult(sqlite3_context* context) {
    const auto* sum = static_cast<const ExactSum*>(sqlite3_aggregate_context(context, 0));
    if (sum == nullptr || sum->count == 0)
        return;
    if (sum->hasOverflowed)
        return sqlite3_result_double(context, sum->approximate);
    std::string digits = sum->text();
    if (sum->fractions == 0 && sum->longNumbers == 0) // A window has passed its fractions.
        digits.resize(std::min(digits.find('.'), digits.size()));
    double nearest = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), nearest);
    setExactResult(context, sum->fractions > 0 && sum->longNumbers == 0 ? Value::ofReal(nearest) : exactNumber(digits));
}

} // namespace

void addFunctions(const Connection& connection, bool& hasLongNumbers, QString& closedField) {
    constexpr int kFlags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    constexpr int kResultSubtype = 0x1000000; // SQLITE_RESULT_SUBTYPE, which SQLite demands from 3.45 on.
    sqlite3* handle = connection.handle();
    auto* state = new FunctionState{hasLongNumbers, closedField};
    sqlite3_create_function_v2(handle, "->", 2, kFlags | kResultSubtype, state, arrowOperator<true>, nullptr, nullptr,
                               [](void* owned) { delete static_cast<FunctionState*>(owned); });
    sqlite3_create_function(handle, "->>", 2, kFlags, state, arrowOperator<false>, nullptr, nullptr);
    sqlite3_create_function(handle, "moment", 1, kFlags, state, momentFunction, nullptr, nullptr);
    sqlite3_create_window_function(handle, "sum", 1, kFlags, state, sumStep<1>, sumResult, sumResult, sumStep<-1>,
                                   nullptr);
}

} // namespace models::sql
