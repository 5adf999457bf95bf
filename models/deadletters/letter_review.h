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
    /// Returns the key with which a restored letter is sent. It is null if no key is changed.
    std::function<std::optional<QByteArray>(const client::Record&)> sentKeyOf = {};
};

/// Follows the compacted topics that a review has read in full.
class NewerValueWatch {
public:
    virtual ~NewerValueWatch() = default;
    /// Reads what has been written since the last call. After a failure, only a new review is reliable.
    virtual Result<void> catchUp() = 0;
    /// Ask before the letter is sent, because afterwards its own message is the newer value.
    [[nodiscard]] virtual bool hasNewerValue(const LetterPlace& letter) const = 0;
};

struct LetterReview {
    /// Their topic is compacted, and it or another of the letters has a newer value or tombstone for their key.
    QSet<LetterPlace> outdated;
    QList<sending::Finding> doubts;         ///< About the topics in which newer values could not be ruled out.
    std::shared_ptr<NewerValueWatch> watch; ///< It is null if there is no topic to follow.
};

Result<LetterReview> reviewLetters(const ReviewRequest& request);

} // namespace models::deadletters
