#pragma once
// The facts of a healthy cluster, which a test then spoils:
//
//     FactsBuilder cluster;
//     cluster.topic(u"orders"_s, 3, 1).set(u"orders"_s, u"retention.ms"_s, u"-1"_s);
//     const auto findings = cluster.findings(u"single-replica"_s);

#include "models/review/review.h"

namespace models::review {

inline constexpr qint64 kTestHourMs = 3'600'000;
inline constexpr qint64 kTestDayMs = 24 * kTestHourMs;
inline constexpr qint64 kTestNowMs = 1'800'000'000'000;

class FactsBuilder {
public:
    /// The brokers are numbered from 1. Each is a voter and has an empty disk of 1 TB. There are no ACLs or users.
    explicit FactsBuilder(int brokers = 3);

    /// Adds an empty topic with Kafka's default settings, except that min.insync.replicas is 2 from three replicas on.
    /// Partition 0 begins at broker 1, partition 1 at broker 2, and so on.
    FactsBuilder& topic(const QString& name, int partitions = 1, int replicas = 3);
    /// Sets a topic's own setting.
    FactsBuilder& set(const QString& topic, const QString& name, const QString& value);
    FactsBuilder& setOnBrokers(const QString& name, const QString& value);
    /// Replaces a partition's log, and puts its bytes on the disks of its replicas.
    FactsBuilder& log(const client::TopicPartition& partition, const PartitionLog& log);
    /// Adds a group, which is stable if it has members. Groups must be added in the order of their IDs.
    GroupFacts& group(const QString& id, const QMap<client::TopicPartition, qint64>& commits, int members = 0);

    [[nodiscard]] client::PartitionState& partition(const client::TopicPartition& partition);
    /// The findings of this kind, or all of them.
    [[nodiscard]] QList<Finding> findings(const QString& kind = {}) const;

    Facts facts;
};

} // namespace models::review
