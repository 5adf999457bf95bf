#pragma once
// What is asked of a cluster, and changed in it, once in a while: the requests of Kafka's Admin over one client
// runtime. Where only librdkafka can log in (security.h) it carries them.
//
//     wire::AdminClient admin(config);                     // reads certificates; connects with the first call
//     const auto metadata = admin.metadata();
//
// Blocking, for worker threads; several may call at once. cancel() may come from any. The methods are virtual
// so that tests can replace them.

#include "models/base/error.h"
#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

#include <QSet>
#include <memory>

namespace models::client {
class ClusterHandle;
}

namespace models::wire {

class AccessClient;
class MaintenanceClient;

class AdminClient {
public:
    /// `library`: a handle that is open already, for where it is needed; null: one of its own.
    explicit AdminClient(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library = {});
    virtual ~AdminClient();
    AdminClient(const AdminClient&) = delete;
    AdminClient& operator=(const AdminClient&) = delete;

    // ---- asking
    // -------------------------------------------------------------------------------------------------------------
    /// All topics, and the cluster's id.
    virtual Result<client::ClusterMetadata> metadata();
    /// By name. A broker's own settings are known to itself alone.
    virtual Result<QList<client::ConfigEntry>> configs(const client::ConfigResource& resource);
    /// `committed`: the end is that of committed messages, before the first transaction that is open.
    virtual Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries,
                                                        bool committed = false);
    /// Like offsets(), but for figures that may stay unknown: it does not wait for an election or a broker's return.
    virtual Result<QList<client::OffsetResult>> offsetsQuickly(const QList<client::OffsetQuery>& queries);
    /// Consumer groups, by id; those of a broker that does not answer are missing.
    virtual Result<QList<client::GroupListing>> groups();
    /// A group that is not there is described as "Dead".
    virtual Result<client::GroupDescription> group(const QString& id);
    virtual Result<QList<client::CommittedOffset>> committed(const QString& group);
    /// The same of these partitions, after the end of transactions that commit offsets for them. Named, because Kafka
    /// before 4.0 waits for no transaction of a partition that has no offset yet when it is asked for all.
    virtual Result<QList<client::CommittedOffset>> stableCommitted(const QString& group,
                                                                   const QList<client::TopicPartition>& partitions);
    /// The requests that a broker answers, by Kafka's numbers.
    virtual Result<QSet<int>> requests();

    // ---- changing: each needs the plan that models/changes approved. TimedOut: it may have been done
    // -------------------------------------------
    virtual Result<void> createTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic);
    virtual Result<void> deleteTopic(const client::ApprovedPlan& plan, const QString& topic);
    virtual Result<void> createPartitions(const client::ApprovedPlan& plan, const QString& topic, int totalCount);
    virtual Result<void> alterConfigs(const client::ApprovedPlan& plan, const client::ConfigResource& resource,
                                      const QList<client::ConfigChange>& changes);
    /// Answers the new first offset of each partition.
    virtual Result<QList<client::OffsetResult>> deleteRecords(const client::ApprovedPlan& plan,
                                                              const QList<client::DeleteBefore>& cuts);
    virtual Result<void> deleteGroup(const client::ApprovedPlan& plan, const QString& group);
    /// With their leader epochs and metadata; a group that is not there is made. Each partition answers for itself.
    virtual Result<QList<client::CommittedOffset>> commitOffsets(const client::ApprovedPlan& plan, const QString& group,
                                                                 const QList<client::CommittedOffset>& offsets);
    virtual Result<QList<client::CommittedOffset>> deleteOffsets(const client::ApprovedPlan& plan, const QString& group,
                                                                 const QList<client::CommittedOffset>& offsets);

    /// Users and ACLs, over the same connections.
    [[nodiscard]] virtual AccessClient& access();
    /// Replicas, quotas and transactions, over the same connections.
    [[nodiscard]] virtual MaintenanceClient& maintenance();
    /// Ends what waits now, and lets every later call fail; any thread.
    virtual void cancel();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::wire
