#pragma once
// Hides the secrets that Kafka Connect keeps in clear in its own topics. Pure; any thread.

#include "models/client/kafka_types.h"

namespace models::masking {

/// Workers can give their config and status topics any name, so this is a wide guess. Other topics that it matches
/// lose nothing, because only messages of Connect's form are changed.
bool mayHoldConnectSecrets(const QString& topic);
/// Whether the message has a connector's or a task's settings, or the session key.
bool isOfConnectConfig(const client::Record& record);
/// Masks the settings of a connector or a task, the session key, or a trace. Returns the masked fields.
QStringList maskConnectSecrets(client::Record& record);
/// Whether the message has a mask where Connect expects a secret, as in an export of masked messages.
bool lacksConnectSecrets(const client::Record& record);

} // namespace models::masking
