#pragma once
// Inside models/diagnosis: how one member gets on with its partitions. Pure.
//
// A member's partitions are added up, because a busy consumer works on one of them at a time.

#include "models/diagnosis/history.h"

#include <QHash>

namespace models::diagnosis {

using Partitions = QList<const PartitionHistory*>;

enum class Trend {
    KeepingUp,
    Delayed,       ///< It reads each message at the same age.
    InWaves,       ///< It is behind by no more than waves that it has worked off before.
    CommitsRarely, ///< It had read everything at its last commit, and the next one is not overdue.
    Falling,
    Steady, ///< It stays far behind.
    Growing,
    Rising, ///< It is growing, but that may be the first wave that Samsa sees.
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
    QList<Commit> commits = {}; ///< Oldest first. Those that have been thinned are missing.
    qint64 usualWaitMs = 0;     ///< The usual time for which messages wait for a commit, or 0.
    Trend trend = Trend::Unclear;
    qint64 behindSinceMs = 0; ///< When it had last caught up, or as far back as its history can be compared.
    bool wasCaughtUp = false; ///< The former is the case.
    qint64 fellBehindMs = 0;  ///< When its partitions were last caught up, whoever had them, or 0 if that was not seen.
    bool hasWaves = false;    ///< The trend and the rates are those of whole waves.
    /// The commits between which the rates were measured. All four are 0 if there are no two.
    qint64 fromMs = 0;
    qint64 toMs = 0;
    double written = 0;
    double read = 0;
    qint64 batch = 0;                                  ///< If it commits only whole batches, their size.
    qint64 delayMs = 0;                                ///< If it has been seen to let messages age, by how much.
    QHash<const PartitionHistory*, qint64> dueMs = {}; ///< When the oldest message of a delayed partition is due.

    /// How long a silence of this reader can be ordinary, or -1 if too few of its commits were seen.
    [[nodiscard]] qint64 patienceMs() const;
    /// Whether the partition's batch or delay explains that it has not been committed yet.
    [[nodiscard]] bool isEarly(const History& history, const PartitionHistory& partition) const;
};

/// A reader with its commits, but without a trend.
Reader readerOf(Partitions partitions);
Reader measureReader(const History& history, const Member* member, Partitions partitions);
QList<Commit> commitsOf(const Partitions& partitions);

/// Since when Samsa has watched the group without a break.
qint64 watchedFromMs(const History& history);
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
