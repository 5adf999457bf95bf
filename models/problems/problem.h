#pragma once
// One problem of a cluster, from its start to its end. It is a plain value, and holds no translated text.

#include "models/base/certainty.h"
#include "models/client/kafka_types.h"

#include <QList>
#include <QMap>
#include <algorithm>
#include <limits>
#include <optional>

namespace models::problems {

struct Problem {
    /// Each kind has a row in kinds.h. A group has at most one open problem of the first four kinds. Its kind follows
    /// the diagnosis, and its start stays.
    enum class Kind {
        Stalled, ///< Its consumers run or keep restarting, but get no further.
        Stopped, ///< Nobody reads.
        Behind,  ///< It reads more slowly than messages arrive.
        Rebalancing,
        Expired, ///< Messages were deleted before the group read them.
        Lag,     ///< A group's lag is over the limit of a rule.
        Silent,  ///< A busy topic gets no messages.
        Unreachable,
        BrokerDown,
        NoQuorum,
        Offline,
        UnderMinIsr,
        UnderReplicated,
        Disk,
        Certificate,
        ConnectorFailed,
        DeadLetters,
        Backup,
        MessagesLost, ///< A local broker has found that its log lacks messages.
        RegistryDown, ///< The schema registry of a local cluster has crashed.
    };
    /// The value of `mutedUntilMs` that lasts until the problem ends or changes its kind.
    static constexpr qint64 kUntilItChanges = std::numeric_limits<qint64>::max();

    qint64 id = 0; ///< It is unique in its cluster, and survives a restart.
    Kind kind = Kind::Stalled;
    QString subject = {}; ///< What KindSpec::subject says. It is empty for a problem of the whole cluster.
    QString cause = {};   ///< A word for programs. For a group, it is the diagnosis's, such as "slow-member".
    bool isSevere = false;
    qint64 startMs = 0;
    bool beganEarlier = false;    ///< It began before `startMs`, when Samsa was not watching.
    qint64 seenMs = 0;            ///< The last time at which Samsa saw it.
    qint64 recoveringSinceMs = 0; ///< It looks fine since then, but not yet for long enough.
    qint64 endMs = 0;             ///< When the lasting recovery began. It is 0 while the problem is open.
    bool endedEarlier = false;    ///< It ended between `seenMs` and `endMs`, when Samsa was not watching.
    bool isReconstructed = false; ///< Its start was read from the cluster afterwards.
    /// When it took its present kind, or 0 if it has had no other.
    qint64 kindChangedMs = 0;
    bool kindChangedEarlier = false; ///< That was before `kindChangedMs`, when Samsa was not watching.
    qint64 mutedUntilMs = 0;
    /// Expired: the messages that were lost. Silent: the usual messages a second. Rebalancing: the rebalances. For
    /// partitions and dead letters: their largest number. For the other problems of a group: its largest lag.
    double amount = 0;
    QList<client::TopicPartition> partitions = {}; ///< Those of a group that it concerns.
    /// Expired: the offsets up to which this record and earlier ones have counted the group's losses.
    QMap<client::TopicPartition, qint64> lostUpTo = {};
    /// For each subscription whose limit the problem exceeds, by its ID, since when it has. The log maintains it.
    QMap<QString, qint64> overLimitSinceMs = {};

    // The remaining fields describe the last report. They are not saved, so they are empty after a restart.
    /// The figure that limits are compared with, in the kind's unit. Where a rule counts brokers or tasks, it is the
    /// count of the whole cluster.
    Figure value = {};
    Figure seconds = {};                 ///< Lag: the age of the oldest unread message.
    QMap<QString, QString> details = {}; ///< Names and figures for the sentence, such as a disk's "directory".
    qint64 fineAtMs = 0;                 ///< When an open problem was last seen to look fine.
    qint64 fineForMs = 0;                ///< The watched part of its recovery.
    bool operator==(const Problem&) const = default;

    [[nodiscard]] bool isOpen() const { return endMs == 0; }
    [[nodiscard]] bool isMuted(qint64 nowMs) const { return mutedUntilMs > nowMs; }
    [[nodiscard]] bool isOfProgress() const { return kind <= Kind::Rebalancing; }
    [[nodiscard]] bool isOfGroup() const { return kind <= Kind::Lag; }
    /// Wherever a time is shown beside the kind, these two take the place of `startMs` and `beganEarlier`.
    [[nodiscard]] qint64 kindSinceMs() const { return std::max(startMs, kindChangedMs); }
    [[nodiscard]] bool kindBeganEarlier() const { return hasChangedKind() ? kindChangedEarlier : beganEarlier; }
    [[nodiscard]] bool hasChangedKind() const { return kindChangedMs > startMs; }
    /// Whether it looks fine again. Kafka deletes messages every five minutes by default, so a shorter time without a
    /// loss says nothing.
    [[nodiscard]] bool isRecovering() const {
        constexpr qint64 kLossesApartMs = 6 * 60'000LL;
        return recoveringSinceMs > 0 && (kind != Kind::Expired || fineForMs > kLossesApartMs);
    }
};

/// The word for programs and for the database, such as "brokers-down". Rules have the same names.
QString nameOf(Problem::Kind kind);
/// Also takes the names that earlier versions saved. Returns nothing for a word that this version does not know.
std::optional<Problem::Kind> problemKindOf(const QString& name);
/// A word or two for a row, such as "Stalled". It is translated.
QString labelOf(const Problem& problem);
/// One translated sentence that names the subject. It is in the past tense if the problem has ended.
QString sentenceOf(const Problem& problem);

} // namespace models::problems
