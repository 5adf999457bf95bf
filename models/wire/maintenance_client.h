#pragma once
// The requests behind Kafka's operator tools: brokers, replicas, quotas and transactions. Part of an AdminClient.
// Blocking, for worker threads. A change that fails with TimedOut may have been carried out.
// Tests override the virtual methods.

#include "models/client/admin_types.h"
#include "models/client/approved_plan.h"

#include <QSet>

namespace models::wire {

class RequestRouter;

class MaintenanceClient {
public:
    using Approved = client::ApprovedPlan;
    using Partitions = QList<client::TopicPartition>;
    using Configs = QHash<QString, Result<QList<client::ConfigEntry>>>;

    explicit MaintenanceClient(RequestRouter& router)
        : m_router(router) {}
    MaintenanceClient(const MaintenanceClient&) = default;
    MaintenanceClient& operator=(const MaintenanceClient&) = delete;
    virtual ~MaintenanceClient() = default;

    // maintenance_brokers.cpp. Several brokers are asked at the same time, so one that hangs costs one timeout.
    /// Including those that are down. Unsupported before Kafka 4.0.
    virtual Result<QList<client::Node>> registeredBrokers();
    /// `only`: the replicas to report; none = all.
    virtual client::LogDirectories logDirectories(const QList<client::Node>& brokers,
                                                  const std::optional<Partitions>& only);
    virtual QMap<int, Result<client::FeatureLevels>> features(const QList<client::Node>& brokers);
    virtual Result<QList<client::QuorumMember>> quorum();
    /// By broker id or topic name; only the settings in `names`.
    virtual Configs brokerConfigs(const QList<client::Node>& brokers, const QStringList& names);
    virtual Result<Configs> topicConfigs(const QStringList& topics, const QStringList& names);
    Result<void> unregisterBroker(const Approved& plan, int broker);

    // maintenance_replicas.cpp
    virtual Result<client::OngoingMoves> moves();
    /// The eligible leader replicas of the partitions that have any. Unsupported before Kafka 3.8.
    Result<QHash<client::TopicPartition, QList<int>>> eligibleReplicas(const QStringList& topics);
    /// An empty list of replicas cancels the partition's move.
    Result<void> reassign(const Approved& plan, const client::Assignment& targets);
    Result<void> moveToDirectories(const Approved& plan, int broker,
                                   const QMap<client::TopicPartition, QString>& targets);
    Result<void> electLeaders(const Approved& plan, const Partitions& partitions, bool unclean);
    /// The broker's reason if it takes no settings of its own, as in Redpanda. None if it does, or if that cannot be
    /// found out. Changes nothing.
    virtual std::optional<QString> whyNotConfigurable(int broker);
    /// Sets or resets settings of many topics with few requests.
    Result<void> alterTopics(const Approved& plan, const QMap<QString, QList<client::ConfigChange>>& changes);

    // maintenance_clients.cpp
    Result<QList<client::Quota>> quotas();
    Result<void> alterQuota(const Approved& plan, const client::QuotaEntity& entity,
                            const client::QuotaChanges& limits);
    virtual Result<void> removeMember(const Approved& plan, const QString& group, const client::GroupMember& member);

    // share_streams_groups.cpp
    virtual Result<QList<client::CommittedOffset>> startOffsets(const QString& shareGroup);
    /// Creates the share group if it does not exist.
    virtual Result<void> setStartOffsets(const Approved& plan, const QString& shareGroup,
                                         const QList<client::CommittedOffset>& offsets);

    // maintenance_tiers.cpp
    enum class Tier {
        FirstLocal, ///< The first offset on the leader's disk. Needs Kafka 3.5.
        LastRemote, ///< The last offset in remote storage, or -1 if there is none. Needs Kafka 3.9.
    };
    /// One result for each partition, in order.
    virtual QList<client::OffsetResult> tierOffsets(const client::ClusterMetadata& metadata,
                                                    const client::TopicState& topic, Tier tier);

    // maintenance_transactions.cpp
    /// Every transactional ID that the coordinators remember, with only its state and producer ID.
    virtual client::Gathered<client::Transaction> transactionalIds(const QList<client::Node>& brokers);
    /// Of the partitions in `metadata`, or of `only` these.
    client::Gathered<client::PartitionProducer> producers(const client::ClusterMetadata& metadata,
                                                          const QSet<client::TopicPartition>& only = {});
    /// The open ones, and those of `producers` in any state. Kafka silently leaves out what the login may not describe.
    client::Gathered<client::Transaction> transactions(const QList<client::Node>& brokers,
                                                       const QSet<qint64>& producers);
    Result<void> fenceProducer(const Approved& plan, const client::Transaction& transaction);
    Result<void> writeAbortMarker(const Approved& plan, const client::PartitionProducer& producer);

private:
    RequestRouter& m_router;
};

} // namespace models::wire
