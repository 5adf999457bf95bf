#pragma once
// Everything that a group's diagnosis rests on: its part of the timeline, and what Samsa has asked beyond that. These
// are plain values, so a history that was recorded on a real cluster can be replayed in a test.

#include "models/base/certainty.h"
#include "models/timeline/cluster_change.h"
#include "models/timeline/timeline.h"

#include <QJsonObject>

namespace models::diagnosis {

using timeline::Availability;
using timeline::Member;
using timeline::Trail;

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

struct Log : timeline::Log {
    Trail earlierEnds = {}; ///< From the timestamps of its messages, for the time before `ends` begins.
    Retention retention = {};
    OpenTransaction transaction = {}; ///< The last one that was asked about.
    bool operator==(const Log&) const = default;
};

struct PartitionHistory : timeline::Progress {
    Log log = {};
    bool operator==(const PartitionHistory&) const = default;
};

/// A quota that limits fetching, and that may apply to the members with one client ID.
struct FetchQuota {
    QString clientId = {};
    QString user = {};   ///< If it is set, the quota applies only to that user. Kafka does not name a member's user.
    QString entity = {}; ///< For whom it was set, in words.
    double bytesPerSecond = -1;
    double requestPercent = -1;
    bool isShared = false; ///< It names no client ID, so all clients of a user count against it together.
    bool operator==(const FetchQuota&) const = default;
};

struct History : timeline::GroupState {
    Figure lag = {};
    QString problem = {};  ///< Why the group's lag is not known in full, as a sentence.
    QString idleNote = {}; ///< Why it reads no topic, as a sentence.
    QList<PartitionHistory> partitions = {};
    QList<FetchQuota> quotas = {};
    qint64 offsetsRetentionMs = 0; ///< For how long Kafka keeps the offsets of a group without members, or 0.
    bool quotasAreKnown = false;
    bool seesTransactions = true; ///< False for the logins that only librdkafka supports.
    /// The whole cluster's, with the newest first. They are not part of the JSON.
    QList<timeline::ClusterChange> changes = {};
    bool operator==(const History&) const = default;
};

/// Leaves out what has its default value. The form may change between releases.
QJsonObject toJson(const History& history);
History historyFromJson(const QJsonObject& json);

} // namespace models::diagnosis
