#pragma once
// Decides where replicas go. Pure: the same cluster gives the same result.

#include "models/client/admin_types.h"

#include <map>
#include <vector>

namespace models::maintenance {

/// "1, 2, 3"
QString brokerList(const QList<int>& ids);

struct BrokerLoad {
    int replicas = 0;
    int preferred = 0; ///< partitions it is the preferred leader of
    qint64 bytes = 0;
    bool operator==(const BrokerLoad&) const = default;
};

/// Each goal moves as few replicas as it can, never reduces a partition's racks if there is a choice, and uses only
/// brokers that are up. `topics` limits what moves; empty = all.
class Placement {
public:
    using Sizes = QHash<client::TopicPartition, qint64>;
    /// Partitions in `moving` count as having arrived.
    Placement(const client::ClusterMetadata& metadata, const Sizes& sizes, const client::OngoingMoves& moving = {});

    Result<void> moveOff(int broker, const QStringList& topics);
    /// Until it has its share of the replicas.
    Result<void> moveOnto(int broker, const QStringList& topics);
    Result<void> setReplicationFactor(int factor, const QStringList& topics);
    /// Until no rack holds two more of the partition's replicas than a rack that has a broker to spare. Returns the
    /// replicas. The partition must exist.
    QList<int> spreadOverRacks(const client::TopicPartition& partition);
    Result<void> assign(const client::Assignment& targets);

    /// The partitions that are no longer where they were.
    [[nodiscard]] client::Assignment changes() const;
    [[nodiscard]] const QMap<int, BrokerLoad>& loads() const { return m_loads; }
    /// As it was at first. The partition must exist.
    [[nodiscard]] const client::PartitionState& original(const client::TopicPartition& partition) const;
    [[nodiscard]] int rackCount(const QList<int>& replicas) const;

private:
    struct Partition {
        client::PartitionState original;
        QList<int> replicas;
        qint64 bytes = 0;
    };
    /// Largest first, so that the small ones even things out.
    std::vector<Partition*> partitionsOf(const QStringList& topics);
    void place(Partition& partition, const QList<int>& replicas);
    /// How many of the other replicas are in the broker's rack.
    [[nodiscard]] int rackMates(const QList<int>& replicas, int broker) const;
    /// The best broker to join `replicas`; -1 = there is none.
    [[nodiscard]] int bestAddition(const QList<int>& replicas, int excluded) const;
    bool handOver(Partition& partition, int broker);

    std::map<client::TopicPartition, Partition> m_partitions;
    QMap<int, QString> m_racks; ///< of the brokers that are up
    QMap<int, BrokerLoad> m_loads;
};

} // namespace models::maintenance
