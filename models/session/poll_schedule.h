#pragma once
// Inside models/session: decides what a round asks about. A small cluster is asked about everything in every round. On
// a larger one, only busy topics and groups are. Quiet ones rest, and their turns are spread over the rounds.
//
//     what                                      on a cluster of 3,000 partitions or 500 groups, or more
//     the ends of a quiet topic                 every 60 s, or every 30 s if a running group reads it
//     its first offsets                         every 120 s
//     a quiet group's members and offsets       every 60 s
//     the metadata of all topics                every 30 s
//     a broker's list of groups                 every 15 s
//
// Smaller clusters rest for proportionally less. This is pure state, and its times come from a monotonic clock.

#include "models/wire/wire_client.h"

#include <QHash>
#include <QSet>
#include <optional>

namespace models::session {

/// What one reading of a group showed.
struct GroupActivity {
    QStringList topics = {};      ///< All that it reads.
    QStringList committedIn = {}; ///< The topics in which a committed offset has moved since the last reading.
    QStringList behindIn = {};    ///< The topics in which it is more than a little behind.
    bool hasNewMembers = false;   ///< Its members or its state have changed since the last reading.
    bool isRunning = false;       ///< It has members, or keeps committing without them.
    bool hasLag = false;
};

/// Limits the fetches that count unread messages.
struct FetchBudget {
    std::optional<qint64> bytes = {}; ///< Without a value, there is no limit.
    QSet<QString> exemptGroups = {};
};

class PollSchedule {
public:
    enum class Offsets { None, Ends, EndsAndBegins };

    void setSize(int partitions, int groups) { m_size = std::max(partitions, groups * kPartitionsPerGroup); }
    /// Nothing rests from now on, whatever the size.
    void askAboutEverything() { m_asksAboutEverything = true; }
    /// Makes everything due once.
    void refresh();
    /// How long a quiet topic or group rests at most. It is 0 if nothing rests.
    [[nodiscard]] qint64 restMs() const;

    /// These two return whether it was resting.
    bool lookAtTopic(const QString& topic, qint64 nowMs);
    bool lookAtGroup(const QString& group, qint64 nowMs);
    void noteEndsMoved(const QString& topic, qint64 nowMs);
    void noteGroup(const QString& group, const GroupActivity& activity, qint64 nowMs);

    /// Returns what is due of a topic, and records it as asked. `withBegins` is set in those rounds that read the first
    /// offsets of busy topics.
    [[nodiscard]] Offsets takeOffsets(const QString& topic, bool withBegins, qint64 nowMs);
    /// A group stays due until noteGroup() is called for it.
    [[nodiscard]] bool isGroupDue(const QString& group, qint64 nowMs) const;

    /// librdkafka asks for one group at a time, so the groups take turns. Returns those of this round.
    [[nodiscard]] QStringList takeGroupTurn(const QStringList& groups, qint64 roundMs);
    /// The longest time that a group has had to wait for such a turn. It is 0 if every round asks about all.
    [[nodiscard]] qint64 groupTurnMs() const { return m_groupTurnMs; }

    /// Whether a request for metadata has to include the topics.
    [[nodiscard]] bool areTopicsDue(qint64 nowMs) const;
    void noteTopics(qint64 nowMs);
    /// Something suggests that leaders or topics have changed.
    void doubtTopics() { m_topicsMs.reset(); }

    [[nodiscard]] wire::GroupSelection selectGroups(int broker, qint64 nowMs) const;
    /// `isNew` is false if the list may be the one that selectGroups() offered.
    void noteList(int broker, const QList<client::GroupListing>& listings, bool isNew, qint64 nowMs);
    /// Something suggests that groups have moved or vanished.
    void doubtLists();

    [[nodiscard]] FetchBudget fetchBudget(qint64 nowMs) const;
    void noteFetched(qint64 bytes, qint64 nowMs);

private:
    static constexpr int kPartitionsPerGroup = 6; ///< A group costs about as much as this many partitions.

    struct Topic {
        std::optional<qint64> askedMs;
        qint64 beginsAskedMs = 0;
        qint64 busyUntilMs = 0;
        qint64 movedMs = -1;      ///< When its ends were last seen to move.
        qint64 readUntilMs = 0;   ///< Until then, a running group counts as its reader.
        qint64 behindUntilMs = 0; ///< Until then, a running group counts as behind in it.
    };
    struct Group {
        QStringList topics;
        int readings = 0;
        qint64 readMs = 0;
        qint64 busyUntilMs = 0;
        qint64 activeUntilMs = 0;    ///< After this time it counts as abandoned.
        qint64 unsettledUntilMs = 0; ///< Until then, a member that has left may return.
    };
    struct List {
        QList<client::GroupListing> listings;
        std::optional<qint64> takenMs;
    };
    [[nodiscard]] qint64 fetchCredit(qint64 nowMs) const;

    int m_size = 0;
    bool m_asksAboutEverything = false;
    QHash<QString, Topic> m_topics;
    QHash<QString, Group> m_groups;
    QHash<QString, qint64> m_shownUntilMs; ///< By group.
    QHash<int, List> m_lists;              ///< By broker.
    std::optional<qint64> m_topicsMs;
    qsizetype m_nextGroup = 0;
    qint64 m_groupTurnMs = 0;
    qint64 m_fetchDebt = 0; ///< Bytes that were fetched and not yet paid off, as of `m_fetchedMs`.
    qint64 m_fetchedMs = 0;
};

} // namespace models::session
