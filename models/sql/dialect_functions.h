#pragma once
// Inside the dialect: how its functions are declared.

#include "models/sql/column_type.h"
#include "models/sql/connection.h"

#include <optional>
#include <span>

namespace models::sql {

/// One call of a function. None of its arguments is NULL.
struct FunctionCall {
    sqlite3_context* context;
    std::span<sqlite3_value*> arguments;

    [[nodiscard]] Value at(std::size_t i) const { return valueOf(arguments[i]); }
    [[nodiscard]] std::string_view text(std::size_t i) const {
        const auto* begin = reinterpret_cast<const char*>(sqlite3_value_text(arguments[i]));
        return {begin, static_cast<std::size_t>(sqlite3_value_bytes(arguments[i]))};
    }
    /// The argument as an error quotes it.
    [[nodiscard]] QString shown(std::size_t i) const { return QString::fromUtf8(text(i)).left(60); }
    [[nodiscard]] Result<void> answer(const Value& value) const {
        setResult(context, value);
        return {};
    }
    /// What `read` makes of an argument, as a shared pointer. SQLite keeps it for as long as the argument is the same.
    template <class T, class Read>
    [[nodiscard]] Result<std::shared_ptr<const T>> cached(std::size_t i, Read read) const {
        using Kept = std::shared_ptr<const T>;
        if (const void* kept = sqlite3_get_auxdata(context, static_cast<int>(i)))
            return *static_cast<const Kept*>(kept);
        Kept made = TRY(read());
        sqlite3_set_auxdata(context, static_cast<int>(i), new Kept(made),
                            [](void* kept) { delete static_cast<Kept*>(kept); });
        return made;
    }
};

/// It returns NULL if an argument is NULL.
struct ScalarFunction {
    const char* name;
    int argumentsMin;
    int argumentsMax;
    ColumnType type;
    Result<void> (*run)(const FunctionCall&);
};

std::span<const ScalarFunction> timeFunctions();
/// The length of an interval such as "1 day 6 hours". It is empty for other texts, and for months and years.
std::optional<qint64> fixedIntervalMs(const QString& text);
void addStatistics(const Connection& connection);
/// Adds the table function "unnest NAME" for the name `element`.
void addUnnest(const Connection& connection, const QString& element);

/// A number, or a text that is one, as long decimals are.
std::optional<double> doubleIn(const Value& value);

} // namespace models::sql
