#pragma once
// A group's commits and members at earlier times, as __consumer_offsets has them. These are plain values, and their
// times are the coordinator's.

#include "models/client/kafka_types.h"
#include "models/past/saved_past.h"

#include <QByteArray>
#include <QMap>
#include <limits>

namespace models::past {

struct Commit {
    qint64 timeMs = 0; ///< For a commit in a transaction, when that was committed.
    qint64 offset = 0; ///< It is -1 where the offset was deleted or has expired.
    int leaderEpoch = -1;
    bool operator==(const Commit&) const = default;
};

/// A member joined, got other partitions, or left.
struct MemberChange {
    qint64 timeMs = 0;
    client::GroupMember member = {}; ///< With all its partitions from then on.
    bool hasLeft = false;
    bool operator==(const MemberChange&) const = default;
};

/// A time of which every record was read. Entries that are dated `fromMs` or earlier give the state at its start.
struct GroupSpan {
    static constexpr qint64 kNever = std::numeric_limits<qint64>::max();

    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 fromOffset = 0; ///< In the group's partition of __consumer_offsets, or -1 if that is not known.
    qint64 toOffset = 0;
    /// Oldest first, without those that repeat an offset. Before its first entry, a partition's offset is not known.
    /// One that is known to have had no commit begins with an offset of -1.
    QMap<client::TopicPartition, QList<Commit>> commits = {};
    QList<MemberChange> members = {}; ///< Oldest first.
    /// Before this time, the group may have had any members. If it lies within the span, the members changed or
    /// rebalanced then. It may be kNever.
    qint64 membersKnownFromMs = 0;
    QList<qint64> rebalancesMs = {}; ///< Those that ended with the same members as before.
    bool hasAllPartitions = false;   ///< A partition that is not in `commits` had no commit.
    bool operator==(const GroupSpan&) const = default;
};

/// All that has been read of a group. It stays true after Kafka has compacted the records away.
struct GroupLog {
    static constexpr qint64 kThinnedStepMs = 30'000;

    QString group = {};
    QList<GroupSpan> spans = {}; ///< Oldest first. Spans that meet are merged.
    bool isShare = false;        ///< Its progress is kept elsewhere, so its spans have only members.
    bool hasProtocol = true;     ///< False if its clients only store offsets, without joining.
    /// Why the time outside the spans could not be read the last time, as a clause that can follow "because". It is
    /// not stored.
    QString whyUnknown = {};
    bool mayKnowMoreLater = false; ///< The group's coordinator did not answer the last time. It is not stored.
    QString source = {};           ///< The cluster, topic and partition from which the spans were read.
    /// Before this time, storing may have dropped commits between two that are at most kThinnedStepMs apart.
    qint64 thinnedToMs = 0;
    bool operator==(const GroupLog&) const = default;
};

/// The stored form, which history.db holds. A large log loses some old commits, and then its oldest part.
QByteArray toBytes(const GroupLog& log, qsizetype bytesMax = kStoredLogBytesMax);
/// Bytes that cannot be read give an empty log.
GroupLog groupLogFromBytes(const QByteArray& bytes);

} // namespace models::past
