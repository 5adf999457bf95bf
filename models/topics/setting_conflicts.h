#pragma once
// The settings of a topic that are valid one by one, but that Kafka refuses together, or in some versions.

#include "models/topics/cleanup_effects.h"

namespace models::topics {

/// A clause that says why Kafka would refuse the change, or an empty text. Only conflicts in which a changed setting
/// takes part count, and settings that are missing from `before` take part in none.
QString conflictOf(const SettingValues& before, const ChangedSettings& changed);
/// The same as an error about `what`.
Result<void> refuseConflicts(const QString& what, const SettingValues& before, const ChangedSettings& changed);

// These may ask the brokers, and block.

/// Also refuses a value that only older brokers take.
Result<void> checkTopicSettings(operations::Context& context, const QString& what, const SettingValues& before,
                                const ChangedSettings& changed);
/// The same for a new topic, which inherits the brokers' defaults.
Result<void> checkNewTopicSettings(operations::Context& context, const QString& what, const ChangedSettings& own);

} // namespace models::topics
