// Brokers, their log directories and settings, and the controller quorum.
#include "embedded-broker/protocol/messages/api_versions_request.h"
#include "embedded-broker/protocol/messages/api_versions_response.h"
#include "embedded-broker/protocol/messages/describe_cluster_request.h"
#include "embedded-broker/protocol/messages/describe_cluster_response.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_request.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_response.h"
#include "embedded-broker/protocol/messages/describe_quorum_request.h"
#include "embedded-broker/protocol/messages/describe_quorum_response.h"
#include "embedded-broker/protocol/messages/unregister_broker_request.h"
#include "embedded-broker/protocol/messages/unregister_broker_response.h"
#include "models/base/reason.h"
#include "models/wire/conversions.h"
#include "models/wire/maintenance_calls.h"

namespace models::wire {

using namespace Qt::StringLiterals;

namespace {

Result<QList<client::LogDirectory>> directoriesIn(const protocol::DescribeLogDirsResponse& answer) {
    TRY(errorIn(Attempt::tr("log directories"), answer));
    if (answer.results.empty()) // how Kafka before 3.2 refuses a login
        return std::unexpected(kafkaError(Attempt::tr("log directories"), 31));
    QList<client::LogDirectory> all;
    for (const auto& from : answer.results) {
        if (isRemoteDirectory(from.logDir))
            continue;
        client::LogDirectory directory{
            QString::fromStdString(from.logDir), from.errorCode != 0, from.totalBytes, from.usableBytes, {}};
        for (const auto& topic : from.topics) {
            const auto name = QString::fromStdString(topic.name);
            for (const auto& each : topic.partitions)
                directory.replicas.insert({name, each.partitionIndex}, {each.partitionSize, each.isFutureKey});
        }
        all.append(directory);
    }
    std::ranges::sort(all, {}, &client::LogDirectory::path);
    return all;
}

Result<client::FeatureLevels> featuresIn(const protocol::ApiVersionsResponse& answer) {
    TRY(errorIn(Attempt::tr("feature levels"), answer));
    client::FeatureLevels levels;
    for (const auto& each : answer.supportedFeatures)
        levels.insert(QString::fromStdString(each.name), {0, each.minVersion, each.maxVersion});
    for (const auto& each : answer.finalizedFeatures)
        levels[QString::fromStdString(each.name)].finalized = each.maxVersionLevel;
    return levels;
}

} // namespace

Result<QList<client::Node>> MaintenanceClient::registeredBrokers() {
    protocol::DescribeClusterRequest request;
    request.includeFencedBrokers = true;
    const auto answer = TRY(m_router.any<protocol::DescribeClusterResponse>(request, u"brokers"_s, {.first = 2}));
    TRY(errorIn(u"brokers"_s, answer));
    QList<client::Node> all;
    for (const auto& each : answer.brokers)
        all.append({each.brokerId, QString::fromStdString(each.host), each.port,
                    QString::fromStdString(each.rack.value_or(""))});
    return all;
}

client::LogDirectories MaintenanceClient::logDirectories(const QList<client::Node>& brokers,
                                                         const std::optional<Partitions>& only) {
    protocol::DescribeLogDirsRequest request;
    if (!only)
        request.topics = std::nullopt;
    for (const auto& [name, partitions] : partitionsByTopic(only.value_or(Partitions()))) {
        auto& topic = request.topics->emplace_back();
        topic.topic = name;
        topic.partitions = partitions;
    }
    client::LogDirectories all;
    for (const auto& [id, answer] : askEach<protocol::DescribeLogDirsResponse>(
             m_router, brokers, Attempt::tr("log directories"), [&](int) { return request; }))
        all.insert(id, answer ? directoriesIn(*answer) : std::unexpected(answer.error()));
    return all;
}

QMap<int, Result<client::FeatureLevels>> MaintenanceClient::features(const QList<client::Node>& brokers) {
    protocol::ApiVersionsRequest request;
    request.clientSoftwareName = "samsa";
    request.clientSoftwareVersion = SAMSA_VERSION;
    QMap<int, Result<client::FeatureLevels>> all;
    for (const auto& [id, answer] : askEach<protocol::ApiVersionsResponse>(
             m_router, brokers, Attempt::tr("feature levels"), [&](int) { return request; }, {3, 4}))
        all.insert(id, answer ? featuresIn(*answer) : std::unexpected(answer.error()));
    return all;
}

Result<QList<client::QuorumMember>> MaintenanceClient::quorum() {
    const QString what = Attempt::tr("controller quorum");
    protocol::DescribeQuorumRequest request;
    request.topics.emplace_back().topicName = "__cluster_metadata";
    request.topics[0].partitions.resize(1);
    const auto answer = TRY(m_router.any<protocol::DescribeQuorumResponse>(request, what));
    TRY(errorIn(what, answer));
    if (answer.topics.empty() || answer.topics[0].partitions.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("missing from the broker's response"));
    const auto& state = answer.topics[0].partitions[0];
    TRY(errorIn(what, state));
    qint64 end = state.highWatermark, nowMs = -1;
    for (const auto& voter : state.currentVoters)
        if (voter.replicaId == state.leaderId) {
            end = voter.logEndOffset;
            nowMs = voter.lastFetchTimestamp;
        }
    QHash<int, QStringList> endpoints;
    for (const auto& node : answer.nodes)
        for (const auto& each : node.listeners)
            endpoints[node.nodeId].append(
                QString::fromStdString(fmt::format("{}://{}:{}", each.name, each.host, each.port)));
    const auto gap = [](qint64 ahead, qint64 behind) {
        return ahead < 0 || behind < 0 ? -1 : std::max<qint64>(0, ahead - behind);
    };
    QList<client::QuorumMember> all;
    for (const bool voter : {true, false})
        for (const auto& each : voter ? state.currentVoters : state.observers)
            all.append({each.replicaId, voter, voter && each.replicaId == state.leaderId, gap(end, each.logEndOffset),
                        gap(nowMs, each.lastFetchTimestamp), endpoints.value(each.replicaId).join(u", ")});
    std::ranges::sort(all, {}, [](const auto& each) { return std::pair(!each.voter, each.id); });
    return all;
}

MaintenanceClient::Configs MaintenanceClient::brokerConfigs(const QList<client::Node>& brokers,
                                                            const QStringList& names) {
    const auto requestFor = [&](int id) {
        return configsRequest(client::ResourceKind::Broker, {QString::number(id)}, names);
    };
    Configs all;
    for (const auto& [id, answer] :
         askEach<protocol::DescribeConfigsResponse>(m_router, brokers, Attempt::tr("broker settings"), requestFor)) {
        if (answer)
            all.insert(configsIn(*answer));
        else
            all.insert(QString::number(id), std::unexpected(answer.error()));
    }
    return all;
}

Result<MaintenanceClient::Configs> MaintenanceClient::topicConfigs(const QStringList& topics,
                                                                   const QStringList& names) {
    constexpr qsizetype kPerRequest = 500;
    Configs all;
    for (qsizetype first = 0; first < topics.size(); first += kPerRequest) {
        const auto request = configsRequest(client::ResourceKind::Topic, topics.mid(first, kPerRequest), names);
        const auto answer =
            TRY(m_router.any<protocol::DescribeConfigsResponse>(request, Attempt::tr("topic settings")));
        all.insert(configsIn(answer));
    }
    return all;
}

Result<void> MaintenanceClient::unregisterBroker(const Approved&, int broker) {
    protocol::UnregisterBrokerRequest request;
    request.brokerId = broker;
    TRY(askController<protocol::UnregisterBrokerResponse>(m_router, request, Attempt::tr("unregister broker"),
                                                          RequestRouter::Kind::Change));
    return {};
}

} // namespace models::wire
