#pragma once
// Why a group is behind, how bad that is, and what to do. These are plain values. Their sentences are translated, and
// contain names from the cluster, so they must be shown as plain text. A number is -1 when it is not known.

#include "models/base/certainty.h"
#include "models/client/kafka_types.h"

#include <QJsonObject>
#include <QList>
#include <QStringList>

namespace models::diagnosis {

enum class Cause {
    None,     ///< The group keeps up.
    Unknown,  ///< Samsa has not seen enough to tell.
    Harmless, ///< The group is behind, but it was reset, commits only rarely, or is catching up.
    NoMembers,
    Stuck,
    SlowMember,
    HotPartition,
    Surge,
    TooSlow,
    Rebalancing,
    OpenTransaction,
    Unavailable,
    Throttled,
    Expired, ///< Messages were deleted before the group read them. No partition has it as its verdict.
};
/// The word for programs, such as "slow-member".
QString nameOf(Cause cause);
/// A few words for a badge or a cell, such as "slow member".
QString causeText(Cause cause);
/// Whether somebody should act.
inline bool isAlarming(Cause cause) {
    return cause > Cause::Harmless;
}

struct NextStep {
    /// Where a button leads. The finding names the partition, member, transaction or broker.
    enum class Kind { None, Message, Keys, Member, Topic, AddPartitions, Transaction, Broker, Quota };
    Kind kind = Kind::None;
    QString text = {};        ///< A sentence. It may be set although there is nothing to open.
    QStringList command = {}; ///< The words after "samsa", without the cluster. Empty if no command helps.
    bool operator==(const NextStep&) const = default;
};

/// One cause that fits the history.
struct Finding {
    Cause cause = Cause::Unknown;
    QString sentence = {};    ///< The cause, without the group's name.
    QString evidence = {};    ///< Sentences with the figures. For Unknown, what Samsa is still watching.
    QJsonObject figures = {}; ///< The same figures for programs.
    NextStep next = {};
    qint64 sinceMs = 0;                            ///< When it began, or 0 if that was before Samsa watched.
    QList<client::TopicPartition> partitions = {}; ///< Those that it explains, with the largest lag first.
    qint64 offset = -1;                            ///< Stuck: the first uncommitted offset of the first partition.
    QString memberId = {};
    QString transactionalId = {};
    int broker = -1;
    /// Stuck: the consumer has crashed at that offset again and again, so the message is the likely cause.
    bool crashesAtMessage = false;
    qint64 changeId = 0; ///< The change to the cluster that came just before and may be the cause, or 0.
    bool operator==(const Finding&) const = default;
};

/// A time from now, as a range.
struct Estimate {
    enum class Kind {
        Unknown,
        Never,   ///< Not at this rate.
        Already, ///< The group has caught up, or unread messages have been deleted.
        Within,  ///< Between `earliestMs` and `latestMs`. The latter is -1 if only the former is known.
    };
    Kind kind = Kind::Unknown;
    qint64 earliestMs = -1;
    qint64 latestMs = -1;
    QString text = {};   ///< For a card: "in about 5 min", "Never", "Not at this rate" or "Not known yet".
    QString detail = {}; ///< The line below it, which may be empty: "orders-1 is stalled".
    bool operator==(const Estimate&) const = default;
};

/// A partition is in trouble only if a finding names it, so a row never contradicts the headline.
struct PartitionVerdict {
    client::TopicPartition partition = {};
    Cause cause = Cause::None;
    QString text = {};  ///< "keeping up", "stalled", "falling behind"
    qint64 sinceMs = 0; ///< As in Finding.
    bool operator==(const PartitionVerdict&) const = default;
};

struct MemberLag {
    QString memberId = {}; ///< Empty for the partitions that no member owns.
    QString name = {};     ///< As the sentences call it. No two members have the same name.
    QString host = {};
    qint64 lag = 0;
    double share = 0; ///< Of the whole lag, from 0 to 1.
    QList<client::TopicPartition> partitions = {};
    Cause cause = Cause::None; ///< The gravest among its partitions.
    bool operator==(const MemberLag&) const = default;
};

struct Diagnosis {
    QString group = {};
    QString topic = {}; ///< If it is set, everything below is about this topic alone.
    /// Never empty. The gravest comes first. Expired is an extra first finding, and is never alone. Otherwise, None
    /// and Unknown come alone.
    QList<Finding> findings = {Finding{}};
    Figure lag = {};
    /// Messages a second over the recent past. Reading is measured by committed offsets.
    double writtenPerSecond = -1;
    double readPerSecond = -1;
    Estimate catchUp = {};
    Estimate expiry = {};                    ///< When retention starts to delete unread messages.
    QList<PartitionVerdict> partitions = {}; ///< By topic and partition.
    QList<MemberLag> members = {};           ///< The largest lag comes first. Empty for a share group.
    qint64 takenMs = 0;
    qint64 watchedMs = 0; ///< For how long Samsa has watched the group without a break.
    bool operator==(const Diagnosis&) const = default;

    [[nodiscard]] const Finding& first() const { return findings.first(); }
    [[nodiscard]] Cause cause() const { return first().cause; }
    /// The first finding about how the group reads, which is never Expired.
    [[nodiscard]] const Finding& progress() const { return findings.at(cause() == Cause::Expired ? 1 : 0); }
    /// The findings after the first that name a cause, so without None and Unknown.
    [[nodiscard]] QList<Finding> otherCauses() const;
    /// The sentence of the first finding.
    [[nodiscard]] QString headline() const;
    /// Returns null if the group does not read the partition.
    [[nodiscard]] const PartitionVerdict* verdictOf(const client::TopicPartition& partition) const;
};

/// "ok", "warning", "error" or "off", as StateRole has it.
QString stateOf(Cause cause);

} // namespace models::diagnosis
