#pragma once
// The plugins of FakeConnect, and how it validates their settings.

#include "tests/support/fake_connect.h"

#include <QJsonObject>

namespace tests::fake_connect {

using namespace Qt::StringLiterals;
using Config = FakeConnect::Config;

struct Reply {
    int status = 200;
    QJsonValue body = QJsonValue::Undefined;
};

inline Reply failure(int status, const QString& message) {
    return {status, QJsonObject{{u"error_code"_s, status}, {u"message"_s, message}}};
}

inline QJsonObject definition(const QString& name, const QString& type, const QString& group, bool required = false,
                              const QString& preset = {}) {
    return {{u"name"_s, name},
            {u"type"_s, type},
            {u"required"_s, required},
            {u"default_value"_s, preset.isEmpty() ? QJsonValue() : QJsonValue(preset)},
            {u"importance"_s, required || type == u"PASSWORD" ? u"HIGH"_s : u"MEDIUM"_s},
            {u"documentation"_s, u"What %1 means."_s.arg(name)},
            {u"group"_s, group.isEmpty() ? QJsonValue() : QJsonValue(group)},
            {u"order_in_group"_s, -1},
            {u"display_name"_s, name},
            {u"dependents"_s, QJsonArray()}};
}

/// Empty for a class that is not installed. Like a worker, it takes a class by its simple name, too.
inline QList<QJsonObject> definitionsOf(const QString& className) {
    const auto is = [&className](const char* known) {
        const QString full = QString::fromLatin1(known);
        return className == full || className == full.section(u'.', -1) ||
               className + u"Connector"_s == full.section(u'.', -1);
    };
    const QString database = u"Database"_s;
    if (is(FakeConnect::kSinkClass))
        return {definition(u"file"_s, u"STRING"_s, {}, true)};
    if (is(FakeConnect::kSourceClass))
        return {definition(u"file"_s, u"STRING"_s, {}), definition(u"topic"_s, u"STRING"_s, {}, true),
                definition(u"batch.size"_s, u"INT"_s, {}, false, u"2000"_s)};
    if (is(FakeConnect::kDatabaseClass))
        return {definition(u"topic.prefix"_s, u"STRING"_s, database, true),
                definition(u"database.hostname"_s, u"STRING"_s, database, true),
                definition(u"database.port"_s, u"INT"_s, database, false, u"5432"_s),
                definition(u"database.user"_s, u"STRING"_s, database),
                definition(u"database.password"_s, u"PASSWORD"_s, database),
                definition(u"database.handshake"_s, u"PASSWORD"_s, database),
                definition(u"snapshot.mode"_s, u"STRING"_s, database, false, u"initial"_s)};
    if (is(FakeConnect::kTransformClass))
        return {definition(u"field"_s, u"STRING"_s, {}, true)};
    return {};
}

inline QList<QJsonObject> allDefinitions(const Config& config) {
    const QString common = u"Common"_s;
    const QString errors = u"Error Handling"_s;
    const QString className = config.value(u"connector.class"_s);
    QList<QJsonObject> all{definition(u"name"_s, u"STRING"_s, common, true),
                           definition(u"connector.class"_s, u"STRING"_s, common, true),
                           definition(u"tasks.max"_s, u"INT"_s, common, false, u"1"_s),
                           definition(u"key.converter"_s, u"CLASS"_s, common),
                           definition(u"value.converter"_s, u"CLASS"_s, common),
                           definition(u"transforms"_s, u"LIST"_s, u"Transforms"_s),
                           definition(u"errors.tolerance"_s, u"STRING"_s, errors, false, u"none"_s)};
    if (className.contains(u"Sink"))
        all += {definition(u"topics"_s, u"LIST"_s, common), definition(u"topics.regex"_s, u"STRING"_s, common),
                definition(u"errors.deadletterqueue.topic.name"_s, u"STRING"_s, errors)};
    for (const auto& each : config.value(u"transforms"_s).split(u',', Qt::SkipEmptyParts)) {
        const QString prefix = u"transforms.%1."_s.arg(each.trimmed());
        const QString group = u"Transforms: "_s + each.trimmed();
        all.append(definition(prefix + u"type"_s, u"CLASS"_s, group, true));
        if (config.value(prefix + u"type"_s) == QLatin1String(FakeConnect::kTransformClass))
            all.append(definition(prefix + u"field"_s, u"STRING"_s, group, true));
    }
    return all + definitionsOf(className);
}

inline QStringList choicesOf(const QString& name) {
    if (name == u"snapshot.mode")
        return {u"initial"_s, u"always"_s, u"no_data"_s};
    if (name == u"errors.tolerance")
        return {u"none"_s, u"all"_s};
    return name.startsWith(u"transforms.") && name.endsWith(u".type")
               ? QStringList{QString::fromLatin1(FakeConnect::kTransformClass)}
               : QStringList();
}

inline Reply validate(const Config& config) {
    if (definitionsOf(config.value(u"connector.class"_s)).isEmpty())
        return failure(500, u"Failed to find any class that implements Connector and which name matches "_s +
                                config.value(u"connector.class"_s));
    QJsonArray configs;
    QStringList groups;
    qsizetype errorCount = 0;
    for (const auto& each : allDefinitions(config)) {
        const QString name = each[u"name"].toString();
        const QString value =
            config.value(name).contains(u"${") ? QString::fromLatin1(FakeConnect::kResolvedSecret) : config.value(name);
        const QStringList choices = choicesOf(name);
        bool isNumber = false;
        (void)value.toInt(&isNumber);
        QStringList errors;
        if (each[u"required"].toBool() && value.isEmpty())
            errors.append(u"Missing required configuration \"%1\" which has no default value."_s.arg(name));
        else if (each[u"type"] == u"INT"_s && !value.isEmpty() && !isNumber)
            errors.append(u"Invalid value %1 for configuration %2: Not a number of type INT"_s.arg(value, name));
        else if (!choices.isEmpty() && !value.isEmpty() && !choices.contains(value))
            errors.append(u"Invalid value %1 for configuration %2: not one of the choices"_s.arg(value, name));
        else if (name == u"topics" && value.isEmpty() && config.value(u"topics.regex"_s).isEmpty())
            errors.append(u"Must configure one of topics or topics.regex"_s);
        errorCount += errors.size();
        groups.append(each[u"group"].toString());
        configs.append(
            QJsonObject{{u"definition"_s, each},
                        {u"value"_s, QJsonObject{{u"name"_s, name},
                                                 {u"value"_s, each[u"type"] == u"PASSWORD"_s ? u"[hidden]"_s : value},
                                                 {u"recommended_values"_s, QJsonArray::fromStringList(choices)},
                                                 {u"errors"_s, QJsonArray::fromStringList(errors)},
                                                 {u"visible"_s, true}}}});
    }
    groups.removeDuplicates();
    groups.removeAll(QString());
    return {200, QJsonObject{{u"error_count"_s, errorCount},
                             {u"groups"_s, QJsonArray::fromStringList(groups)},
                             {u"configs"_s, configs}}};
}

} // namespace tests::fake_connect
