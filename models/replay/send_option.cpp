#include "models/replay/send_option.h"

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

using operations::Parameter;

/// The part of the usage after the spellings, such as "COUNT". It is empty for a flag.
QString valueUsageOf(const SendOption& option) {
    return option.usage.section(u' ', 1);
}

QString jsonKeyOf(const SendOption& option) {
    if (!option.json.key.isEmpty())
        return option.json.key;
    QString key = option.name();
    for (qsizetype dash = key.indexOf(u'-'); dash >= 0; dash = key.indexOf(u'-'))
        key.replace(dash, 2, key.at(dash + 1).toUpper());
    return key;
}

QJsonValue jsonOfValues(const Parameter& parameter, const QStringList& values) {
    if (parameter.repeated)
        return QJsonArray::fromStringList(values);
    if (parameter.type == Parameter::Type::Flag)
        return true;
    return parameter.type == Parameter::Type::Integer ? QJsonValue(values.first().toLongLong()) : values.first();
}

QStringList valuesOfJson(const QJsonValue& json) {
    if (json.isUndefined() || json == QJsonValue(false))
        return {};
    return json.isArray() ? json.toVariant().toStringList() : QStringList{json.toVariant().toString()};
}

QStringList wordsOfValues(const SendOption& option, const QStringList& values) {
    const QString spelling = u"--"_s + option.name(), usage = valueUsageOf(option);
    if (usage.isEmpty())
        return {spelling};
    if (usage.endsWith(u",..."))
        return {spelling, values.join(u',')};
    const qsizetype valuesPerUse = usage.count(u' ') + 1;
    QStringList words;
    for (qsizetype at = 0; at < values.size(); at += valuesPerUse)
        words << spelling << values.mid(at, valuesPerUse);
    return words;
}

} // namespace

QString SendOption::name() const {
    return usage.section(u' ', 0, 0).section(u"--"_s, 1);
}

Parameter SendOption::parameter() const {
    const QString value = valueUsageOf(*this);
    Parameter parameter{.name = name(), .help = help, .repeated = value.endsWith(u"...")};
    if (value.isEmpty())
        parameter.type = Parameter::Type::Flag;
    else if (value == u"COUNT")
        parameter.type = Parameter::Type::Integer;
    else if (value == u"SUBJECT")
        parameter.completion = Parameter::Names::Subjects;
    else if (value.front().isLower())
        parameter.choices = value.split(u'|');
    return parameter;
}

QList<SendOption> optionsOf(Command command) {
    auto options = optionTable();
    options.removeIf([command](const SendOption& option) { return !option.commands.testFlag(command); });
    return options;
}

QList<Parameter> parametersOf(Command command) {
    QList<Parameter> parameters;
    for (const auto& option : optionsOf(command))
        parameters.append(option.parameter());
    return parameters;
}

Result<void> readOptions(Command command, const operations::Arguments& arguments, Order& order) {
    for (const auto& option : optionsOf(command)) {
        const QString name = option.name();
        const bool isGiven = valueUsageOf(option).isEmpty() ? arguments.flag(name) : arguments.has(name);
        if (!isGiven)
            continue;
        if (const auto read = option.binding.read(arguments.texts(name), order); !read) {
            const Error& error = read.error();
            return fail(error.code, error.what.isEmpty() ? QString(u"--"_s + name) : error.what, error.why);
        }
    }
    return {};
}

QStringList optionWords(Command command, const Order& order, Literals literals) {
    QStringList words;
    for (const auto& option : optionsOf(command)) {
        const Binding& binding = option.binding;
        const bool isHidden = literals == Literals::Hidden && binding.writeForLog;
        if (const QStringList values = isHidden ? binding.writeForLog(order) : binding.write(order); !values.isEmpty())
            words += wordsOfValues(option, values);
    }
    return words;
}

QJsonObject optionsToJson(const Order& order, const QList<Scope>& scopes) {
    QJsonObject json;
    for (const auto& option : optionTable()) {
        if (!scopes.contains(option.scope))
            continue;
        if (const QStringList values = option.binding.write(order); !values.isEmpty())
            json.insert(jsonKeyOf(option),
                        option.json.write ? option.json.write(order) : jsonOfValues(option.parameter(), values));
    }
    return json;
}

Result<void> readStoredOptions(const QJsonObject& json, Order& order) {
    for (const auto& option : optionTable()) {
        const bool isOpen = option.scope == Scope::Preference && option.binding.write(order).isEmpty();
        if (option.scope != Scope::Effect && !isOpen)
            continue;
        const QJsonValue value = json.value(jsonKeyOf(option));
        TRY(option.json.read ? option.json.read(value, order) : option.binding.read(valuesOfJson(value), order));
    }
    return {};
}

QMap<QString, QString> optionsForTemplate(const Order& order) {
    QMap<QString, QString> saved;
    for (const auto& option : optionTable())
        if (const auto values = option.isInTemplates ? option.binding.write(order) : QStringList(); !values.isEmpty())
            saved.insert(option.name(), values.join(u'\n'));
    return saved;
}

Order orderOfTemplate(const QMap<QString, QString>& values) {
    Order order;
    for (const auto& option : optionTable())
        if (option.isInTemplates && values.contains(option.name()))
            (void)option.binding.read(values.value(option.name()).split(u'\n'), order);
    return order;
}

} // namespace models::replay
