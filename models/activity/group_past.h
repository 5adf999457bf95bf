#pragma once
// What a group did while Samsa was not watching. Its commits and members are played to the same Recorder and the same
// judges that watch the present, so both times follow the same rules. Pure.

#include "models/activity/group_events.h"
#include "models/past/group_log.h"
#include "models/past/topic_log.h"

namespace models::activity {

struct GroupPast {
    QString group = {};
    past::Period period = {};
    QHash<series::SeriesKey, series::Reconstruction> series = {}; ///< Written, read, lag and time behind.
    QList<qint64> lags = {};                        ///< At each boundary of the period, or -1 where it is not known.
    QList<std::pair<qint64, qint64>> replayed = {}; ///< The times of which commits and members are known.
    QList<GroupEvent> changes = {};
    QList<problems::Problem> problems = {}; ///< Those that lasted to the end of such a time are open.
    timeline::GroupRecord record = {};      ///< As it was at the end of the last such time.
    QString whyUnknown = {};                ///< As in GroupLog.
    bool mayKnowMoreLater = false;          ///< A broker did not answer.
    QList<qint64> readBurstsMs = {};        ///< The boundaries at which the reading has a burst.
};

/// A replay begins this long before its period, because the first commit only starts the line of reading.
inline constexpr qint64 kLeadInMs = 2 * series::kMinuteMs;

/// What a replay rests on. The logs must outlive it.
struct GroupEvidence {
    const past::GroupLog& group;
    const past::TopicLogs& topics; ///< Those that the group reads.
    past::Period period = {};
    const timeline::Timeline* watched = nullptr; ///< What a session has seen, or null.
    QList<qint64> watchedEdgesMs = {}; ///< Where the watched line of reading stops and resumes within the period.
};

/// What the cluster must be asked beyond the ends at the boundaries of the period, to tell since when messages waited.
struct OpenQuestions {
    QHash<client::TopicPartition, QList<qint64>> lookups = {};
    QList<std::pair<client::TopicPartition, qint64>> samples = {};
};
/// The answers to one round of questions raise those of the next.
inline constexpr int kQuestionRounds = 3;
void addQuestions(const GroupEvidence& evidence, OpenQuestions& questions);

/// A replay of one group reads its partitions about this often in all. With less, it is faster and coarser.
inline constexpr qint64 kReadingsOfGroup = 200'000;
/// `partitions` are those that the group reads.
GroupPast replayGroup(const GroupEvidence& evidence, const QList<client::TopicPartition>& partitions,
                      qint64 readings = kReadingsOfGroup);
/// Only the members and the jumps of the log's last span in [fromMs, toMs], which needs no lookup.
timeline::GroupRecord replayMembers(const past::GroupLog& group, qint64 fromMs, qint64 toMs);

} // namespace models::activity
