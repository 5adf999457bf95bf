#pragma once
// Makes a span from a group's records, and joins spans. These are pure functions.

#include "models/past/group_log.h"
#include "models/wire/group_records.h"

#include <QSet>
#include <optional>

namespace models::past {

using MembersById = QMap<QString, client::GroupMember>;

/// What is known of a group at one offset of __consumer_offsets.
struct GroupState {
    QMap<client::TopicPartition, Commit> commits = {};
    QSet<client::TopicPartition> unknownPartitions = {}; ///< They may have a commit.
    bool hasAllPartitions = false;                       ///< All others have none.
    std::optional<MembersById> members = {};
};

GroupState stateAtStart(const GroupSpan& span);
GroupState stateAtEnd(const GroupSpan& span);

/// The records of a span and around it. Those before it may have been compacted.
struct SpanEvidence {
    QList<wire::GroupRecord> records = {}; ///< With settled transactions, and with the names of topics.
    bool beginsWithLog = false;            ///< No record was ever written before them, and none is missing.
    /// The state at the start of the span, from the span before it.
    std::optional<GroupState> before = {};
    /// The state at the end of the records, or at any offset among them. Whatever no record changes was always so.
    GroupState after = {};
};

/// Fills in a span of which only the times and offsets are set.
GroupSpan spanOf(GroupSpan bounds, const SpanEvidence& evidence);
/// Whether earlier records would tell nothing more about the span.
bool isStartKnown(const GroupSpan& span);
/// The time of the last entry, or `fromMs` if nothing happened in the span.
qint64 lastEntryMs(const GroupSpan& span);
/// Leaves of the entries up to `fromMs` only those that give the state at that time.
void beginAt(GroupSpan& span, qint64 fromMs);
/// Drops the spans that end by that time, and shortens one that begins before it.
void forgetBefore(QList<GroupSpan>& spans, qint64 timeMs);
/// Adds a span that overlaps no other, and merges it with those that it meets.
void insertSpan(QList<GroupSpan>& spans, GroupSpan span);

} // namespace models::past
