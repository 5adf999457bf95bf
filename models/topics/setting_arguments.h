#pragma once
// Settings as the arguments of commands.

#include "models/client/kafka_types.h"
#include "models/operations/operation.h"

namespace models::topics {

/// Reads arguments such as "retention.ms=2h". A number without a unit keeps Kafka's unit. A secret is refused, because
/// other users and the shell's history can see arguments.
Result<QList<client::ConfigChange>> parseSettings(const QStringList& arguments);

/// The error for a secret that was given as an argument. It does not repeat the value.
std::unexpected<Error> secretInArgument(const QString& name);

/// Reads a broker's ID, or "all" for the settings that all brokers share.
Result<client::ConfigResource> parseBroker(const QString& argument);

/// "orders", "broker 2" or "all brokers". Plan::expectation includes it, so the wording must not change.
QString resourceText(const client::ConfigResource& resource);

/// A table of settings: those that were set on the resource come first, and secrets are masked. Unless `all` is true,
/// settings that have Kafka's default value are left out.
operations::Section settingsSection(const client::ConfigResource& resource, const QList<client::ConfigEntry>& entries,
                                    bool all);

/// Stands in for a secret value.
inline QString maskedValue() {
    return QStringLiteral("\u2022\u2022\u2022");
}

} // namespace models::topics
