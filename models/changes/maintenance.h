#pragma once
// Changes to replicas, leaders, brokers, quotas, transactions and group members. Each names its kind for the audit log
// and has its three steps in maintenance_plans.h.

#include "models/client/admin_types.h"

#include <functional>

namespace models::changes {

/// Planned with its targets: what was shown is what moves.
struct MovePartitions {
    static constexpr auto kKind = "MovePartitions";
    enum class Goal { Given, OffBroker, OntoBroker, ReplicationFactor };
    Goal goal = Goal::Given;
    int value = 0;           ///< the broker or the replication factor
    QStringList topics = {}; ///< empty: all
    qint64 throttle = 0;     ///< bytes per second and broker; 0 sets none
    client::Assignment targets = {};
};
struct CancelMoves {
    static constexpr auto kKind = "CancelMoves";
    QList<client::TopicPartition> partitions = {}; ///< empty: all that are moving
};
/// What Samsa wrote to one setting in order to throttle a move.
struct ThrottleSetting {
    client::ConfigResource resource;
    QString name;
    QString ours;   ///< a broker's rate, or the replicas that were added to a topic's list
    QString before; ///< the rate that was replaced; empty = none
};
/// Limits the moves that are under way. 0 removes every replication throttle.
struct ThrottleMoves {
    static constexpr auto kKind = "ThrottleMoves";
    qint64 bytesPerSecond = 0;
    /// With 0: takes back only these, and only while no partition is moving.
    QList<ThrottleSetting> own = {};
};
struct MoveToDirectory {
    static constexpr auto kKind = "MoveToDirectory";
    int broker = -1;
    QMap<client::TopicPartition, QString> targets;
};
struct ElectLeaders {
    static constexpr auto kKind = "ElectLeaders";
    bool unclean = false;
    QList<client::TopicPartition> partitions = {}; ///< empty: all that need it
};
struct UnregisterBroker {
    static constexpr auto kKind = "UnregisterBroker";
    int broker = -1;
};
struct AlterQuota {
    static constexpr auto kKind = "AlterQuota";
    client::QuotaEntity entity;
    client::QuotaChanges limits;
};
/// Through its coordinator, which fences the producer.
struct AbortTransaction {
    static constexpr auto kKind = "AbortTransaction";
    client::Transaction transaction;
};
/// One that its coordinator has lost: the abort marker is written straight to the partition.
struct AbortHangingTransaction {
    static constexpr auto kKind = "AbortHangingTransaction";
    client::PartitionProducer producer;
};
struct RemoveMember {
    static constexpr auto kKind = "RemoveMember";
    QString group;
    client::GroupMember member;
};

/// Called on a worker before a throttle is written. A failure stops the change.
using ThrottleNote = std::function<Result<void>(const QList<ThrottleSetting>&)>;

template <class T>
concept Maintenance = requires { T::kKind; };

} // namespace models::changes
