#pragma once
// Words what a topic's cleanup settings do to its messages. Compaction and retention never share a figure. Pure.

#include "models/compaction/segments.h"
#include "models/compaction/topic_survey.h"

namespace models::compaction {

struct CleanupPreview {
    QString headline;      ///< "3,000 messages become 300"
    QStringList doubts;    ///< What the headline's figures leave out, or only estimate.
    QString earliest;      ///< When the first message can be lost. It is empty if none can, or if that is unknown.
    QString earliestDoubt; ///< Why that time is only an estimate.
    QStringList sentences; ///< What holds compaction back, and what else is removed.
    QString keys;          ///< About messages without a key, if there are any or compaction is being turned on.
    bool hasKeyless = false;
    /// Of the mechanism that the headline is about. Both are zero if there is no figure.
    qint64 keptBytes = 0;
    qint64 freedBytes = 0;
};

/// `survey` is null if the topic has not been read.
CleanupPreview previewCleanup(const TopicSurvey* survey, const CleanupSettings& inForce, const CleanupSettings& wanted,
                              qint64 nowMs);

} // namespace models::compaction
