#pragma once
// Each option of sending is one row of optionTable(). The table gives the commands their options and their help, writes
// an order back as a command, tells requests apart, and says what an unfinished replay and a copy template keep. A new
// option needs a field of Order, a row, and the code that acts on it.

#include "models/operations/operation.h"
#include "models/replay/order.h"

#include <QJsonObject>

namespace models::replay {

enum class Command { Replay = 1, Import = 2, Produce = 4, Send = 8, TopicSend = 16 };
Q_DECLARE_FLAGS(Commands, Command)
constexpr Commands operator|(Command a, Command b) {
    return Commands(a) | b;
}

/// What an option means for a replay that is interrupted and continued.
enum class Scope {
    Run,        ///< It applies to one run. It is not stored, and the next run may have another value.
    Preference, ///< It is stored, but the next run may override it.
    Selection,  ///< Another value makes another request. It is not stored, because the chosen offsets are.
    Effect,     ///< Another value makes another request, and it is stored.
    Positioned, ///< It has a place of its own in a request's text and in samsa.db. New options do not need one.
};

/// Connects an option with the fields of an Order. The value of a flag that is set is "true".
struct Binding {
    /// No values reset the option to its default.
    std::function<Result<void>(const QStringList& values, Order& order)> read;
    /// Returns no values if the option has its default.
    std::function<QStringList(const Order& order)> write;
    /// If it is set, the audit log gets these values, because those of write() may quote messages.
    std::function<QStringList(const Order& order)> writeForLog = {};
};

/// By default, an option's key in JSON is its name in camel case, and its value follows from its usage.
struct JsonForm {
    QString key = {};
    std::function<QJsonValue(const Order& order)> write = {};
    std::function<Result<void>(const QJsonValue& json, Order& order)> read = {};
};

struct SendOption {
    /// The option as the help shows it: "--drop-headers", "-n,--limit COUNT", "--partitioner murmur2|crc32" or
    /// "--mask FIELD...", which can be repeated. Syntax::add() in app/commands describes the notation.
    QString usage;
    QString help;
    Commands commands;
    Scope scope;
    Binding binding;
    const char* aliases = nullptr;  ///< Spellings that the help leaves out, separated by commas.
    const char* excludes = nullptr; ///< The names of the options that cannot be given with it, separated by commas.
    const char* needs = nullptr;    ///< The name of an option that must be given with it.
    bool isInTemplates = false;     ///< The window's form for a copy offers it, and saves it in links and templates.
    JsonForm json = {};

    /// The long spelling without its dashes.
    [[nodiscard]] QString name() const;
    [[nodiscard]] operations::Parameter parameter() const;
};

/// The options in the order in which the help and a command list them.
QList<SendOption> optionTable();
QList<SendOption> optionsOf(Command command);
QList<operations::Parameter> parametersOf(Command command);

/// Sets the options that are given, and leaves the others as they are. New edits decode messages as `order.options`
/// says, so its `key` and `value` have to be set first.
Result<void> readOptions(Command command, const operations::Arguments& arguments, Order& order);

enum class Literals {
    Shown,  ///< The command does exactly what the order says.
    Hidden, ///< An ellipsis replaces the values of edits, and those of the filter unless they may be stored.
};
/// The options of the order that differ from their defaults, as words of that command.
QStringList optionWords(Command command, const Order& order, Literals literals);

/// The options of these scopes that differ from their defaults.
QJsonObject optionsToJson(const Order& order, const QList<Scope>& scopes);
/// Takes the options of the scope Effect from the JSON, and those of the scope Preference that the order leaves open.
Result<void> readStoredOptions(const QJsonObject& json, Order& order);

/// The options that a copy template keeps, by their names. The values of one option are separated by line breaks.
QMap<QString, QString> optionsForTemplate(const Order& order);
/// Reads such a map. An option with an invalid value keeps its default, because links can be edited by hand.
Order orderOfTemplate(const QMap<QString, QString>& values);

} // namespace models::replay
