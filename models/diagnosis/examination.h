#pragma once
// Inside models/diagnosis: one diagnosis in the making. Each rule looks at the partitions that no earlier rule has
// explained, and adds findings. Rules always see the whole group, because a member's topics share its time; the topic
// that was asked about only decides what is reported.

#include "models/diagnosis/diagnosis.h"
#include "models/diagnosis/reader.h"

#include <QHash>

namespace models::diagnosis {

/// A member that was killed keeps its partitions for a session of 45 seconds, counted from after its last commit.
constexpr qint64 kSilenceMinMs = 52'000;
/// A deployment that stops all members before it starts the new ones takes less.
constexpr qint64 kRestartMaxMs = 75'000;
/// Kubernetes waits for up to five minutes before it starts a failed container again.
constexpr qint64 kBackOffMaxMs = 6 * 60'000;

class Examination {
public:
    Examination(const History& seen, QString topic);

    const History& history;
    QList<Finding> findings;

    /// All partitions, and those that no finding explains yet.
    [[nodiscard]] const Partitions& all() const { return m_all; }
    [[nodiscard]] Partitions unexplained() const;
    /// The unexplained partitions whose lag is known, by member. Those without one have one reader together.
    [[nodiscard]] QList<Reader> readers() const;
    /// Keeps the partitions of the topic that was asked about, with the largest lag first.
    [[nodiscard]] Partitions reported(Partitions partitions) const;
    [[nodiscard]] Partitions waiting(Partitions partitions) const;

    /// Gives the partitions a verdict, unless they have one, and returns those that are reported. The caller adds a
    /// finding about them if there are any.
    Partitions explain(const Partitions& partitions, Cause cause, const QString& verdict, qint64 sinceMs = 0);
    /// `sinceMs` is dropped if it is when Samsa began to watch.
    void add(Finding finding, const Partitions& partitions);
    [[nodiscard]] PartitionVerdict verdictOf(const PartitionHistory* partition) const;

    [[nodiscard]] const Member* member(const QString& id) const;
    [[nodiscard]] QString nameOf(const Member& member) const;
    /// As client::partitionsText().
    [[nodiscard]] static QString namesOf(const Partitions& partitions);
    /// The share of the reported lag that these partitions hold.
    [[nodiscard]] double shareOf(const Partitions& partitions) const;

private:
    [[nodiscard]] qint64 seenSince(qint64 sinceMs) const;

    QString m_topic;
    Partitions m_all;
    QHash<const PartitionHistory*, PartitionVerdict> m_verdicts;
    QHash<QString, const Member*> m_members;
    QHash<QString, int> m_clientCounts;
};

// obstacles.cpp: what keeps a group from reading at all.
void findUnavailable(Examination& examination);
void findOpenTransactions(Examination& examination);
void findRebalancing(Examination& examination);
void findMissingMembers(Examination& examination);
/// How long partitions without a member must be without a commit to count as abandoned.
qint64 abandonedAfterMs(const History& history, const Reader& reader);
/// How long partitions must have been without a member, because one that was just there may come back.
qint64 returnAwaitedMs(const Examination& examination);
// crash_loop.cpp
bool findCrashLoop(Examination& examination);
/// Whether members had kept failing in the present standstill, perhaps before Samsa's last break.
bool hadCrashLoop(const Examination& examination);
// rhythm.cpp
/// Returns true if the group's rhythm explains everything that waits.
bool findRhythm(Examination& examination);
/// For how long the group pauses between its runs, or 0 if it has shown no rhythm.
qint64 usualPauseMs(const Examination& examination);
// jumps.cpp
/// A skip or a reset may have removed the cause of all earlier failures, in whichever partition it was made.
qint64 lastMoveByHandMs(const History& history);
// These two come last: one adds to the first finding, and the other puts its own before it.
void nameRecentJumps(Examination& examination);
void findExpired(Examination& examination);
// standstill.cpp
void findStuckPartitions(Examination& examination, const QList<Reader>& readers);
void findStuckMembers(Examination& examination, const QList<Reader>& readers);
void findStuckShareGroup(Examination& examination, const QList<Reader>& readers);
/// `sentence` takes the names of the partitions, and `evidence` the time for which the first has not moved. Returns the
/// new finding, or null if none of the partitions is reported.
Finding* addStuck(Examination& examination, const Partitions& partitions, const QString& sentence,
                  const QString& evidence);
/// The same for a member that is alive, which may be waiting for something other than a message.
void addWaiting(Examination& examination, const Partitions& partitions, const QString& sentence,
                const QString& evidence);
/// For how long the reader has committed nothing, although messages were waiting.
qint64 silenceMs(const History& history, const Reader& reader);
/// Some clients commit the offset of the last message instead of the next one, so their lag never falls below 1.
bool mayBeOffByOne(const History& history, const PartitionHistory& partition);
/// How long the reader must be silent to count as stuck.
qint64 stuckAfterMs(const History& history, const Reader& reader, const QList<Reader>& readers);
// throttling.cpp. A quota that fits only loosely is a second cause, so it is looked for after the others.
enum class QuotaFit { Close, Loose };
void findThrottling(Examination& examination, const QList<Reader>& readers, QuotaFit fit);
// throughput.cpp
void findBottlenecks(Examination& examination, const QList<Reader>& readers);
// forecast.cpp
Estimate forecastCatchUp(const Examination& examination, const QList<Reader>& readers);
Estimate forecastExpiry(const Examination& examination, const QList<Reader>& readers);
/// From the reader's two halves of its window: the shortest and the longest time that it needs. The latter may be -1.
std::pair<qint64, qint64> catchUpMs(const Reader& reader);

} // namespace models::diagnosis
