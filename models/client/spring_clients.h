#pragma once
// Spring Boot gives each of an application's Kafka clients its own settings, and a connection has only one set. Pure.

#include "models/client/settings_text.h"

namespace models::client {

struct SpringSetting {
    Setting setting; ///< It has Kafka's name, and no value yet.
    Result<QString> value;
    QString client = {};     ///< "consumer", "producer", "admin" or "streams". It is empty if all clients get it.
    bool isProperty = false; ///< It is under `properties`, or a binder's `configuration`.
    QString scope = {}; ///< A binder, a binding or a channel that has clients of its own. It is empty for Spring Boot.
};

/// Adds the value that the application's consumer and producer would use for each name, or a problem if they differ.
/// As in KafkaProperties, a client's own setting overrides the common one, and on each of these two levels `properties`
/// overrides Spring's own name. Of two settings on the same level, the later counts. All scopes that have a
/// value must agree, because the application may use the clients of each.
void addEffectiveSettings(SettingsText& text, const QList<SpringSetting>& settings);

} // namespace models::client
