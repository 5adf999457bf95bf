#pragma once
// The work that a PastRequest or the GapFiller hands to a worker. It finds the gaps in what a session has watched, and
// reads only those. The calls block.

#include "models/activity/reconstructor.h"

namespace models::problems {
class ProblemLog;
}

namespace models::activity {

struct PastJob {
    std::shared_ptr<Reconstructor> reconstructor;
    QString cluster = {}; ///< The session's key.
    past::Period period = {};
    series::PiecesByKey recent = {}; ///< What the session has in memory of the series in question.
    std::shared_ptr<const timeline::Timeline> watched = {}; ///< The session's. It may be null.
    /// Since when the session has watched without a break. No gap lies after that.
    qint64 watchedSinceMs = 0;
    qint64 resumedMs = 0; ///< As in the session's timeline when the job began.
    past::Budget budget = {};
    bool mayKnowMoreLater = false; ///< The job sets it if a broker did not answer.
};

/// A reconstructed stretch of one series.
struct Filling {
    series::SeriesKey key;
    qint64 fromMs = 0;
    qint64 toMs = 0;
    series::Reconstruction series = {};
};

series::SeriesKey topicKey(const QString& topic);
/// The series that shows when the cluster as a whole was watched.
series::SeriesKey clusterKey();
/// What the history has of the series from `earlierMs` before the period on, and then what is in memory.
series::PiecesByKey watchedPieces(const PastJob& job, const QList<series::SeriesKey>& keys, qint64 earlierMs = 0);
/// The stretches of the period before `watchedSinceMs` that `watched` does not cover, newest first. Each begins on a
/// boundary, and close ones are merged.
QList<past::Period> gapsIn(const series::Pieces& watched, const past::Period& period, qint64 watchedSinceMs);
/// Whether a reconstructed problem began and ended while Samsa watched. The judge of the present then knew better.
bool wasWatchedThroughout(const problems::Problem& problem, const series::Pieces& watched, qint64 watchedSinceMs);

Result<TopicActivity> readActivity(PastJob& job, const QString& topic, const QStringList& readers);
Result<QList<Filling>> readTopicGaps(PastJob& job, const QStringList& topics);
/// The same for the cluster's traffic, which is the sum of these topics.
Result<QList<Filling>> readTrafficGaps(PastJob& job, const QStringList& topics);

struct GroupGaps {
    QString group = {};
    /// The minutes before the watching began are read whatever the period is, because the diagnosis needs them.
    bool needsLeadUp = false;
    qint64 onsetWithinMs = 0;
    /// It gets each part as it is read. The problems of a gap are certain only in its last part.
    std::function<void(const GroupPast& part, bool isLast)> take = {};
};
Result<void> readGroupGaps(PastJob& job, const GroupGaps& gaps);
/// Reads the gaps of the period for all these groups together, unless an earlier call has. Returns since when their
/// problems are known, or 0 if the newest gap is unknown.
Result<qint64> readClusterGaps(PastJob& job, QList<Reconstructor::SeenGroup> groups,
                               const std::function<void(const GroupPast&)>& take);

/// Moves reconstructed problems of one group into the log. One that lasted until the watching began stays in `found`
/// until the log has it too, or for some minutes. The group was last seen at `nowMs`. It does not block.
void recordProblems(QList<problems::Problem>& found, problems::ProblemLog& log, qint64 nowMs);

} // namespace models::activity
