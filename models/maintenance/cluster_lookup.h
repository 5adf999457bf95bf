#pragma once
// What this folder's operations look up in a cluster. The calls that take a context block.

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::wire {
class MaintenanceClient;
}

namespace models::maintenance {

Result<wire::MaintenanceClient*> maintenanceOf(operations::Context& context);
/// Whether the metadata lists the broker. A listed broker may still not answer.
bool isListed(const client::ClusterMetadata& metadata, int broker);
/// Whether the error means that no answer arrived, as opposed to an answer that refuses.
bool isSilence(const Error& error);

/// What a plan that places replicas needs to know.
struct ReplicaLayout {
    client::ClusterMetadata metadata; ///< Brokers that do not answer are left out, so that nothing is placed on them.
    client::OngoingMoves moves;
    client::LogDirectories directories;

    /// The replicas in a broker's log directories whose topics are not in the metadata.
    struct Hidden {
        int replicas = 0;
        qint64 bytes = 0;
    };
    QMap<int, Hidden> hidden = {}; ///< It has an entry for each broker that reported its directories.
};
/// It is read once for each context.
Result<ReplicaLayout> layoutOf(operations::Context& context);
/// For a plan that claims to cover all topics. It fails if the login cannot see some replicas of `broker`, or of any
/// broker if that is -1.
Result<void> requireAllReplicasVisible(operations::Context& context, const QString& what, int broker = -1);
/// For a plan that is still useful without the hidden topics. It adds a warning if there may be any.
void warnOfHiddenTopics(operations::Context& context, operations::Plan& plan);

/// NotFound if one of the topics does not exist.
Result<void> requireTopics(const client::ClusterMetadata& metadata, const QStringList& topics, const QString& what);
/// Makes the plan assume the IDs of these partitions' topics. If there is only one topic, it is the plan's subject.
void assumeTopicsOf(const QList<client::TopicPartition>& partitions, const client::ClusterMetadata& metadata,
                    operations::Plan& plan);

} // namespace models::maintenance
