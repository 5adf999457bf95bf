#pragma once
// How a group keeps up, in the released words of alerts and metrics. group_verdict.h derives them from the timeline
// and from the records of problems.

#include "models/client/kafka_types.h"

#include <QList>

namespace models::session {

/// In order of severity.
enum class Verdict {
    Unknown, ///< Messages wait, and the offset has not been seen to move.
    Ok,
    Warn,   ///< It has an open problem, but it still reads.
    Stall,  ///< Its open problem is a stall.
    Stop,   ///< Its open problem is that nobody reads.
    Rewind, ///< The offset went back, and the group is reading its way forward again.
};

/// What one partition, or a whole group, comes to, with the facts that decided. Nothing in it moves with the clock alone.
struct Assessment {
    Verdict verdict = Verdict::Unknown;
    client::TopicPartition partition = {}; ///< of a group: the one that decided
    int partitions = 0;               ///< of a group: how many have this verdict
    bool hasReader = false;
    qint64 sinceMs = 0; ///< When the problem began, or when the offset went back.
    qint64 before = 0;  ///< Rewind: the offset that it came from. Unknown: a commit past the end, which is `after`.
    qint64 after = 0;   ///< Rewind: the offset that it went to. Otherwise the messages that wait.
    qint64 openTransactionAt = -1; ///< Stall, Stop: where a transaction begins that read_committed cannot get past
    bool uncommitted = false;      ///< The partition has messages, but the group has never committed there.
    qint64 deletedUnread = 0;      ///< Offsets that were deleted before the group read them.
    bool operator==(const Assessment&) const = default;

    /// Whether the committed offset lies beyond the end of the partition.
    [[nodiscard]] bool isPastEnd() const { return verdict == Verdict::Unknown && before > after; }
};

/// The gravest decides; of equals the one with the most messages waiting.
Assessment worstOf(const QList<Assessment>& partitions);

} // namespace models::session
