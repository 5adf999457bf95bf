#include "models/wire/wire_client.h"

#include "embedded-broker/protocol/messages/api_versions_request.h"
#include "embedded-broker/protocol/messages/api_versions_response.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/describe_groups_response.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_request.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_response.h"
#include "embedded-broker/protocol/messages/describe_quorum_request.h"
#include "embedded-broker/protocol/messages/describe_quorum_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/base/reason.h"
#include "models/wire/kafka_error.h"
#include "models/wire/promised.h"

namespace models::wire {

namespace {

constexpr std::int16_t kTopicAuthorizationFailed = 29;
constexpr std::int16_t kGroupAuthorizationFailed = 30;
constexpr std::int16_t kClusterAuthorizationFailed = 31;

Result<LogDirs> logDirsOf(const QString& what, const protocol::DescribeLogDirsResponse& answer) {
    // Before Kafka 3.2 who may not ask is told nothing at all; a broker has at least one directory.
    if (answer.errorCode != 0 || answer.results.empty())
        return std::unexpected(
            kafkaError(what, answer.errorCode != 0 ? answer.errorCode : kClusterAuthorizationFailed));
    LogDirs dirs;
    for (const auto& directory : answer.results) {
        if (isRemoteDirectory(directory.logDir))
            continue;
        if (directory.errorCode != 0) {
            dirs.failedDirectories.append(QString::fromStdString(directory.logDir));
            continue;
        }
        if (directory.totalBytes >= 0) {
            dirs.totalBytes = std::max<qint64>(dirs.totalBytes, 0) + directory.totalBytes;
            dirs.usableBytes = std::max<qint64>(dirs.usableBytes, 0) + std::max<qint64>(directory.usableBytes, 0);
        }
        for (const auto& topic : directory.topics)
            for (const auto& partition : topic.partitions)
                if (!partition.isFutureKey)
                    dirs.replicas.append({QString::fromStdString(topic.name), partition.partitionIndex, partition.partitionSize});
    }
    return dirs;
}

Result<Quorum> quorumOf(const QString& what, const protocol::DescribeQuorumResponse& answer) {
    if (answer.errorCode != 0)
        return std::unexpected(kafkaError(what, answer.errorCode));
    if (answer.topics.empty() || answer.topics[0].partitions.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("an empty response"));
    const auto& partition = answer.topics[0].partitions[0];
    if (partition.errorCode != 0)
        return std::unexpected(kafkaError(what, partition.errorCode));
    Quorum quorum;
    quorum.leader = partition.leaderId;
    quorum.epoch = partition.leaderEpoch;
    quorum.highWatermark = partition.highWatermark;
    qint64 end = partition.highWatermark;
    qint64 leaderNowMs = -1;
    for (const auto& voter : partition.currentVoters) {
        end = std::max<qint64>(end, voter.logEndOffset);
        if (voter.replicaId == partition.leaderId)
            leaderNowMs = voter.lastFetchTimestamp;
    }
    const auto behind = [](qint64 leader, qint64 own) {
        return leader < 0 || own < 0 ? -1 : std::max<qint64>(0, leader - own);
    };
    const auto add = [&](QList<QuorumNode>& nodes, const auto& states) {
        for (const auto& state : states)
            nodes.append({state.replicaId, state.logEndOffset, behind(end, state.logEndOffset),
                          behind(leaderNowMs, state.lastFetchTimestamp)});
    };
    add(quorum.voters, partition.currentVoters);
    add(quorum.observers, partition.observers);
    return quorum;
}

} // namespace

Address addressOf(const QString& server) {
    const auto colon = server.lastIndexOf(u':');
    if (colon < 0 || server.endsWith(u']'))
        return {server, 9092};
    QString host = server.left(colon);
    if (host.startsWith(u'[') && host.endsWith(u']'))
        host = host.mid(1, host.size() - 2);
    return {host, server.mid(colon + 1).toInt()};
}

QList<Address> bootstrapAddresses(const client::ClientConfig& config) {
    QList<Address> addresses;
    for (const auto& server : config.bootstrapServers.split(u',', Qt::SkipEmptyParts))
        addresses.append(addressOf(server.trimmed()));
    return addresses;
}

WireClient::WireClient(const client::ClientConfig& config)
    : m_runtime(std::make_shared<ClientRuntime>(config)) {}

bool WireClient::supportsConfig(const client::ClientConfig& config) {
    return Security::of(config).has_value();
}

WireClient::~WireClient() {
    m_runtime->cancel();
}

void WireClient::cancel() {
    m_runtime->cancel();
}

client::Answer<void> WireClient::ping(const Address& broker, RequestTimeout patience) {
    using Response = protocol::ApiVersionsResponse;
    return answered<Response>(*m_runtime, broker, protocol::ApiVersionsRequest{}, Attempt::tr("API versions"), patience,
                              {.last = 0}, [](const Response&) -> Result<void> { return {}; });
}

client::Answer<QSet<QString>> WireClient::denied(const Address& broker, client::ResourceKind kind,
                                                 const QStringList& names, RequestTimeout patience) {
    const QString what = Attempt::tr("access check");
    if (kind == client::ResourceKind::Group) {
        // A broker checks access before it checks whether it coordinates the group.
        protocol::DescribeGroupsRequest request;
        for (const auto& name : names)
            request.groups.push_back(name.toStdString());
        using Response = protocol::DescribeGroupsResponse;
        return answered<Response>(*m_runtime, broker, std::move(request), what, patience, {},
                                  [](const Response& answer) -> Result<QSet<QString>> {
                                      QSet<QString> groups;
                                      for (const auto& group : answer.groups)
                                          if (group.errorCode == kGroupAuthorizationFailed)
                                              groups.insert(QString::fromStdString(group.groupId));
                                      return groups;
                                  });
    }
    protocol::MetadataRequest request;
    request.allowAutoTopicCreation = false; // Before version 4 the request would create the deleted topics again.
    request.topics.emplace();
    for (const auto& name : names)
        request.topics->emplace_back().name = name.toStdString();
    using Response = protocol::MetadataResponse;
    return answered<Response>(*m_runtime, broker, std::move(request), what, patience, {.first = 4},
                              [](const Response& answer) -> Result<QSet<QString>> {
                                  QSet<QString> topics;
                                  for (const auto& topic : answer.topics)
                                      if (topic.errorCode == kTopicAuthorizationFailed && topic.name)
                                          topics.insert(QString::fromStdString(*topic.name));
                                  return topics;
                              });
}

client::Answer<LogDirs> WireClient::logDirs(const Address& broker, RequestTimeout patience) {
    const QString what = Attempt::tr("log directories of %1:%2").arg(broker.host).arg(broker.port);
    protocol::DescribeLogDirsRequest request;
    request.topics = std::nullopt; // all
    using Response = protocol::DescribeLogDirsResponse;
    return answered<Response>(*m_runtime, broker, std::move(request), what, patience, {},
                              [what](const Response& answer) { return logDirsOf(what, answer); });
}

client::Answer<Quorum> WireClient::quorum(const Address& broker, RequestTimeout patience) {
    const QString what = Attempt::tr("quorum");
    protocol::DescribeQuorumRequest request;
    request.topics.resize(1);
    request.topics[0].topicName = "__cluster_metadata";
    request.topics[0].partitions.resize(1);
    using Response = protocol::DescribeQuorumResponse;
    return answered<Response>(*m_runtime, broker, std::move(request), what, patience, {},
                              [what](const Response& answer) { return quorumOf(what, answer); });
}

client::Answer<QList<Reassignment>> WireClient::reassignments(const Address& broker, RequestTimeout patience) {
    const QString what = Attempt::tr("reassignments");
    protocol::ListPartitionReassignmentsRequest request;
    request.timeoutMs = static_cast<std::int32_t>(patience.count());
    request.topics = std::nullopt; // all
    using Response = protocol::ListPartitionReassignmentsResponse;
    return answered<Response>(*m_runtime, broker, std::move(request), what, patience, {},
                              [what](const Response& answer) -> Result<QList<Reassignment>> {
                                  if (answer.errorCode != 0)
                                      return std::unexpected(kafkaError(what, answer.errorCode));
                                  QList<Reassignment> all;
                                  for (const auto& topic : answer.topics)
                                      for (const auto& each : topic.partitions)
                                          all.append(
                                              {{QString::fromStdString(topic.name), each.partitionIndex},
                                               QList<int>(each.addingReplicas.begin(), each.addingReplicas.end()),
                                               QList<int>(each.removingReplicas.begin(), each.removingReplicas.end())});
                                  return all;
                              });
}

} // namespace models::wire
