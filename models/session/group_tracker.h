#pragma once
// Inside models/session: the consumer groups of a cluster, their committed offsets over the last minute, and how they
// keep up. Pure state.

#include "models/session/backlog.h"
#include "models/session/past_lag.h"
#include "models/session/readings.h"
#include "models/session/snapshots.h"

#include <QHash>
#include <QMap>
#include <array>
#include <deque>
#include <vector>

namespace models::session {

class GroupTracker {
public:
    /// Takes the topics that the login can see, sorted by name.
    void setTopics(const QList<client::TopicState>& topics) { m_topics = topics; }
    /// Says whether Kafka may be leaving topics or groups out of its answers to this login.
    void setHiding(bool topics, bool groups) {
        m_topicsMayBeHidden = topics;
        m_groupsMayBeHidden = groups;
    }
    /// The brokers that can be asked now, and whether every group has one of them. A group is gone when all of them
    /// have been asked and none has it.
    void setCoordinators(const QSet<int>& brokers, bool complete);
    /// `complete`: what is not among them is gone.
    void setGroups(const QList<client::GroupListing>& listings, bool complete);
    /// All that one broker coordinates.
    void setCoordinated(int broker, const wire::CoordinatedGroups& groups, qint64 nowMs, Readings& readings);
    void setDescriptions(const QList<client::GroupDescription>& descriptions);
    void setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed, qint64 nowMs,
                      Readings& readings);

    /// Returns the fetches that are due to count and date backlogs, by leader, and records them as sent.
    [[nodiscard]] QHash<int, QList<wire::BacklogQuery>> takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs,
                                                                           const Readings& readings);
    /// Restricts those fetches to one group. An empty ID stands for all.
    void countOnly(const QString& group) { m_onlyCounted = group; }
    void setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs);

    /// What earlier runs read, by group: counts for those that have not caught up since.
    void setPast(const QHash<QString, PastLag>& past) { m_past = past; }

    [[nodiscard]] QStringList ids() const { return m_groups.keys(); }
    [[nodiscard]] GroupsSnapshot snapshot(qint64 nowMs, const Readings& readings, qint64 monotonicNs = -1);
    /// The lag of each, for the charts; none of a group whose coordinator has been silent for longer than `freshMs`.
    [[nodiscard]] QList<std::pair<metrics::SeriesKey, double>> samples(qint64 nowMs, qint64 freshMs) const;

private:
    struct LagPoint {
        qint64 timeMs;
        qint64 lag;
        qint64 committed;
    };
    /// One group's way through one partition.
    struct Progress {
        QString topicId = {};
        CommitWindow window = {};
        Backlog backlog = {};
        qint64 endWithoutCommit = -1; ///< While nothing is committed, the partition's end when that was first seen.
    };
    struct Note {
        client::GroupListing listing;
        int coordinator = -1;      ///< who listed it, -1 = nobody does now
        qint64 missingSinceMs = 0; ///< while nobody lists it
        qint64 listedMs = 0;       ///< when its coordinator said so last; 0 = librdkafka asks
        client::GroupDescription description;
        QList<client::CommittedOffset> committed;
        qint64 committedMs = -1; ///< When the offsets were last read.
        int committedCount = 0;  ///< How many partitions had a commit and a known end then.
        bool isReplay = false;
        bool hasStreamsCommits = false;
        bool hadMembers = false;    ///< When the offsets were last read.
        QList<qint64> memberlessMs; ///< The last few times at which the offsets advanced without members.
        bool hasWholeLag = true;    ///< Otherwise the chart has a gap and there is no trend.
        std::optional<Error> error;
        std::deque<LagPoint> history;
        QMap<client::TopicPartition, Progress> progress; ///< A QHash would allocate 48 entries for the smallest group.
        GroupPace pace = GroupPace::Unknown;
        qint64 paceSinceMs = 0;
        GroupPace firstPace = GroupPace::Unknown; ///< of this run: it may have lasted before

        /// False for consumers that pick their own partitions and use the group only to store offsets.
        [[nodiscard]] bool isSubscribed() const { return !listing.simple || !description.members.isEmpty(); }
        /// Call it before `committed` is replaced by `now`.
        void noteCommits(const QList<client::CommittedOffset>& now, qint64 nowMs);
        [[nodiscard]] bool commitsWithoutMembers(qint64 nowMs) const;
    };
    /// A figure that nobody has confirmed for this long is stale.
    static constexpr qint64 kSilentMs = 15'000;

    [[nodiscard]] const client::TopicState* topicNamed(const QString& name) const;
    [[nodiscard]] int leaderOf(const client::TopicPartition& partition) const;
    /// Returns every partition that the group reads, with its commit and its reader.
    [[nodiscard]] QMap<client::TopicPartition, GroupPartition> partitionsOf(const Note& note) const;
    /// Fills in the partition's offsets and lag. Returns false if its topic was deleted, so that it does not count.
    bool measure(GroupPartition& partition, Progress& progress, const Readings& readings, qint64 nowMs,
                 qint64 monotonicNs) const;
    /// Adds the offsets that were just read to the history from which verdicts and trends come.
    void record(Note& note, qint64 nowMs, Readings& readings);
    /// Returns "at least" if the group may read partitions that Samsa does not know about.
    [[nodiscard]] Certainty hiddenLag(const Note& note, const Readings& readings) const;
    [[nodiscard]] static Assessment assess(const GroupPartition& partition, const Progress& progress, bool hasReader,
                                           qint64 nowMs);
    [[nodiscard]] Certainty completeness(qint64 nowMs) const;
    [[nodiscard]] Group groupOf(Note& note, qint64 nowMs, const Readings& readings, qint64 monotonicNs);
    /// Takes back the beginnings of what lasts since an earlier run.
    void reachBack(Group& group, const Note& note) const;
    [[nodiscard]] bool isGone(const Note& note, qint64 nowMs) const;
    QMap<QString, Note> m_groups;
    QString m_onlyCounted;
    QHash<QString, PastLag> m_past;
    QList<client::TopicState> m_topics;
    bool m_topicsMayBeHidden = false;
    bool m_groupsMayBeHidden = false;
    std::optional<bool> m_listComplete; ///< Set only when librdkafka lists the groups.
    QSet<int> m_coordinators;
    bool m_coordinatorsComplete = true;
    QHash<int, qint64> m_answeredMs; ///< by broker: when it listed its groups last
};

/// How a group keeps up, from its samples of the last minute: (time in ms, lag, sum of committed offsets), oldest
/// first. Which way the lag goes is judged by the last twenty seconds: what grew before and falls now is catching up.
GroupPace paceOf(const std::vector<std::array<qint64, 3>>& samples, int members);
/// Messages a second by which the lag grew over the same time; below zero where it fell, 0 where that is not known yet.
double lagGrowth(const std::vector<std::array<qint64, 3>>& samples);

} // namespace models::session
