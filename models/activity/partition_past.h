#pragma once
// Inside models/activity: one group's commits in one partition, beside where that partition ended. Ends are known only
// at the times that were looked up, and only as far as the messages' timestamps say when they arrived. Pure.

#include "models/activity/undated_offsets.h"
#include "models/timeline/timeline.h"

#include <optional>

namespace models::activity {

class PartitionPast {
public:
    /// `isExact` says that offsets count messages. What `evidence` refers to must outlive this object.
    PartitionPast(const PartitionEvidence& evidence, qint64 stepMs, bool isExact);

    [[nodiscard]] client::TopicPartition name() const { return {m_log->topic, m_partition}; }
    [[nodiscard]] const QList<past::Commit>& commits() const { return m_commits; }
    [[nodiscard]] bool isExact() const { return m_isExact; }

    /// The commit that held at that time, or null if that is not known.
    [[nodiscard]] const past::Commit* commitAt(qint64 timeMs) const;
    /// It is empty unless the commit and the end are known and fit each other.
    [[nodiscard]] std::optional<qint64> lagAt(qint64 timeMs) const;
    /// How many messages of that lag may already have been deleted.
    [[nodiscard]] qint64 mayHaveExpiredAt(qint64 timeMs) const;
    /// Whether the timestamps put messages before that time which probably came later.
    [[nodiscard]] bool isMisdatedAt(qint64 timeMs) const;
    /// Whether the lag rests on timestamps that nothing confirms.
    [[nodiscard]] bool isUnconfirmedAt(qint64 timeMs) const;
    /// The age of the oldest unread message. It is empty unless ends are known around that message's time, a step or
    /// a part of its age apart.
    [[nodiscard]] std::optional<qint64> behindMsAt(qint64 timeMs, qint64 stepMs) const;

    /// The ends that lookups have proved. No commit is among them.
    [[nodiscard]] const timeline::Trail& provenEnds() const { return m_provenEnds; }
    /// An end for the judges. It never lets a message wait that may not have been there, so they find no false problem.
    [[nodiscard]] qint64 cautiousEndAt(qint64 timeMs) const;
    /// Since when lookups have followed the end without a hole. It is 0 if `timeMs` lies in a hole.
    [[nodiscard]] qint64 endsKnownSinceMs(qint64 timeMs) const;

    /// The times between two commits in which the group may have jumped over messages that retention had deleted.
    [[nodiscard]] const QList<std::pair<qint64, qint64>>& doubtfulSteps() const { return m_doubtfulSteps; }
    /// The steps among those that were jumps, oldest first. Their lengths leave out a usual step of reading.
    [[nodiscard]] QList<timeline::Jump> losses() const;
    /// Whether a pause in that time outlasted the topic's retention, and ended with such a step.
    [[nodiscard]] bool mayHaveLostIn(qint64 fromMs, qint64 toMs) const;
    /// When the last pause ended in which messages waited, if that was within (fromMs, toMs]. Otherwise it is 0.
    [[nodiscard]] qint64 resumedMs(qint64 fromMs, qint64 toMs) const;
    /// The time of the last commit that had kept up, if the group fell behind within a few steps of `aroundMs`.
    [[nodiscard]] std::optional<qint64> fellBehindMs(qint64 aroundMs) const;

private:
    /// Whether the group was advancing at that time, although the timestamps say that nothing had come for a while.
    [[nodiscard]] bool readsWithoutWrites(qint64 timeMs) const;

    const past::TopicLog* m_log;
    int m_partition;
    QList<past::Commit> m_commits;
    qint64 m_stepMs;
    bool m_isExact;
    OffsetRanges m_undated;
    timeline::Trail m_ends;
    timeline::Trail m_provenEnds;
    timeline::Trail m_leastEnds;              ///< From the time of each point on, the end was at least its offset.
    QList<std::pair<qint64, qint64>> m_known; ///< The times between the holes in the ends, oldest first.
    QList<std::pair<qint64, qint64>> m_doubtfulSteps;
};

} // namespace models::activity
