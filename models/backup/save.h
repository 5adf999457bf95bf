#pragma once
// Adds a point to a place. Data files come first and the manifest last, so earlier points stay whole whatever fails.
// Every few seconds an unfinished manifest records how far it has come, and the next run continues there. It blocks.

#include "models/backup/survey.h"
#include "models/backup/work.h"

namespace models::backup {

struct Saved {
    QString id;
    Point point;
    qint64 newMessages = 0;
    qint64 newBytes = 0;
    QStringList notes = {};   ///< Sentences about what was out of the ordinary, but has cost nothing.
    QStringList leftOut = {}; ///< Sentences about the gaps of the point, and about named topics that do not exist.
    qint64 stuckSinceMs = 0;  ///< The earliest TopicSurvey::stuckSinceMs, or 0.
    /// Why a topic could not be read. The point then has no ID, and waits for the next run to finish it.
    std::optional<Error> unreadable = {};
};

/// The originals of masked topics are saved only after the audit log has recorded that.
Result<Saved> save(operations::Context& context, Archive& archive, const SaveRequest& request, Stopper& stopper,
                   Activity& activity);
/// The names of the topics whose originals the backup would hold although a rule masks them.
QStringList revealedTopics(const Survey& survey);

} // namespace models::backup
