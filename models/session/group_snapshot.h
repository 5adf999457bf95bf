#pragma once
// What a session knows about the groups of its cluster. These are values that never change after they are published.
// A number is -1 when it is not known.

#include "models/base/certainty.h"
#include "models/client/kafka_types.h"

#include <QList>
#include <QString>
#include <algorithm>

namespace models::session {

struct GroupPartition {
    client::TopicPartition partition;
    qint64 committed = -1;
    qint64 end = -1;
    qint64 lag = -1;
    QString memberId; ///< who reads it, empty = nobody
    QString clientId;
    QString host;
    qint64 unreadSinceMs =
        -1; ///< when the oldest message that it has not read was written; 0 = nothing unread, -1 = not known
    bool unreadAtLeast = false; ///< it was before that: Samsa has not watched for longer
    qint64 begin = -1;          ///< The first offset that the partition still has.
    Certainty lagCertainty = {};
    int leaderEpoch = -1;          ///< Of the commit. Consumers name it, and most tools that reset offsets do not.
    bool isPastEnd = false;        ///< The committed offset lies beyond an end that was read after the commit.
    qint64 openTransactionAt = -1; ///< Where a transaction begins that `read_committed` cannot get past.
    qint64 deletedUnread = 0;      ///< The offsets that were deleted before the group read them.
    qint64 unreadTimestampMs = 0;  ///< The timestamp of the oldest unread message, or 0.
    bool unreadAtMost = false;     ///< Only that timestamp dates it, and it may have arrived much later.
    bool operator==(const GroupPartition&) const = default;

    /// The offset that the group reads next: its commit, or the first offset if it has none or that one was deleted.
    [[nodiscard]] qint64 position() const { return std::max(committed, begin); }
    [[nodiscard]] Figure lagFigure() const { return {lag, lagCertainty}; }
    [[nodiscard]] Figure timeLagFigure(qint64 nowMs) const;
    /// Weakens the lag, and forgets the facts that need a fresh reading.
    void markStale(const Certainty& stale);
};
struct Group {
    QString id;
    QString state; ///< Kafka's word
    QString type;
    QString assignor;
    int coordinator = -1;
    QList<client::GroupMember> members;
    QList<GroupPartition> partitions; ///< by topic and partition
    qint64 lag = -1;
    double lagPerSecond = 0;   ///< growth, negative = catching up
    qint64 unreadSinceMs = -1; ///< of the partition that is farthest behind in time, as in GroupPartition
    bool unreadAtLeast = false;
    std::optional<Error> error;
    QList<client::Subtopology> topology = {}; ///< of a streams group
    /// Covers `lag`. It is "at least" when a partition has no readable end, or when the group may read
    /// topics that this login cannot see.
    Certainty lagCertainty = {};
    bool pending = false;    ///< The first answers, which may change the lag or make it more certain, are on their way.
    bool isReplay = false;   ///< It only holds the position of one of Samsa's replays.
    bool hasProtocol = true; ///< False if clients only store offsets in it, without joining.
    bool hasStreamsCommits = false; ///< The metadata of its offsets is that of Kafka Streams.
    /// It has no members, but its offsets keep advancing: its consumers pick their own partitions, as Flink's do.
    bool commitsWithoutMembers = false;
    bool operator==(const Group&) const = default;

    [[nodiscard]] bool isStreamsApplication() const {
        return hasStreamsCommits || assignor == u"stream" || type.compare(u"streams", Qt::CaseInsensitive) == 0;
    }
    /// Whether the group certainly reads no topic, like the workers of Kafka Connect. Sums and rules over many groups
    /// leave it out.
    [[nodiscard]] bool readsNothing() const { return lag < 0 && !error && lagCertainty.isExact(); }
    /// Whether the group has no members and has not been seen to commit. Consumers that pick their own partitions
    /// commit without being members.
    [[nodiscard]] bool isIdle() const { return members.isEmpty() && !commitsWithoutMembers && !error; }
    /// The first partition whose committed offset lies beyond its end, or null.
    [[nodiscard]] const GroupPartition* partitionPastEnd() const;
    /// The number of messages that the group can still read.
    [[nodiscard]] Figure lagFigure() const;
    /// The age of the oldest unread message in milliseconds, or 0 when nothing is unread.
    [[nodiscard]] Figure timeLagFigure(qint64 nowMs) const;
};
struct GroupsSnapshot {
    QList<Group> groups; ///< by id
    /// Whether `groups` is the whole list. It is not exact while a coordinator does not answer or the login cannot list
    /// every group.
    Certainty completeness = {};
    bool pending = false; ///< A broker has not answered its first request for groups yet.
    /// The sum over all groups.
    [[nodiscard]] Figure totalLag() const;
    [[nodiscard]] const Group* find(const QString& id) const;
};

/// Marks every figure as stale, for a session that has lost its connection.
void markStale(GroupsSnapshot& groups, const Certainty& stale);

} // namespace models::session
