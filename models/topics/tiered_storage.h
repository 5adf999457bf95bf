#pragma once
// Tiered storage: which offsets of a topic are only in remote storage, and what its settings will do.

#include "models/operations/answer.h"
#include "models/topics/cleanup_effects.h"
#include "models/topics/topic_contents.h"

namespace models::topics {

/// The settings of a topic that concern its tiers. The first turns them on.
const QStringList& tierSettingNames();
bool isTiered(const QList<client::ConfigEntry>& settings);

/// The columns of tiersSection(), without rows.
PlainTable emptyTierTable();
/// Asks the leaders of a tiered topic for their local and remote ranges. It blocks.
Result<operations::Section> tiersSection(operations::Context& context, const client::TopicState& topic,
                                         const TopicContents& contents);

/// Adds to the plan what follows for a topic's tiers. Call it after the plan has its undo.
void describeTiers(const SettingValues& before, const ChangedSettings& changed, operations::Plan& plan);

} // namespace models::topics
