#pragma once
// Chooses where a point ends. It looks for a moment at which the ends of all partitions and the positions of all groups
// hold the same transactions, and notes a gap for the topics that have no such moment. The calls block.

#include "models/backup/probes.h"
#include "models/backup/survey.h"

namespace models::backup {

/// Sets the start and the end of each partition for a plan, which waits neither for leaders nor for transactions.
Result<void> estimateCut(operations::Context& context, const SaveRequest& request, QList<TopicSurvey>& surveys);
/// Sets the start and the end of each partition, and the groups.
Result<void> readCut(operations::Context& context, const SaveRequest& request, QList<TopicSurvey>& surveys,
                     Probes& probes);

} // namespace models::backup
