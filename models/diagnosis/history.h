#pragma once
// What Samsa has seen of one group: everything that its diagnosis rests on. These are plain values, so a history that
// was recorded on a real cluster can be replayed in a test. Times are wall clock, and 0 where they do not apply.

#include "models/base/certainty.h"
#include "models/client/kafka_types.h"
#include "models/diagnosis/trail.h"

#include <QJsonObject>

namespace models::diagnosis {

/// Whether a broker serves a partition.
struct Availability {
    int broker = -1;        ///< The leader. Without one, the broker that should lead.
    qint64 downSinceMs = 0; ///< Since when there is no leader that answers.
    bool operator==(const Availability&) const = default;
};

struct OpenTransaction {
    qint64 offset = -1; ///< Where it begins in the partition.
    QString id = {};    ///< Empty if no coordinator names it to this login.
    qint64 startMs = 0;
    qint64 timeoutMs = 0;
    bool hanging = false;
    bool operator==(const OpenTransaction&) const = default;
};

struct Retention {
    bool isKnown = false;
    qint64 ms = -1; ///< Both limits are -1 where nothing is deleted.
    qint64 bytes = -1;
    bool operator==(const Retention&) const = default;
};

/// What is true of a partition for every group that reads it.
struct Log {
    Trail ends = {};
    Trail earlierEnds = {}; ///< From the timestamps of its messages, for the time before `ends` begins.
    Availability leader = {};
    double bytesPerOffset = -1;
    Retention retention = {};
    OpenTransaction transaction = {}; ///< The last one that was asked about.
    bool operator==(const Log&) const = default;
};

struct PartitionHistory {
    client::TopicPartition partition = {};
    Log log = {};
    /// Before the first commit, it stays at the end that Samsa saw first: wherever a consumer started, it has to read
    /// what was written since. For a share group it is the end less the lag.
    Trail commits = {};
    bool hasCommit = false;
    qint64 position = -1;      ///< The offset that the group reads next.
    qint64 lag = -1;           ///< In messages, where they were counted.
    qint64 clearMs = 0;        ///< The last time at which no message was certain to be waiting.
    qint64 unreadSinceMs = 0;  ///< When the oldest unread message was written, if that is known.
    qint64 deletedUnread = 0;  ///< Offsets that were deleted before the group read them.
    qint64 transactionAt = -1; ///< The first offset of an open transaction that the group has reached.
    QString memberId = {};
    qint64 ownerSinceMs = 0; ///< Since when it has had this member, or none, and Samsa has seen it without a break.
    qint64 resetMs = 0;      ///< When the committed offset last went back,
    qint64 resetBy = 0;      ///< by how many offsets,
    int resets = 0;          ///< and how often it did so in quick succession.
    bool operator==(const PartitionHistory&) const = default;
};

struct Member {
    QString id = {};
    QString clientId = {};
    QString instanceId = {};
    QString host = {};
    qint64 joinedMs = 0; ///< 0 if it was there before Samsa watched.
    qint64 leftMs = 0;
    bool operator==(const Member&) const = default;
};

/// A quota that limits fetching, and that may apply to the members with one client ID.
struct FetchQuota {
    QString clientId = {};
    QString user = {};   ///< If it is set, the quota applies only to that user. Kafka does not name a member's user.
    QString entity = {}; ///< For whom it was set, in words.
    double bytesPerSecond = -1;
    double requestPercent = -1;
    bool operator==(const FetchQuota&) const = default;
};

struct History {
    QString group = {};
    qint64 fromMs = 0; ///< 0 if the group has not been seen.
    qint64 nowMs = 0;
    bool isShare = false;
    bool hasProtocol = true; ///< False if its clients only store offsets, without joining.
    Figure lag = {};
    QString problem = {};  ///< Why the group's lag is not known in full, as a sentence.
    QString idleNote = {}; ///< Why it reads no topic, as a sentence.
    Availability coordinator = {};
    qint64 commitsRefusedSinceMs = 0; ///< Its partition of __consumer_offsets is below min.insync.replicas.
    qint64 rebalancingSinceMs = 0;
    qint64 disturbedMs = 0;          ///< The last time at which it was rebalancing, or could not commit.
    QList<qint64> rebalancesMs = {}; ///< Recent rebalances in which no member joined or left.
    QList<Member> members = {};
    QList<Member> departed = {}; ///< Those that left recently, in the order of leaving.
    QList<PartitionHistory> partitions = {};
    QList<FetchQuota> quotas = {};
    bool quotasAreKnown = false;
    bool seesTransactions = true; ///< False for the logins that only librdkafka supports.
    bool operator==(const History&) const = default;
};

/// Leaves out what has its default value. The form may change between releases.
QJsonObject toJson(const History& history);
History historyFromJson(const QJsonObject& json);

} // namespace models::diagnosis
