#pragma once
// The records of __consumer_offsets as plain values, and a scan that picks one group's out of fetched batches.

#include "models/client/kafka_types.h"

#include <string_view>

namespace models::wire {

struct GroupRecord {
    enum class Kind : quint8 {
        Commit,         ///< `committed` is -1 for a tombstone.
        ClassicMembers, ///< All members, at the end of a rebalance. `epoch` is the generation.
        ClassicEnded,   ///< The group was deleted, or has changed to a newer protocol.
        Member,         ///< A member's client and host, in the newer protocols.
        Assignment,     ///< Its partitions, with topic IDs in place of names. `epoch` is its previous epoch.
        Tasks,          ///< The same in a streams group, with subtopologies in place of topics.
        MemberLeft,
        GroupEnded,       ///< A group of a newer protocol was deleted, or has become a classic one.
        OtherTransaction, ///< A batch that another group wrote in a transaction.
        CommitMarker,     ///< Markers do not name a group.
        AbortMarker,
    };
    Kind kind = Kind::Commit;
    bool isShare = false;
    int epoch = -1; ///< For a commit, the leader epoch.
    qint64 offset = 0;
    qint64 timeMs = 0;
    qint64 producerId = -1; ///< It is -1 outside transactions.
    QString group = {};
    client::TopicPartition partition = {};
    qint64 committed = -1;
    QList<client::GroupMember> members = {}; ///< A record about one member has exactly one.
};

/// What was found in the offsets [from, to) of a partition.
struct GroupRecords {
    qint64 from = 0;
    qint64 to = 0;
    qint64 wholeFrom = 0;            ///< From this offset on, no record is missing or unreadable.
    qint64 wholeFromMs = -1;         ///< The time of that record, or -1 if `wholeFrom` is `to`.
    qint64 readableFrom = -1;        ///< The offset after the last unreadable record, or -1 if there is none.
    bool hasMisplaced = false;       ///< The partition holds a group that Apache Kafka would keep in another.
    QList<GroupRecord> records = {}; ///< In order, and none before `readableFrom`.

    static GroupRecords emptyAt(qint64 offset) { return {.from = offset, .to = offset, .wholeFrom = offset}; }
    /// `older` must end where this begins.
    void prepend(GroupRecords older);
};

struct GroupRecordFilter {
    QString group = {}; ///< Empty for all groups.
    int partition = 0;
    int partitionCount = 1;
};

/// Extends `found` with the batches of a fetch at `found.to`, up to the offset `end`. The records of other groups are
/// skipped by the start of their keys. Returns the size of the batches that were used.
qint64 scanGroupRecords(std::string_view batches, const GroupRecordFilter& filter, qint64 end, GroupRecords& found);

/// Where a batch ends in its partition, and in the bytes of a fetch.
struct BatchEnd {
    qint64 nextOffset = 0;
    qint64 position = 0;
};
/// Leaves out a batch that was cut or is damaged, and those after it.
QList<BatchEnd> batchEndsIn(std::string_view batches);

} // namespace models::wire
