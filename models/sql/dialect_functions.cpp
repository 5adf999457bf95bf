// The dialect's functions on texts and its casts.
#include "models/sql/dialect_functions.h"

#include "embedded-broker/platform/real_number.h"
#include "models/serdes/value_order.h"
#include "models/sql/dialect.h"
#include "models/sql/sql_tokens.h"
#include "models/sql/text.h"

#include <array>
#include <cmath>
#include <re2/re2.h>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

re2::StringPiece pieceOf(std::string_view text) {
    return {text.data(), text.size()};
}

Result<std::shared_ptr<const re2::RE2>> regexOf(const FunctionCall& call, std::size_t i, bool ignoresCase = false) {
    return call.cached<re2::RE2>(i, [&]() -> Result<std::shared_ptr<re2::RE2>> {
        re2::RE2::Options options(re2::RE2::Quiet);
        options.set_case_sensitive(!ignoresCase);
        auto regex = std::make_shared<re2::RE2>(pieceOf(call.text(i)), options);
        if (!regex->ok())
            return fail(ErrorCode::Invalid, {},
                        Text::tr("'%1' is not a regular expression: %2")
                            .arg(call.shown(i), QString::fromStdString(regex->error())));
        return regex;
    });
}

/// SQLite calls it for `text REGEXP pattern`, with the pattern first.
Result<void> matchRegex(const FunctionCall& call) {
    const auto regex = TRY(regexOf(call, 0));
    return call.answer(Value::of(re2::RE2::PartialMatch(pieceOf(call.text(1)), *regex) ? 1 : 0));
}

Result<void> replaceRegex(const FunctionCall& call) {
    const std::string_view flags = call.arguments.size() > 3 ? call.text(3) : "";
    const auto regex = TRY(regexOf(call, 1, flags.contains('i')));
    std::string text(call.text(0)), problem;
    if (flags.find_first_not_of("gi") != std::string_view::npos ||
        !regex->CheckRewriteString(pieceOf(call.text(2)), &problem))
        return fail(ErrorCode::Invalid, {}, Text::tr("write it as regexp_replace(name, '(a+)b', '\\1', 'gi')"));
    if (flags.contains('g'))
        re2::RE2::GlobalReplace(&text, *regex, pieceOf(call.text(2)));
    else
        re2::RE2::Replace(&text, *regex, pieceOf(call.text(2)));
    return call.answer(Value::ofText(text));
}

Result<void> extractRegex(const FunctionCall& call) {
    const auto regex = TRY(regexOf(call, 1));
    const Value group = call.arguments.size() > 2 ? call.at(2) : Value::of(0);
    if (group.kind != Value::Kind::Integer || group.integer < 0 || group.integer > regex->NumberOfCapturingGroups())
        return fail(ErrorCode::Invalid, {}, Text::tr("the regular expression has no group %1").arg(call.shown(2)));
    std::vector<re2::StringPiece> groups(static_cast<std::size_t>(group.integer) + 1);
    const std::string_view text = call.text(0);
    regex->Match(pieceOf(text), 0, text.size(), re2::RE2::UNANCHORED, groups.data(), static_cast<int>(groups.size()));
    return call.answer(Value::ofText({groups.back().data(), groups.back().size()}));
}

Result<void> splitPart(const FunctionCall& call) {
    const Value number = call.at(2);
    if (number.kind != Value::Kind::Integer || number.integer == 0 || call.text(1).empty())
        return fail(ErrorCode::Invalid, {}, Text::tr("write it as split_part(email, '@', 2). The parts count from 1"));
    const QStringList parts = QString::fromUtf8(call.text(0)).split(QString::fromUtf8(call.text(1)));
    const QString part = parts.value(number.integer > 0 ? number.integer - 1 : parts.size() + number.integer);
    return call.answer(Value::ofText(part.toStdString()));
}

/// SQLite's own lower() and upper() change only the letters of ASCII.
template <bool kToUpper>
Result<void> changeCase(const FunctionCall& call) {
    std::string text(call.text(0));
    if (std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; })) {
        for (char& c : text)
            c = static_cast<char>(kToUpper ? QChar::toUpper(char32_t(c)) : QChar::toLower(char32_t(c)));
    } else {
        const QString wide = QString::fromStdString(text);
        text = (kToUpper ? wide.toUpper() : wide.toLower()).toStdString();
    }
    return call.answer(Value::ofText(text));
}

Result<void> castToBoolean(const FunctionCall& call) {
    if (const auto number = doubleIn(call.at(0)))
        return call.answer(Value::of(*number != 0 ? 1 : 0));
    const QString word = call.shown(0);
    if (!isOneOf(word, u"true t yes y on false f no n off"))
        return fail(ErrorCode::Invalid, {}, Text::tr("'%1' is neither true nor false").arg(word));
    return call.answer(Value::of(isOneOf(word, u"true t yes y on") ? 1 : 0));
}

/// `::integer` rounds, while SQLite's CAST cuts off the fraction.
Result<void> castToRounded(const FunctionCall& call) {
    const Value value = call.at(0);
    const auto number = doubleIn(value);
    if (!number)
        return fail(ErrorCode::Invalid, {},
                    Text::tr("'%1' is not a number. try_number(x) gives NULL for it").arg(call.shown(0)));
    const bool isWhole = value.kind != Value::Kind::Real && value.bytes.find_first_of(".eE") == std::string_view::npos;
    return call.answer(isWhole ? value : Value::ofReal(std::round(*number)));
}

constexpr auto kTextFunctions = std::to_array<ScalarFunction>({
    {"regexp", 2, 2, ColumnType::Boolean, matchRegex},
    {"regexp_replace", 3, 4, ColumnType::Text, replaceRegex},
    {"regexp_extract", 2, 3, ColumnType::Text, extractRegex},
    {"split_part", 3, 3, ColumnType::Text, splitPart},
    {"lower", 1, 1, ColumnType::Text, changeCase<false>},
    {"upper", 1, 1, ColumnType::Text, changeCase<true>},
    {"as_boolean", 1, 1, ColumnType::Boolean, castToBoolean},
    {"as_rounded", 1, 1, ColumnType::Unknown, castToRounded},
});

std::array<std::span<const ScalarFunction>, 2> scalarFunctions() {
    return {kTextFunctions, timeFunctions()};
}

void runScalarFunction(sqlite3_context* context, int count, sqlite3_value** arguments) {
    const FunctionCall call{context, {arguments, static_cast<std::size_t>(count)}};
    if (std::ranges::count(call.arguments, SQLITE_NULL, sqlite3_value_type) > 0)
        return;
    if (const auto done = static_cast<const ScalarFunction*>(sqlite3_user_data(context))->run(call); !done)
        sqlite3_result_error(context, done.error().why.toUtf8().constData(), -1);
}

} // namespace

std::optional<double> doubleIn(const Value& value) {
    if (value.kind == Value::Kind::Integer || value.kind == Value::Kind::Real)
        return value.kind == Value::Kind::Real ? value.real : static_cast<double>(value.integer);
    double number = 0;
    const char* begin = value.bytes.data();
    const bool isNumber = value.kind == Value::Kind::Text && serdes::isNumberText(value.bytes) &&
                          platform::realFromChars(begin, begin + value.bytes.size(), number).ec == std::errc();
    return isNumber ? std::optional(number) : std::nullopt;
}

void addDialectFunctions(const Connection& connection, const Translation& translation) {
    for (const auto functions : scalarFunctions())
        for (const auto& each : functions)
            for (int count = each.argumentsMin; count <= each.argumentsMax; ++count)
                sqlite3_create_function(connection.handle(), each.name, count, SQLITE_UTF8 | SQLITE_DETERMINISTIC,
                                        const_cast<ScalarFunction*>(&each), runScalarFunction, nullptr, nullptr);
    addStatistics(connection);
    for (const auto& name : QStringList{u"unnest"_s} + translation.elementNames)
        addUnnest(connection, name);
}

ColumnType dialectResultType(QStringView function) {
    for (const auto functions : scalarFunctions())
        for (const auto& each : functions)
            if (function == QLatin1String(each.name))
                return each.type;
    return isOneOf(function, u"quantile_cont stddev stddev_samp stddev_pop variance var_samp var_pop")
               ? ColumnType::Real
               : ColumnType::Unknown;
}

} // namespace models::sql
