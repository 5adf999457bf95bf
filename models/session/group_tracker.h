#pragma once
// Inside models/session: the consumer groups of a cluster as they are now, with their lag. Pure state.

#include "models/session/backlog.h"
#include "models/session/readings.h"
#include "models/session/snapshots.h"

#include <QHash>
#include <QMap>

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
    void setCoordinated(int broker, const wire::CoordinatedGroups& groups, const timeline::Moment& moment,
                        const Readings& readings);
    void setDescriptions(const QList<client::GroupDescription>& descriptions);
    void setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                      const timeline::Moment& moment, const Readings& readings);

    /// Returns the fetches that are due to count and date backlogs, by leader, and records them as sent.
    [[nodiscard]] QHash<int, QList<wire::BacklogQuery>> takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs,
                                                                           const Readings& readings,
                                                                           const timeline::Timeline& timeline);
    /// Restricts those fetches to one group. An empty ID stands for all.
    void countOnly(const QString& group) { m_onlyCounted = group; }
    void setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs);

    [[nodiscard]] QStringList ids() const { return m_groups.keys(); }
    /// The timeline dates the backlogs. What depends on earlier commits is left to group_verdict.h.
    [[nodiscard]] GroupsSnapshot snapshot(qint64 nowMs, const Readings& readings, const timeline::Timeline& timeline,
                                          qint64 monotonicNs = -1);
    /// When the group's offsets were true, if they have been read since the last call.
    [[nodiscard]] std::optional<timeline::Moment> takeNews(const QString& group);

private:
    /// One group's position in one partition.
    struct Progress {
        QString topicId = {};
        Backlog backlog = {};
        qint64 committed = -1;
        qint64 committedSinceMs = 0;
        bool hasMoved = false;
    };
    struct Note {
        client::GroupListing listing;
        int coordinator = -1;      ///< who listed it, -1 = nobody does now
        qint64 missingSinceMs = 0; ///< while nobody lists it
        qint64 listedMs = 0;       ///< when its coordinator said so last; 0 = librdkafka asks
        client::GroupDescription description;
        QList<client::CommittedOffset> committed;
        qint64 committedMs = -1; ///< When the offsets were last read.
        std::optional<timeline::Moment> news;
        bool isReplay = false;
        bool hasStreamsCommits = false;
        std::optional<Error> error;
        QMap<client::TopicPartition, Progress> progress; ///< A QHash would allocate 48 entries for the smallest group.

        /// False for consumers that pick their own partitions and use the group only to store offsets.
        [[nodiscard]] bool isSubscribed() const { return !listing.simple || !description.members.isEmpty(); }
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
    /// Moves the backlogs to the offsets that were just read.
    void advance(Note& note, qint64 nowMs, const Readings& readings) const;
    /// Returns "at least" if the group may read partitions that Samsa does not know about.
    [[nodiscard]] Certainty hiddenLag(const Note& note, const Readings& readings) const;
    [[nodiscard]] static Assessment assess(const GroupPartition& partition, const Progress& progress, qint64 nowMs);
    [[nodiscard]] Certainty completeness(qint64 nowMs) const;
    [[nodiscard]] Group groupOf(Note& note, qint64 nowMs, const Readings& readings, const timeline::Timeline& timeline,
                                qint64 monotonicNs);
    [[nodiscard]] bool isGone(const Note& note, qint64 nowMs) const;
    QMap<QString, Note> m_groups;
    QString m_onlyCounted;
    QList<client::TopicState> m_topics;
    bool m_topicsMayBeHidden = false;
    bool m_groupsMayBeHidden = false;
    std::optional<bool> m_listComplete; ///< Set only when librdkafka lists the groups.
    QSet<int> m_coordinators;
    bool m_coordinatorsComplete = true;
    QHash<int, qint64> m_answeredMs; ///< by broker: when it listed its groups last
};

} // namespace models::session
