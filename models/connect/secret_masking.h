#pragma once
// Finds and hides the secrets in a connector's settings, which Connect returns in clear. A setting is secret if its
// plugin declares it a PASSWORD or if its name says so. A value may also contain a secret, as a JDBC URL does.
// References such as ${file:PATH:KEY} are not secrets. Pure; any thread.

#include "models/base/error.h"
#include "models/connect/connect_types.h"

#include <QSet>

namespace models::connect {

/// Replaces a secret. In an edit, it means "keep the value that the connector has".
inline constexpr QLatin1String kMask("********");

/// Whether the whole value is one reference to a config provider.
bool isReference(const QString& value);
/// Whether the value is a mask or contains one.
bool hasMask(const QString& value);

/// `passwords` holds the names of the settings whose type is PASSWORD.
QString maskedValue(const QString& name, const QString& value, const QSet<QString>& passwords = {});
Config maskedConfig(const Config& config, const QSet<QString>& passwords = {});
/// The texts that maskedConfig() hides.
QStringList secretsOf(const Config& config, const QSet<QString>& passwords = {});
/// Hides `secrets`, and whatever else looks like a password, in a trace or an error message.
QString maskedText(const QString& text, const QStringList& secrets = {});
/// Replaces the masks in `edited` with the secrets in `current`. Invalid if a mask has no secret behind it.
Result<Config> withSecretsRestored(const Config& edited, const Config& current, const QSet<QString>& passwords = {});

} // namespace models::connect
