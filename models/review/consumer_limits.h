#pragma once
// Inside models/review: the limits by which groups are judged. The reading uses them to ask only about suspects.

#include "models/review/facts.h"

namespace models::review {

/// A group without members is abandoned once it has read nothing for this long. A monthly job pauses for less.
inline constexpr qint64 kAbandonedAfterMs = 30 * 86'400'000LL;

/// Both limits are -1 where the topic deletes nothing, or where its settings are not known.
struct RetentionLimits {
    qint64 ms = -1;
    qint64 bytes = -1;
};
RetentionLimits retentionOf(const Facts& facts, const QString& topic);

/// How much of a limit a group may be behind before that is a risk. It is -1 if there is no limit.
qint64 riskyShareOf(qint64 limit);
/// The same for a severe risk.
qint64 severeShareOf(qint64 limit);

/// An estimate of the bytes from `offset` to the end of the log, or -1 if its size is not known.
qint64 unreadBytes(const PartitionLog& log, qint64 offset);
/// Whether the group's unread messages in any partition take a risky share of retention.bytes.
bool nearsSizeLimit(const Facts& facts, const GroupFacts& group);

} // namespace models::review
