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
};

/// A replay begins this long before its period, because the first commit only starts the line of reading.
inline constexpr qint64 kLeadInMs = 2 * series::kMinuteMs;

/// The times, beside the boundaries of the period, at which the ends of partitions tell since when messages waited.
QHash<client::TopicPartition, QList<qint64>> standstillsIn(const past::GroupLog& group, const past::TopicLogs& topics,
                                                           const past::Period& period);
/// `partitions` are those that the group reads, and `topics` has their topics.
GroupPast replayGroup(const past::GroupLog& group, const past::TopicLogs& topics,
                      const QList<client::TopicPartition>& partitions, const past::Period& period);

} // namespace models::activity
