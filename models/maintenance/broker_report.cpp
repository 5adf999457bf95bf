#include "models/maintenance/broker_report.h"

#include "models/base/reason.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/text.h"
#include "models/wire/maintenance_client.h"

#include <future>

namespace models::maintenance {

using namespace Qt::StringLiterals;

BrokerReport reportBrokers(wire::MaintenanceClient& cluster, const client::ClusterMetadata& metadata, bool hasQuorum) {
    BrokerReport report;
    // Side by side, so that a broker that hangs delays the report by one timeout only.
    const auto start = [](const std::function<void()>& ask) { return std::async(std::launch::async, ask); };
    QMap<int, Result<client::FeatureLevels>> features;
    wire::MaintenanceClient::Configs configs;
    const std::unexpected noQuorum(
        Error{ErrorCode::Unreachable, Attempt::tr("controller quorum"), Text::tr("the cluster has no quorum"), 0});
    const std::array pending{
        start([&] { report.directories = cluster.logDirectories(metadata.brokers, std::nullopt); }),
        start([&] { features = cluster.features(metadata.brokers); }), start([&] {
            configs = cluster.brokerConfigs(
                metadata.brokers, {u"advertised.listeners"_s, u"listeners"_s, kLeaderThrottle, kFollowerThrottle});
        }),
        start([&] { report.quorum = hasQuorum ? cluster.quorum() : noQuorum; }),
        start([&] { report.moves = hasQuorum ? cluster.moves() : noQuorum; })};
    for (const auto& node : cluster.registeredBrokers().value_or(QList<client::Node>()))
        report.brokers[node.id].node = node;
    for (const auto& each : pending)
        each.wait();

    for (const auto& node : metadata.brokers) {
        auto& broker = report.brokers[node.id];
        broker.node = node;
        broker.up = true;
        // A request that the broker or this kind of login does not support is no sign of silence.
        const auto answered = [](const auto& result) {
            return result || result.error().code == ErrorCode::NotAuthorized ||
                   result.error().code == ErrorCode::Unsupported;
        };
        broker.silent = !answered(report.directories.value(node.id)) && !answered(features.value(node.id)) &&
                        !answered(configs.value(QString::number(node.id)));
        broker.features = features.value(node.id).value_or(client::FeatureLevels());
        const auto settings = configs.value(QString::number(node.id));
        broker.settingsDenied = !settings && settings.error().code == ErrorCode::NotAuthorized;
        for (const auto& entry : settings.value_or(QList<client::ConfigEntry>())) {
            const QString value = entry.value.value_or(QString());
            if (entry.name == kLeaderThrottle || entry.name == kFollowerThrottle) {
                if (entry.source == client::ConfigSource::DynamicBroker)
                    broker.throttle = broker.rates[entry.name] = value;
            } else if (!value.isEmpty() && (entry.name == u"advertised.listeners" ||
                                            (entry.name == u"listeners" && broker.listeners.isEmpty()))) {
                broker.listeners = value;
            }
        }
    }
    if (!report.moves && isSilence(report.moves.error()))
        report.metadataCertainty = Certainty::unknown(Text::tr("the controller does not answer"));
    const auto moves = report.moves.value_or(client::OngoingMoves());
    QStringList movingTopics;
    for (const auto& partition : moves.keys())
        movingTopics.append(partition.topic);
    movingTopics.removeDuplicates();
    const QStringList lists{kLeaderReplicas, kFollowerReplicas};
    const auto topicConfigs = cluster.topicConfigs(movingTopics, lists).value_or(wire::MaintenanceClient::Configs());
    for (const auto& [topic, entries] : topicConfigs.asKeyValueRange())
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (lists.contains(entry.name))
                report.throttledReplicas[topic].insert(entry.name, entry.value.value_or(QString()));
    for (const auto& topic : metadata.topics)
        for (const auto& partition : topic.partitions) {
            const auto move = moves.constFind({topic.name, partition.partition});
            if (move != moves.cend())
                report.moving.insert(move.key(), partition);
            for (const int id : partition.replicas) {
                auto& broker = report.brokers[id];
                broker.node.id = id;
                ++broker.replicas;
                broker.leaders += id == partition.leader ? 1 : 0;
                broker.outOfSync +=
                    !partition.inSync.contains(id) && (move == moves.cend() || move->from.contains(id)) ? 1 : 0;
            }
        }
    return report;
}

QList<client::LogDirectory> directoriesOf(const BrokerReport& report, int broker) {
    return report.directories.value(broker).value_or(QList<client::LogDirectory>());
}

QHash<client::TopicPartition, qint64> partitionSizes(const client::LogDirectories& directories) {
    QHash<client::TopicPartition, qint64> sizes;
    for (const auto& ofBroker : directories)
        for (const auto& directory : ofBroker.value_or(QList<client::LogDirectory>()))
            for (const auto& [partition, replica] : directory.replicas.asKeyValueRange())
                sizes[partition] = std::max(sizes.value(partition), replica.bytes);
    return sizes;
}

QString releaseOf(int metadataVersion) {
    // The last level of each release.
    static constexpr std::pair<int, const char*> kReleases[] = {
        {1, "3.0"},  {2, "3.1"},  {3, "3.2"},  {7, "3.3"},  {8, "3.4"},  {11, "3.5"}, {14, "3.6"}, {19, "3.7"},
        {20, "3.8"}, {21, "3.9"}, {25, "4.0"}, {27, "4.1"}, {29, "4.2"}, {30, "4.3"}, {33, "4.4"}};
    if (metadataVersion <= 0)
        return {};
    for (const auto& [level, release] : kReleases)
        if (metadataVersion <= level)
            return QLatin1String(release);
    return u"> 4.4"_s;
}

} // namespace models::maintenance
