#pragma once
// Everything the Brokers page shows, asked for in one go. A part that cannot be read does not hide the others.

#include "models/base/certainty.h"
#include "models/client/admin_types.h"
#include "models/maintenance/throttles.h"

namespace models::wire {
class MaintenanceClient;
}

namespace models::maintenance {

struct BrokerFacts {
    client::Node node;
    bool up = false; ///< The metadata lists it. Only the session knows whether it answers.
    int leaders = 0;
    int replicas = 0;
    int outOfSync = 0; ///< not counting replicas that a reassignment is still copying
    QString listeners;
    client::FeatureLevels features;
    std::optional<QString> throttle; ///< bytes per second; empty if the broker does not reveal the value
    QMap<QString, QString> rates;    ///< The throttle rates that are set on the broker, by the setting's name.
    bool silent = false;             ///< The metadata lists it, but it answered none of the requests.
    bool settingsDenied = false;     ///< The login may not read its settings, so its throttle is unknown.
};
struct BrokerReport {
    QMap<int, BrokerFacts> brokers;
    client::LogDirectories directories;
    Result<QList<client::QuorumMember>> quorum;
    Result<client::OngoingMoves> moves;
    QMap<client::TopicPartition, client::PartitionState> moving; ///< the state of those in `moves`
    Throttles throttledReplicas;                                 ///< The throttled replicas of the topics in `moves`.
    /// Not exact if the controller does not answer. Brokers then keep serving their last metadata.
    Certainty metadataCertainty;
};
/// Blocking. Without a quorum, requests for the controller would only hang, so they are reported as failed.
BrokerReport reportBrokers(wire::MaintenanceClient& cluster, const client::ClusterMetadata& metadata,
                           bool hasQuorum = true);

/// The broker's log directories; empty if it did not report them.
QList<client::LogDirectory> directoriesOf(const BrokerReport& report, int broker);
/// The size of each partition's largest replica.
QHash<client::TopicPartition, qint64> partitionSizes(const client::LogDirectories& directories);
/// The Kafka release that brought this metadata.version: 21 -> "3.9".
QString releaseOf(int metadataVersion);

} // namespace models::maintenance
