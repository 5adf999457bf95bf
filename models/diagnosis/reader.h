#pragma once
// Inside models/diagnosis: how one member gets on with its partitions. Pure.
//
// Lag as Kafka reports it is a sawtooth that rises between commits. So it is measured only just after a commit, and as
// a range, because the commit happened at some time between two polls. A member's partitions are added up, because a
// busy consumer works on one of them at a time.

#include "models/diagnosis/history.h"

namespace models::diagnosis {

using Partitions = QList<const PartitionHistory*>;

enum class Trend {
    KeepingUp,
    CommitsRarely, ///< It had read everything at its last commit, and the next one is not overdue.
    Falling,
    Steady, ///< It stays far behind.
    Growing,
    Unclear,
};

/// A poll that found new commits.
struct Commit {
    qint64 beforeMs = 0; ///< The poll before it.
    qint64 timeMs = 0;
    qint64 waitMs = 0;      ///< For how long messages had been waiting for a commit.
    bool isWaitCut = false; ///< They had been waiting before Samsa watched, or before the member had the partition.
};

/// A member, or all the consumers whose partitions Kafka does not tell apart.
struct Reader {
    const Member* member = nullptr;
    QString name = {};
    Partitions partitions = {};
    QList<Commit> commits = {}; ///< Oldest first.
    Trend trend = Trend::Unclear;
    qint64 behindSinceMs = 0; ///< When it had last caught up, or as far back as its history can be compared.
    bool wasCaughtUp = false; ///< The former is the case.
    /// The commits between which the rates were measured. All four are 0 if there are no two.
    qint64 fromMs = 0;
    qint64 toMs = 0;
    double written = 0;
    double read = 0;

    /// How long a silence of this reader can be ordinary, or -1 if too few of its commits were seen.
    [[nodiscard]] qint64 patienceMs() const;
    /// The usual time for which messages wait for a commit, or 0.
    [[nodiscard]] qint64 usualWaitMs() const;
};

Reader measureReader(const History& history, const Member* member, Partitions partitions);
QList<Commit> commitsOf(const Partitions& partitions);

/// Whether a message is certainly waiting.
bool isWaiting(const History& history, const PartitionHistory& partition);
/// For how long messages have been waiting without a commit, whatever else happened.
qint64 uncommittedMs(const History& history, const PartitionHistory& partition);
/// The same, but only while the present owner was free to commit.
qint64 stillMs(const History& history, const PartitionHistory& partition);
/// The age of the message at `offset`, at a time. It is very large if that message was written at an unknown time.
qint64 ageMs(const PartitionHistory& partition, qint64 offset, qint64 atMs);

qint64 lagOf(const Partitions& partitions);
/// Offsets a second.
double writeRate(const Partitions& partitions, qint64 fromMs, qint64 toMs);
double readRate(const Partitions& partitions, qint64 fromMs, qint64 toMs);

} // namespace models::diagnosis
