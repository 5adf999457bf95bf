#pragma once
// Words what a topic's cleanup settings do to its messages. Compaction and retention never share a figure. Pure.

#include "models/compaction/compaction_settings.h"
#include "models/compaction/topic_survey.h"

namespace models::compaction {

struct CleanupPreview {
    QString headline;      ///< "3,000 messages become 300"
    QStringList sentences; ///< What is removed, and when.
    QString keys;          ///< About messages without a key. Empty unless the settings compact.
    bool hasKeyless = false;
    QStringList caveats; ///< What was estimated or not read.
    /// Of the mechanism that the headline is about. Both are zero if there is no figure.
    qint64 keptBytes = 0;
    qint64 freedBytes = 0;
};

/// `survey` is null if the topic has not been read.
CleanupPreview previewCleanup(const TopicSurvey* survey, const CompactionSettings& inForce,
                              const CompactionSettings& wanted, qint64 nowMs);

} // namespace models::compaction
