#pragma once
// Compares dead letters with the topics that they would go back to. It blocks, so only workers call it.

#include "models/deadletters/originals.h"
#include "models/sending/finding.h"

#include <QSet>

namespace models::deadletters {

using LetterPlace = std::pair<int, qint64>; ///< The partition and the offset in the dead-letter topic.

struct ReviewRequest {
    client::ClientConfig config;
    QString topic;                ///< The dead-letter topic.
    QList<sending::Range> ranges; ///< The letters that would be sent together.
    bool findsNewerValues = true;
    IsCancelled isCancelled = {};
    std::function<void(const RestoredLetter&)> visit = {}; ///< It gets each letter, without any masks.
};

struct LetterReview {
    /// Their topic is compacted, and it or another of the letters has a newer value or tombstone for their key.
    QSet<LetterPlace> outdated;
    QList<sending::Finding> doubts; ///< About the topics in which newer values could not be ruled out.
};

Result<LetterReview> reviewLetters(const ReviewRequest& request);

} // namespace models::deadletters
