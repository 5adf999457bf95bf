#pragma once
// What the readers of Java's, Spring's, Quarkus's and .env files share. Each turns its file into settings with Kafka's
// names, which properties_file.cpp then translates for librdkafka. Pure.

#include "models/base/error.h"

#include <QMap>
#include <QStringList>
#include <functional>
#include <optional>

namespace models::client {

inline constexpr QLatin1String kServersSetting("bootstrap.servers");

struct Setting {
    QString name;
    QString value;
    int line = 0;
    QString nameInFile = {}; ///< Empty if it is `name`.
    QString written = {};    ///< In Java's files, the value before its escapes are undone.
};

struct SettingsText {
    QList<Setting> settings = {}; ///< Of two with one name, the later counts.
    QStringList unused = {};      ///< Names, or "line 7". Never a value.
    QList<Error> problems = {};
    QStringList notes = {};
};

/// Whether the setting says where a cluster or its registry is, or how to log in there.
bool isConnectionSetting(const QString& name);

/// The connection settings and the problems. Two profiles with the same result need no choice.
QMap<QString, QString> connectionIn(const SettingsText& text);

/// Replaces ${NAME} and ${NAME:default}.
struct Placeholders {
    std::function<std::optional<QString>(const QString& name)> valueOf;
    /// A shell writes ${NAME:-default}, and leaves placeholders in the values of its variables alone.
    bool isShell = false;

    /// The error names the variable that has no value.
    [[nodiscard]] Result<QString> fill(const QString& text) const;
};

/// Adds the setting, or else why its placeholders have no value. That is a problem only if the brokers need it.
void addFilled(SettingsText& text, Setting setting, const Result<QString>& value);

} // namespace models::client
