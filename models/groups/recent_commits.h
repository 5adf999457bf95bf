#pragma once
// Finds out whether a group without members is in use. Consumers that pick their own partitions, as Flink's do, commit
// without joining, so Kafka calls their group empty and accepts a reset while they run.

#include "models/operations/change.h"
#include "models/wire/group_records.h"

namespace models::groups {

/// A group's latest run of commits that was interrupted neither by a member nor by an offset going back.
struct CommitRun {
    int count = 0;
    qint64 firstMs = 0;
    qint64 lastMs = 0;
    /// Whether the commits are too many to be resets, and the next one is not overdue.
    [[nodiscard]] bool isOngoing(qint64 nowMs) const;
};

/// `records` are of one partition of __consumer_offsets, in order, with their transactions settled.
CommitRun commitRunOf(const QList<wire::GroupRecord>& records, const QString& group);

/// Reads the end of __consumer_offsets, and warns if the group still commits or if that cannot be ruled out. It blocks.
void warnIfStillCommitting(operations::Context& context, const QString& group, operations::Plan& plan);

} // namespace models::groups
