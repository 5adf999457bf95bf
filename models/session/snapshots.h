#pragma once
// What a session knows of its cluster. Values; published as Snapshot<T>, never changed afterwards. -1 = not known.

#include "models/base/certainty.h"
#include "models/base/snapshot.h"
#include "models/client/kafka_types.h"
#include "models/session/group_snapshot.h"

#include <QHash>
#include <QList>
#include <QSet>
#include <QString>
#include <QStringList>

namespace models::session {

enum class BrokerState {
    Up,            ///< It answered recently.
    Down,          ///< It was known or holds replicas, and the cluster does not list it now.
    NotResponding, ///< The cluster lists it, but requests to it keep failing.
    Unknown,       ///< There is no recent evidence either way.
};
inline bool isFailing(BrokerState state) {
    return state == BrokerState::Down || state == BrokerState::NotResponding;
}

struct Broker {
    int id = -1;
    QString host;
    int port = 0;
    QString rack;
    BrokerState state = BrokerState::Unknown;
    QString stateReason;       ///< Why the state is NotResponding or Unknown.
    qint64 stateSinceMs = 0;   ///< wall clock of the last change of state that we saw; 0 = up since before we looked
    bool quorumLeader = false; ///< active controller; known only where the quorum can be asked
    bool quorumVoter = false;
    qint64 quorumLag = -1;     ///< metadata records behind the quorum's leader
    int leaders = 0;
    int replicas = 0;
    int notInSync = 0;         ///< replicas here that are out of their in-sync set
    qint64 bytes = -1;         ///< on disk
    double bytesInPerSecond = -1; ///< of the partitions that it leads
    double messagesPerSecond = -1;
    bool operator==(const Broker&) const = default;
};

enum class QuorumState {
    HasLeader,  ///< A leader said so recently, and a majority of the voters follows it.
    Lost,       ///< Brokers answer, but requests that they forward to the controller keep failing.
    InDoubt,    ///< No leader has answered yet, or one has just stopped answering, as during an election.
    NotVisible, ///< This cluster or login does not describe a quorum. Nothing suggests that anything is wrong.
};
struct QuorumStatus {
    QuorumState state = QuorumState::NotVisible;
    QString reason;       ///< A clause that can follow "because". Empty while there is a leader.
    int lastLeader = -1;  ///< The most recent leader, even if it no longer answers.
    int votersNeeded = 0; ///< How many more voters must come back for a majority; 0 if that is not known.
    bool operator==(const QuorumStatus&) const = default;
};

/// What the login cannot see. Kafka leaves such topics and groups out of its lists without saying so.
struct Visibility {
    bool clusterDenied = false; ///< The login may not describe the cluster, so more may be hidden than is known.
    QStringList hiddenTopics;   ///< Sorted. They were seen before or in a log directory, and access is denied now.
    QStringList hiddenGroups;   ///< Sorted. They were seen before, and access is denied now.
    [[nodiscard]] bool isLimited() const { return clusterDenied || !hiddenTopics.isEmpty() || !hiddenGroups.isEmpty(); }
    bool operator==(const Visibility&) const = default;
};

struct BrokersSnapshot {
    QString clusterId;
    QList<Broker> brokers; ///< by id
    int quorumLeader = -1; ///< -1 unless the quorum's state is HasLeader
    int quorumEpoch = -1;
    QuorumStatus quorum;
    Visibility visibility;
    Certainty certainty;  ///< Stale while the session is not connected.
    bool pending = false; ///< Requests are under way that will settle the state of a broker or of the quorum.
    [[nodiscard]] const Broker* find(int id) const;
};

struct Partition {
    int id = 0;
    int leader = -1;
    QList<int> replicas;
    QList<int> inSync;
    qint64 begin = -1; ///< first offset
    qint64 end = -1;   ///< next offset: the high watermark
    qint64 bytes = -1; ///< of the leader's replica
    /// The topic's min.insync.replicas, capped at the number of replicas as Kafka does. It is only requested for topics
    /// that are short of replicas.
    int minInSync = -1;
    bool leaderSilent = false; ///< The metadata names a leader that is not responding.
    /// False if the leader and the in-sync set may be out of date: the quorum or one of these brokers has not answered.
    bool confirmed = true;
    [[nodiscard]] bool offline() const { return leader < 0; }
    /// Whether the leader refuses writes with acks=all.
    [[nodiscard]] bool underMinIsr() const { return !offline() && inSync.size() < minInSync; }
    [[nodiscard]] bool underReplicated() const { return inSync.size() < replicas.size(); }
    /// -1 = not known. Where nothing was ever written the first offset is known without asking for it.
    [[nodiscard]] qint64 messages() const { return end == 0 ? 0 : begin < 0 || end < 0 ? -1 : end - begin; }
    bool operator==(const Partition&) const = default;
};
/// How long a topic keeps its messages, as its settings say.
struct TopicRetention {
    QString cleanupPolicy;  ///< "delete", "compact", "compact,delete"
    QString retentionMs;    ///< "-1" = no limit
    QString retentionBytes; ///< of one partition
    bool tiered = false;    ///< Older segments are in remote storage, which no size includes.
    bool operator==(const TopicRetention&) const = default;
};
struct Topic {
    QString name;
    QString id;
    bool internal = false;
    QList<Partition> partitions;
    int replicationFactor = 0;      ///< the largest among its partitions
    qint64 messages = -1;           ///< sum of end - begin; more than there are where compaction or markers leave gaps
    qint64 bytes = -1;              ///< one replica of each partition
    double messagesPerSecond = -1;
    double bytesPerSecond = -1;
    int underReplicated = 0;
    int offline = 0;
    std::optional<TopicRetention> retention; ///< none = nobody wanted to know yet, or it may not be asked
    std::optional<Error> error;
    int moving = 0;
    int underMinIsr = 0;
    int leaderSilent = 0;
    Certainty health;           ///< Of the counts of partitions with a problem.
    Certainty minIsrCertainty;  ///< Not exact if replicas are missing and min.insync.replicas is not known.
    Certainty messageCertainty; ///< Of `messages`.
    Certainty byteCertainty;    ///< Of `bytes`.
    bool operator==(const Topic&) const = default;
};
struct TopicsSnapshot {
    QList<Topic> topics; ///< by name
    int partitions = 0;
    int underReplicated = 0;
    int offline = 0;
    int moving = 0;       ///< partitions with a reassignment under way
    int notPreferred = 0; ///< partitions whose preferred replica is in sync but does not lead
    qint64 messages = -1; ///< this and the rates without internal topics
    qint64 bytes = -1;    ///< of all topics
    double messagesPerSecond = -1;
    double bytesPerSecond = -1;
    int underMinIsr = 0;
    int leaderSilent = 0;
    /// These four are the weakest of the topics' own, and also account for hidden topics.
    Certainty health;
    Certainty minIsrCertainty;
    Certainty messageCertainty;
    Certainty byteCertainty;
    bool pending = false; ///< Requests are under way that will settle one of these.
    QHash<QString, int> rowOfName;
    [[nodiscard]] const Topic* find(const QString& name) const;
    /// In the order in which they are offered: internal topics after the others, or not at all.
    [[nodiscard]] QStringList names(bool internalToo) const;
};

/// The configuration of one resource, asked when shown.
struct ConfigSnapshot {
    client::ConfigResource resource;
    QList<client::ConfigEntry> entries; ///< by name
};

} // namespace models::session
