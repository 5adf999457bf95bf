#pragma once
// Predicts what stopping some brokers does to the partitions and to the controller quorum. The command `broker
// check-stop`, the plans that stop a local broker and the review all decide with it. Pure; any thread.
//
// The brokers are taken to fail at the same moment. A clean shutdown ends in the same state, unless it costs the
// quorum.

#include "models/base/certainty.h"
#include "models/client/admin_types.h"

#include <QSet>

namespace models::maintenance {

/// The settings of a topic that decide whether its partitions outlast a broker.
struct ReplicationRules {
    int minInSync = 1;
    bool electsUncleanly = false;
};

struct StopFacts {
    client::ClusterMetadata metadata = {};       ///< Its brokers are those that are up. All others count as stopped.
    QHash<QString, ReplicationRules> rules = {}; ///< A topic whose settings could not be read is missing.
    /// The eligible leader replicas: they have every committed message, although they have left the in-sync set.
    QHash<client::TopicPartition, QList<int>> eligible = {};
    /// Since Kafka 3.7, a leader needs at most as many replicas in sync as the partition has, counting those that a
    /// move is adding. Earlier leaders insist on min.insync.replicas, even if it can never be met.
    bool capsMinInSync = true;
    /// It is empty or Unsupported if the cluster has no quorum, as with ZooKeeper.
    Result<QList<client::QuorumMember>> quorum = {};
    Certainty completeness = {}; ///< AtLeast if topics may be missing.
};

/// From the best to the worst.
enum class Availability {
    Writable,
    Blocked, ///< It has a leader, but refuses writes with acks=all.
    Offline, ///< It has no leader.
};

struct PartitionFate {
    Availability availability = Availability::Writable;
    bool losesMessages = false; ///< A replica that is out of sync becomes the leader.
    bool operator==(const PartitionFate&) const = default;
};

/// What becomes of a partition without the brokers in `gone`, while the quorum works. `needed` is the number of
/// in-sync replicas that a write with acks=all needs.
PartitionFate fateOf(const client::PartitionState& partition, const QSet<int>& gone, int needed,
                     bool electsUncleanly = false, const QList<int>& eligible = {});

/// Whether the member has fetched from the quorum's leader recently, or is that leader.
bool followsQuorum(const client::QuorumMember& member);

struct QuorumFate {
    enum class State { Kept, Lost, Absent, Unknown };
    State state = State::Absent;
    QList<int> voters = {};
    QList<int> left = {}; ///< The voters that would still work.
    QString reason = {};  ///< Why the state is unknown, as a clause that can follow "because".
};
QuorumFate quorumWithout(const StopFacts& facts, const QList<int>& nodes);

struct FailingPartition {
    QString topic;
    client::PartitionState state;
    int needed = -1;        ///< It is -1 if min.insync.replicas could not be read.
    bool isAlready = false; ///< It is in this state before the brokers stop.
};

struct StopForecast {
    QList<FailingPartition> offline = {};
    QList<FailingPartition> blocked = {};
    QList<FailingPartition> unclean = {}; ///< They lose messages in an unclean election, and may also be blocked.
    QuorumFate quorum = {};
    Certainty certainty = {}; ///< AtLeast if partitions may be missing from the lists.

    [[nodiscard]] bool harmsPartitions() const {
        return !offline.isEmpty() || !blocked.isEmpty() || !unclean.isEmpty();
    }
    /// Whether it is known that nothing fails.
    [[nodiscard]] bool isSafe() const;
};

/// `nodes` are the IDs of brokers and of controllers.
StopForecast forecastStop(const StopFacts& facts, const QList<int>& nodes);

/// One sentence for each thing that fails, worst first. They do not mention what is unknown.
QStringList failureSentences(const StopForecast& forecast);

} // namespace models::maintenance
