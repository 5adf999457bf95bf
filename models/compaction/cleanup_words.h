#pragma once
// The sentences about a forecast that the page, the command and plans share. Pure.

#include "models/compaction/forecast.h"
#include "models/compaction/topic_survey.h"

namespace models::compaction {

/// "about 900 of 1,000 messages (1.2 MB)"
QString removedAmount(const TopicSurvey& survey, const CompactionForecast& forecast);

/// When retention deletes the first message. It is empty if there is none to delete.
QString firstDeletionSentence(const RetentionForecast& forecast);
/// When compaction removes the first message. It is empty if there is none to remove.
QString firstCompactionSentence(const CompactionForecast& forecast);
/// What holds compaction back, until when, and which setting limits the wait.
QStringList holdSentences(const CompactionForecast& forecast, const CleanupSettings& wanted);

/// Why the times of an estimated forecast may be wrong.
QString estimateDoubt();

} // namespace models::compaction
