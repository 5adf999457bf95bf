#pragma once
// Environment variables in a text: a .env file, a shell's exports, or the output of `samsa cluster env`. Pure.

#include "models/client/settings_text.h"

#include <QMap>
#include <QProcessEnvironment>

namespace models::client {

/// Whether the text has NAME=VALUE lines, and no names with dots as in Java's files.
bool isEnvText(const QString& text);

/// All variables whose values are known, without their quotes and comments.
QMap<QString, QString> variablesIn(const QString& text);

struct EnvSettings {
    SettingsText text;
    /// The client.properties with the login of a secure local cluster. It is named only if all addresses are on this
    /// computer, so that a pasted text cannot send a login elsewhere.
    QString loginFile = {};
};
EnvSettings readEnv(const QString& text, const QProcessEnvironment& environment);

} // namespace models::client
