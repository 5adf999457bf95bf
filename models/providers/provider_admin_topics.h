#pragma once
// Turns what a user asks of a topic into what its provider will do. The functions are pure, return what they are given
// under Kafka's rules, and leave their own results unchanged. An error has no `what`.

#include "models/providers/provider_admin_types.h"

namespace models::providers {

/// The name of a topic or group in Kafka, which begins with the prefix of a shared plan.
QString fullName(const TopicRules& rules, const QString& name);

/// Fills in what the provider needs, and refuses what it cannot do. `warnings` gets what differs from the request.
Result<client::NewTopic> decideTopic(const TopicRules& rules, client::NewTopic topic, QStringList& warnings);

/// The same for changes of a topic that has these settings now. It adds the changes that the others imply. A provider
/// cannot remove a setting, so a reset becomes the default value.
Result<QList<client::ConfigChange>> decideSettings(const TopicRules& rules, QList<client::ConfigChange> changes,
                                                   const QList<client::ConfigEntry>& entries, QStringList& warnings);

/// The nearest topic that the provider allows, for a topic that Samsa has shaped itself, such as a copy's target.
/// If retention cannot be unlimited and the provider names no maximum, it is at least `retentionNeededMs`.
client::NewTopic nearestTopic(const TopicRules& rules, client::NewTopic topic, qint64 retentionNeededMs = 0);

} // namespace models::providers
