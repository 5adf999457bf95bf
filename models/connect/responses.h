#pragma once
// Turns the JSON of Kafka Connect into values, and back. Pure; any thread.

#include "models/connect/connect_types.h"

#include <QSet>

namespace models::connect {

Config configOf(const QJsonObject& json);
QJsonObject jsonOf(const Config& config);

/// The connector still has its secrets. `status` is empty just after a creation.
Connector connectorOf(const QString& cluster, const QString& name, const QJsonObject& info, const QJsonObject& status);
void hideSecrets(Connector& connector, const QSet<QString>& passwords);
/// Whether a trace repeats the value of a setting that only the plugin's definition could mark as a secret.
bool mayQuotePassword(const Connector& connector);

Setting settingOf(const QJsonObject& definition);
/// `config` is what was sent.
Validation validationOf(const QJsonObject& json, const Config& config, QSet<QString> passwords);
/// Hides the secrets of `config` in a message about it, and the values that its references were resolved to.
QString maskedMessage(const QString& message, const Config& config, const QSet<QString>& passwords);

/// Compares with a release of Apache Kafka, and understands Confluent Platform's numbers. True if `version` is unknown.
bool isAtLeast(const QString& version, int major, int minor);

} // namespace models::connect
