#pragma once
// What the model of a cluster answers about its brokers, its processes and the services around it.

#include "models/localcluster/local_cluster.h"
#include "models/watch/check_results.h"
#include "models/wire/wire_client.h"
#include "tests/models/week/model_cluster.h"

namespace tests::week {

/// Broker 1 leads everything. Only "idle" has replicas on the two others.
inline models::client::PartitionState partitionOf(Fault fault, const QString& topic, int partition) {
    if (topic != u"idle")
        return {partition, 1, {1}, {1}};
    const QList<int> all{1, 2, 3};
    const qsizetype inSync = fault == Fault::FollowersBehind ? 1 : fault == Fault::BrokerKilled ? 2 : 3;
    return {partition, fault == Fault::LeaderLost ? -1 : 1, all, all.first(inSync)};
}

inline models::client::ClusterMetadata metadataOf(const ModelCluster& model) {
    models::client::ClusterMetadata metadata{{}, {}, u"week"_s, true, 1, {}};
    for (int id = 1; id <= (model.fault == Fault::BrokerKilled ? 2 : 3); ++id)
        metadata.brokers.append({id, u"localhost"_s, 9092, {}});
    for (const auto& [name, topic] : model.topics.asKeyValueRange()) {
        metadata.topics.append({name, name + QString::number(topic.generation), false, {}, {}});
        for (int p = 0; p < kPartitions; ++p)
            metadata.topics.last().partitions.append(partitionOf(model.fault, name, p));
    }
    return metadata;
}

inline models::Result<models::wire::Quorum> quorumOf(Fault fault) {
    if (fault == Fault::ControllersDown)
        return std::unexpected(models::Error{models::ErrorCode::Refused, {}, {}, models::wire::kNotController});
    return models::wire::Quorum{101, 1, 1, {{101}, {102}, {103}}, {}};
}

inline models::localcluster::LocalCluster localClusterOf(const ModelCluster& model) {
    using models::localcluster::NodeState;
    models::localcluster::LocalCluster cluster;
    cluster.up = true;
    cluster.nodes.resize(3);
    for (int id = 0; auto& node : cluster.nodes) {
        node.id = ++id;
        node.state = NodeState::Running;
    }
    if (model.fault == Fault::BrokerKilled) {
        cluster.nodes[2].state = NodeState::Killed;
        cluster.nodes[2].since = QDateTime::fromMSecsSinceEpoch(model.faultSinceMs);
    }
    if (model.fault == Fault::LogDamaged)
        cluster.nodes[1].loss = u"idle-0 lacks 5 messages."_s;
    cluster.registry = {{}, model.fault == Fault::RegistryCrashed ? NodeState::Crashed : NodeState::Running, {}, {}};
    return cluster;
}

inline models::watch::CheckResults checksOf(const ModelCluster& model) {
    using models::connect::State;
    const auto has = [&model](Fault fault) { return model.fault == fault; };
    models::watch::CheckResults checks;
    checks.connectors.emplace().clusters.emplaceBack();
    checks.connectors->connectors = {{.cluster = u"main"_s,
                                      .name = u"sink"_s,
                                      .state = has(Fault::TaskFailed) ? State::Degraded : State::Running,
                                      .tasks = {{0, has(Fault::TaskFailed) ? State::Failed : State::Running}}}};
    checks.letters.emplace();
    if (has(Fault::LettersFailed))
        checks.letters->append({.topic = u"orders.DLT"_s, .count = {7, {}}, .sinceMs = model.faultSinceMs});
    checks.backups.emplace().append({.place = u"/backups"_s,
                                     .topics = {u"*"_s},
                                     .savedMs = model.nowMs / kDayMs * kDayMs,
                                     .isMissing = has(Fault::BackupMissing)});
    using Disks = QList<models::wire::DiskUsage>;
    checks.disks.emplace().append({u"2"_s, Disks{{u"/data"_s, false, 100, has(Fault::DiskFull) ? 10 : 40}}});
    using Chain = QList<models::wire::CertificateExpiry>;
    const qint64 untilMs = kStartMs + (has(Fault::OldCertificate) ? 10 : 300) * kDayMs;
    checks.certificates.emplace().append({u"1"_s, Chain{{u"CN=kafka"_s, untilMs}}});
    return checks;
}

} // namespace tests::week
