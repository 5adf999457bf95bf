#pragma once
// Inside models/session: the consumer groups of a cluster as they are now, with their lag. Pure state.

#include "models/session/backlog.h"
#include "models/session/poll_schedule.h"
#include "models/session/readings.h"
#include "models/session/snapshots.h"

#include <QHash>
#include <QMap>
#include <functional>

namespace models::session {

class GroupTracker {
public:
    /// Completes a group that has just been built. `before` is its last build, or null. `news` says when its offsets
    /// were true, if they have been read since then.
    using Complete =
        std::function<void(Group& group, const Group* before, const std::optional<timeline::Moment>& news)>;

    /// Takes the topics that the login can see, sorted by name.
    void setTopics(const QList<client::TopicState>& topics);
    /// Says whether Kafka may be leaving topics or groups out of its answers to this login.
    void setHiding(bool topics, bool groups);
    /// A quiet group may go unasked for this long.
    void setRest(qint64 restMs) { m_restMs = restMs; }
    /// Records that the broker's groups are due, except for the skipped ones. Those that were due before and have not
    /// been read since are taken out of `skipped`.
    void noteWanted(int broker, QHash<QString, QString>& skipped, qint64 nowMs);
    /// Has the next snapshot build every group again.
    void rebuildAll();
    /// The brokers that can be asked now, and whether every group has one of them. A group is gone when all of them
    /// have been asked and none has it.
    void setCoordinators(const QSet<int>& brokers, bool complete);
    /// `complete`: what is not among them is gone.
    void setGroups(const QList<client::GroupListing>& listings, bool complete);
    /// All that one broker coordinates. A list that is not new cannot show that a group is gone.
    void setCoordinated(int broker, const wire::CoordinatedGroups& groups, const timeline::Moment& moment,
                        const Readings& readings, bool isListNew);
    /// Whether a group has vanished from its coordinator's list, and has not turned up in another.
    [[nodiscard]] bool missesGroups() const;
    void setDescriptions(const QList<client::GroupDescription>& descriptions);
    void setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                      const timeline::Moment& moment, const Readings& readings);

    /// Returns the fetches that are due to count and date backlogs, by leader, and records them as sent.
    [[nodiscard]] QHash<int, QList<wire::BacklogQuery>> takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs,
                                                                           const Readings& readings,
                                                                           const timeline::Timeline& timeline,
                                                                           FetchBudget budget);
    /// Restricts those fetches to one group. An empty ID stands for all.
    void countOnly(const QString& group) { m_onlyCounted = group; }
    void setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs);

    [[nodiscard]] QStringList ids() const { return m_groups.keys(); }
    [[nodiscard]] int count() const { return static_cast<int>(m_groups.size()); }
    /// The timeline dates the backlogs. What depends on earlier commits is left to `complete`. A resting group stays as
    /// it was built, so its commits are not compared with ends that were read long after them.
    [[nodiscard]] GroupsSnapshot snapshot(qint64 nowMs, const Readings& readings, const timeline::Timeline& timeline,
                                          qint64 monotonicNs, const Complete& complete);

private:
    /// Kafka stores a share group's start offset long after its acknowledgements. Its lag is current, so the end less
    /// the lag says how far the group has got. The two are read at different times, and each pair gives only a bound.
    struct ShareProgress {
        qint64 finishedUpTo = -1;
        qint64 lag = -1;       ///< Of the last pair,
        qint64 endTakenNs = 0; ///< and when its end was read.
        bool hasNewLag = false;

        /// Returns the lag without the messages that have been deleted.
        qint64 take(const GroupPartition& reported, qint64 takenNs);
    };
    /// One group's position in one partition.
    struct Progress {
        QString topicId = {};
        Backlog backlog = {};
        ShareProgress share = {};
        qint64 committed = -1;
        qint64 committedSinceMs = 0;
        qint64 emptyUpTo = -1; ///< No message lay between the commit and this offset.
        bool hasMoved = false;
        bool isCountPostponed = false; ///< The budget for fetches did not allow the last one that was due.
    };
    struct Note {
        client::GroupListing listing;
        int coordinator = -1;      ///< who listed it, -1 = nobody does now
        qint64 missingSinceMs = 0; ///< while nobody lists it
        qint64 listedMs = 0;       ///< when its coordinator said so last; 0 = librdkafka asks
        client::GroupDescription description;
        QList<client::CommittedOffset> committed;
        qint64 committedMs = -1;        ///< When the offsets were last read.
        std::optional<qint64> wantedMs; ///< Since when newer ones have been asked for in vain.
        std::optional<timeline::Moment> news;
        std::optional<Group> built;
        bool isBuiltCurrent = false;
        bool isReplay = false;
        bool hasStreamsCommits = false;
        std::optional<Error> error;
        QMap<client::TopicPartition, Progress> progress; ///< A QHash would allocate 48 entries for the smallest group.

        [[nodiscard]] bool isShare() const { return listing.type.compare(u"share", Qt::CaseInsensitive) == 0; }
        /// False for consumers that pick their own partitions and use the group only to store offsets.
        [[nodiscard]] bool isSubscribed() const { return !listing.simple || !description.members.isEmpty(); }
    };
    /// A figure is stale once the answer that would confirm it is overdue by this much.
    static constexpr qint64 kSilentMs = 15'000;

    [[nodiscard]] const client::TopicState* topicNamed(const QString& name) const;
    [[nodiscard]] int leaderOf(const client::TopicPartition& partition) const;
    /// Returns every partition that the group reads, with its commit and its reader.
    [[nodiscard]] QMap<client::TopicPartition, GroupPartition> partitionsOf(const Note& note) const;
    /// Fills in the partition's offsets and lag. Returns false if its topic was deleted, so that it does not count.
    bool measure(GroupPartition& partition, Progress& progress, const Readings& readings, qint64 nowMs,
                 qint64 monotonicNs) const;
    /// Moves the backlogs to the offsets that were just read.
    void advance(Note& note, qint64 nowMs, const Readings& readings) const;
    /// Returns "at least" if the group may read partitions that Samsa does not know about.
    [[nodiscard]] Certainty hiddenLag(const Note& note, const Readings& readings) const;
    /// Sets `isPastEnd` and `deletedUnread`.
    static void noteCommitOutsideLog(GroupPartition& partition, const Progress& progress, qint64 nowMs);
    [[nodiscard]] Certainty completeness(qint64 nowMs) const;
    [[nodiscard]] Group groupOf(Note& note, qint64 nowMs, const Readings& readings, const timeline::Timeline& timeline,
                                qint64 monotonicNs);
    /// When the group's next reading was due, or will be at the latest.
    [[nodiscard]] qint64 dueMs(const Note& note) const;
    /// Whether its last build can be used again.
    [[nodiscard]] bool isResting(const Note& note, qint64 nowMs) const;
    [[nodiscard]] bool restsWithoutLag(const Note& note, qint64 nowMs) const {
        return isResting(note, nowMs) && note.built->lag == 0;
    }
    [[nodiscard]] bool isGone(const Note& note, qint64 nowMs) const;
    QMap<QString, Note> m_groups;
    QString m_onlyCounted;
    QList<client::TopicState> m_topics;
    bool m_topicsMayBeHidden = false;
    bool m_groupsMayBeHidden = false;
    std::optional<bool> m_listComplete; ///< Set only when librdkafka lists the groups.
    QSet<int> m_coordinators;
    bool m_coordinatorsComplete = true;
    QHash<int, qint64> m_answeredMs; ///< By broker: when it last answered a request for groups,
    QHash<int, qint64> m_listedMs;   ///< and when that included a new list.
    qint64 m_restMs = 0;
};

} // namespace models::session
