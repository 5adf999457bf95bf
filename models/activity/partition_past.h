#pragma once
// Inside models/activity: one group's commits in one partition, beside where that partition ended. Ends are known only
// at the times that were looked up, so the two ways to fill the time between them matter. Pure.

#include "models/past/group_log.h"
#include "models/past/topic_log.h"

#include <optional>

namespace models::activity {

class PartitionPast {
public:
    /// `commits` are those of one span. `isExact` says that offsets count messages. `log` must outlive this object.
    PartitionPast(const past::TopicLog& log, int partition, QList<past::Commit> commits, bool isExact);

    [[nodiscard]] client::TopicPartition name() const { return {m_log->topic, m_partition}; }
    [[nodiscard]] const QList<past::Commit>& commits() const { return m_commits; }
    [[nodiscard]] bool isExact() const { return m_isExact; }

    /// The commit that held at that time, or null if that is not known.
    [[nodiscard]] const past::Commit* commitAt(qint64 timeMs) const;
    /// It is empty unless the commit and the end are known and fit each other.
    [[nodiscard]] std::optional<qint64> lagAt(qint64 timeMs) const;
    /// The age of the oldest unread message. It is empty unless ends are known around that message's time, a step or
    /// a part of its age apart.
    [[nodiscard]] std::optional<qint64> behindMsAt(qint64 timeMs, qint64 stepMs) const;
    /// An end for the judges. It never lets a message wait that may not have been there, so they find no false problem.
    [[nodiscard]] qint64 cautiousEndAt(qint64 timeMs) const;
    /// The times between two commits that lie so far apart, over messages which are gone by now, that those may have
    /// expired unread.
    [[nodiscard]] QList<std::pair<qint64, qint64>> doubtfulSteps() const;
    /// When commits paused for long although messages probably came, those with the most messages first.
    [[nodiscard]] QList<qint64> standstillsMs(qint64 fromMs, qint64 toMs) const;

private:
    const past::TopicLog* m_log;
    int m_partition;
    QList<past::Commit> m_commits;
    bool m_isExact;
    timeline::Trail m_ends;
    timeline::Trail m_leastEnds; ///< From the time of each point on, the end was at least its offset.
};

} // namespace models::activity
